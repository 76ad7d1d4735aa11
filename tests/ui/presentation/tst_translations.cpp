#include "tests/support/testing.h"
#include "ui/presentation/translations.h"

#include <QDialogButtonBox>
#include <QFile>
#include <QMenu>
#include <QPushButton>
#include <QRegularExpression>
#include <QXmlStreamReader>

namespace daybook::tst_translations {

namespace {

struct Message
{
    QString context;
    QString source;
    QString translation;
    bool isFinished = false;
};

QList<Message> koreanMessages()
{
    QFile file(QFINDTESTDATA("../../resources/translations/daybook_ko.ts"));
    QList<Message> messages;
    if (!file.open(QIODevice::ReadOnly))
        return messages;
    QXmlStreamReader xml(&file);
    QString context;
    while (!xml.atEnd()) {
        if (!xml.readNextStartElement())
            continue;
        if (xml.name() == QLatin1StringView("name"))
            context = xml.readElementText();
        else if (xml.name() == QLatin1StringView("source"))
            messages.append({context, xml.readElementText(), {}, false});
        else if (xml.name() == QLatin1StringView("translation")) {
            messages.last().isFinished = !xml.attributes().hasAttribute(QStringLiteral("type"));
            messages.last().translation = xml.readElementText();
        }
    }
    return messages;
}

Message firstMessageIn(const char *context)
{
    for (const Message &message : koreanMessages()) {
        if (message.context == QLatin1StringView(context))
            return message;
    }
    qFatal("The translation context %s has no messages", context);
}

/// Returns the matches in sorted order, because a translation may reorder them.
QStringList sortedMatches(const QString &pattern, const QString &text)
{
    QStringList result;
    for (auto matches = QRegularExpression(pattern).globalMatch(text); matches.hasNext();)
        result.append(matches.next().captured());
    result.sort();
    return result;
}

} // namespace

class TestTranslations : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { QVERIFY(koreanMessages().size() > 500); }
    void cleanup() { applyLanguage(Language::English); }

    void everyTextIsTranslated()
    {
        QStringList missing;
        for (const Message &message : koreanMessages()) {
            if (!message.isFinished || message.translation.isEmpty())
                missing << message.context + QStringLiteral(": ") + message.source;
        }
        QCOMPARE(missing, QStringList());
    }

    void placeholdersMatchSource()
    {
        const QString placeholder = QStringLiteral("%(?:L?[1-9]|L?n)");
        for (const Message &message : koreanMessages())
            QVERIFY2(sortedMatches(placeholder, message.source) ==
                         sortedMatches(placeholder, message.translation),
                     qPrintable(message.source));
    }

    /// The source mnemonics are tested for uniqueness, so equal mnemonics are unique too.
    void mnemonicsMatchSource()
    {
        for (const Message &message : koreanMessages())
            QVERIFY2(QKeySequence::mnemonic(message.source) == QKeySequence::mnemonic(message.translation),
                     qPrintable(message.source));
    }

    void appliesSelectedLanguage()
    {
        const Message message = firstMessageIn("Menus");
        const auto text = [&message] {
            return QCoreApplication::translate("Menus", qUtf8Printable(message.source));
        };
        const QString english = text();
        QVERIFY(english != message.translation);
        applyLanguage(Language::Korean);
        QCOMPARE(text(), message.translation);
        QCOMPARE(QLocale().dayName(1), QStringLiteral("월요일"));
        const QDialogButtonBox buttons(QDialogButtonBox::Save | QDialogButtonBox::Cancel);
        QCOMPARE(buttons.button(QDialogButtonBox::Save)->text(), QStringLiteral("저장"));
        QCOMPARE(buttons.button(QDialogButtonBox::Cancel)->text(), QStringLiteral("취소"));

        applyLanguage(Language::English);
        QCOMPARE(text(), english);
        QCOMPARE(QLocale().dayName(1), QStringLiteral("Monday"));
    }

    /// The user may not be able to read the current language.
    void restartNoticeUsesNewLanguage()
    {
        const Message message = firstMessageIn("Language");
        QCOMPARE(restartNoticeText(Language::Korean), message.translation);
        applyLanguage(Language::Korean);
        QCOMPARE(restartNoticeText(Language::English), message.source);
    }

    void prefersFirstAvailableSystemLanguage()
    {
        const auto preferred = [](const char *names) {
            return preferredLanguage(QString::fromLatin1(names).split(QLatin1Char(' ')));
        };
        QCOMPARE(preferred("ko-KR ko en-US"), Language::Korean);
        QCOMPARE(preferred("is-IS ko-KR en-US"), Language::Korean);
        QCOMPARE(preferred("en-GB ko-KR"), Language::English);
        QCOMPARE(preferred("is-IS C"), Language::English);
    }
};

DAYBOOK_TEST(TestTranslations)

} // namespace daybook::tst_translations

#include "tst_translations.moc"
