#pragma once

#include <QStringList>

namespace daybook {

/// What the texts of the window are written in.
enum class Language { System, English, Korean };

/// Texts are made in this language from now on; those that exist stay as they are. Unless it is the system's
/// choice, days and numbers are written its way, too.
void applyLanguage(Language language);

/// The first of \p names, as systems list them, that there are texts in; English where there is none.
Language preferredLanguage(const QStringList &names);

/// That it is the window's from the next start on, said in that language itself.
QString restartNoticeText(Language language);

} // namespace daybook
