#include "ui/presentation/translations.h"

#include <QCoreApplication>
#include <QLocale>
#include <QTranslator>

namespace daybook {

namespace {

/// English texts are those of the code.
bool isKorean(Language language)
{
    const bool isSystem = language == Language::System;
    return (isSystem ? preferredLanguage(QLocale::system().uiLanguages()) : language) == Language::Korean;
}

bool loadTranslation(QTranslator &translator, const char *name)
{
    return translator.load(QStringLiteral(":/daybook/translations/%1.qm").arg(QLatin1StringView(name)));
}

} // namespace

void applyLanguage(Language language)
{
    if (language != Language::System)
        QLocale::setDefault(QLocale(language == Language::Korean ? QLocale::Korean : QLocale::English,
                                    QLocale::system().territory()));
    qDeleteAll(qApp->findChildren<QTranslator *>());
    if (!isKorean(language))
        return;
    for (const char *name : {"qtbase_ko", "daybook_ko"}) {
        auto *translator = new QTranslator(qApp);
        if (loadTranslation(*translator, name))
            QCoreApplication::installTranslator(translator);
    }
}

Language preferredLanguage(const QStringList &names)
{
    for (const QString &name : names) {
        switch (QLocale(name).language()) {
        case QLocale::Korean: return Language::Korean;
        case QLocale::English: return Language::English;
        default: break;
        }
    }
    return Language::English;
}

QString restartNoticeText(Language language)
{
    constexpr auto *text =
        QT_TRANSLATE_NOOP("Language", "Daybook uses this language from its next start on.");
    QTranslator translator;
    return isKorean(language) && loadTranslation(translator, "daybook_ko")
               ? translator.translate("Language", text)
               : QString::fromUtf8(text);
}

} // namespace daybook
