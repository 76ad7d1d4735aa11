#pragma once

#include <QStringList>

// A language is identified by the locale name in the name of its translation file, for example "en" for
// resources/translations/daybook_en.ts. An empty or unknown name selects the system language.

namespace daybook {

/// Returns the languages whose translations are embedded in the program, in alphabetical order.
QStringList availableLanguages();

/// Returns the name of \p language in that language.
QString nativeLanguageName(const QString &language);

/// Returns the first available language that matches one of \p uiLanguages, or English if there is none.
///
/// \p uiLanguages has the format of QLocale::uiLanguages().
QString preferredLanguage(const QStringList &uiLanguages);

/// Installs the translators for \p language. Existing widgets are not retranslated.
///
/// The formats of dates and numbers always follow the system.
void applyLanguage(const QString &language);

/// Returns the notice that a language change requires a restart, translated into \p language.
QString restartNoticeText(const QString &language);

} // namespace daybook
