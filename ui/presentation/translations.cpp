#include "ui/presentation/translations.h"

#include <QCoreApplication>
#include <QDir>
#include <QLibraryInfo>
#include <QLocale>
#include <QTranslator>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// The language of the strings in the code. Its translation file contains only plural forms.
constexpr QLatin1StringView sourceLanguage("en");
constexpr QLatin1StringView translationsFolder(":/daybook/translations");
constexpr QLatin1StringView daybookPrefix("daybook_");

QString effectiveLanguage(const QString &language)
{
    if (availableLanguages().contains(language))
        return language;
    return preferredLanguage(QLocale::system().uiLanguages());
}

void installTranslation(const QString &name, const QString &folder = translationsFolder)
{
    auto *translator = new QTranslator(qApp);
    if (translator->load(name, folder))
        QCoreApplication::installTranslator(translator);
}

} // namespace

QStringList availableLanguages()
{
    QStringList languages;
    for (const QFileInfo &file : QDir(translationsFolder).entryInfoList({daybookPrefix + u"*"_s}))
        languages << file.baseName().mid(daybookPrefix.size());
    return languages;
}

QString nativeLanguageName(const QString &language)
{
    // QLocale would return "American English".
    return language == sourceLanguage ? u"English"_s : QLocale(language).nativeLanguageName();
}

QString preferredLanguage(const QStringList &uiLanguages)
{
    const QStringList available = availableLanguages();
    for (const QString &uiLanguage : uiLanguages) {
        const QString localeName = QLocale(uiLanguage).name();
        for (const QString &candidate : {localeName, localeName.section(QLatin1Char('_'), 0, 0)}) {
            if (available.contains(candidate))
                return candidate;
        }
    }
    return sourceLanguage;
}

void applyLanguage(const QString &language)
{
    const QString effective = effectiveLanguage(language);
    qDeleteAll(qApp->findChildren<QTranslator *>());
    // The translator installed last is searched first, so the English plurals are the fallback.
    installTranslation(daybookPrefix + QString(sourceLanguage));
    if (effective != sourceLanguage) {
        installTranslation(u"qtbase_"_s + effective, QLibraryInfo::path(QLibraryInfo::TranslationsPath));
        installTranslation(daybookPrefix + effective);
    }
}

QString restartNoticeText(const QString &language)
{
    constexpr auto *sourceText = QT_TRANSLATE_NOOP("Language", "Restart Daybook to change the language.");
    QTranslator translator;
    const bool isLoaded = translator.load(daybookPrefix + effectiveLanguage(language), translationsFolder);
    const QString text = isLoaded ? translator.translate("Language", sourceText) : QString();
    return text.isEmpty() ? QString::fromUtf8(sourceText) : text;
}

} // namespace daybook
