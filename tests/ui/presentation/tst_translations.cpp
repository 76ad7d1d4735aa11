#include "models/figures/periodtext.h"
#include "tests/support/testing.h"
#include "ui/presentation/translations.h"
#include "ui/report/report.h"

#include <QDialogButtonBox>
#include <QDir>
#include <QFile>
#include <QMenu>
#include <QPushButton>
#include <QRegularExpression>
#include <QXmlStreamReader>

namespace daybook::tst_translations {

namespace {

/// One translation of a source string. A plural message has one Message for each form.
struct Message
{
    QString context;
    QString source;
    QString translation;
    bool isFinished = false;
};

QList<Message> readMessages(const QString &language)
{
    QFile file(QFINDTESTDATA(QStringLiteral("../../../resources/translations/daybook_%1.ts").arg(language)));
    if (!file.open(QIODevice::ReadOnly))
        qFatal("Cannot open the translation file for %s", qPrintable(language));
    QXmlStreamReader xml(&file);
    QList<Message> messages;
    Message message;
    bool isPlural = false;
    while (!xml.atEnd()) {
        if (xml.readNext() != QXmlStreamReader::StartElement)
            continue;
        const QString element = xml.name().toString();
        if (element == u"name")
            message.context = xml.readElementText();
        else if (element == u"message")
            isPlural = xml.attributes().hasAttribute(QStringLiteral("numerus"));
        else if (element == u"source")
            message.source = xml.readElementText();
        else if (element == u"translation")
            message.isFinished = !xml.attributes().hasAttribute(QStringLiteral("type"));
        if (element == (isPlural ? u"numerusform" : u"translation")) {
            message.translation = xml.readElementText();
            messages << message;
        }
    }
    return messages;
}

QList<Message> allMessages()
{
    QList<Message> messages;
    for (const QString &language : availableLanguages())
        messages << readMessages(language);
    return messages;
}

Message firstKoreanMessageIn(const char *context)
{
    for (const Message &message : readMessages(QStringLiteral("ko"))) {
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
    void initTestCase() { QVERIFY(allMessages().size() > 500); }
    void cleanup() { applyLanguage(QStringLiteral("en")); }

    void embedsEveryTranslationFile()
    {
        const QDir folder(QFINDTESTDATA("../../../resources/translations"));
        QStringList languages = folder.entryList({QStringLiteral("daybook_*.ts")});
        languages.replaceInStrings(QRegularExpression(QStringLiteral("^daybook_|\\.ts$")), QString());
        QCOMPARE(availableLanguages(), languages);
        QCOMPARE(nativeLanguageName(QStringLiteral("en")), QStringLiteral("English"));
    }

    void englishUsesPluralForms()
    {
        applyLanguage(QStringLiteral("en"));
        const QList<Message> messages = readMessages(QStringLiteral("en"));
        QVERIFY(!messages.isEmpty());
        for (const Message &message : messages) {
            for (const int count : {1, 2}) {
                const QString text = QCoreApplication::translate(
                    qUtf8Printable(message.context), qUtf8Printable(message.source), nullptr, count);
                QVERIFY2(!text.contains(QStringLiteral("(s)")), qPrintable(text));
            }
        }
    }

    void everyTextIsTranslated()
    {
        QStringList missing;
        for (const Message &message : allMessages()) {
            if (!message.isFinished || message.translation.isEmpty())
                missing << message.context + QStringLiteral(": ") + message.source;
        }
        QCOMPARE(missing, QStringList());
    }

    void placeholdersMatchSource()
    {
        const QString placeholder = QStringLiteral("%(?:L?[1-9]|L?n)");
        for (const Message &message : allMessages())
            QVERIFY2(sortedMatches(placeholder, message.source) ==
                         sortedMatches(placeholder, message.translation),
                     qPrintable(message.source));
    }

    /// Other tests check that the source mnemonics are unique. A translation that keeps them cannot clash.
    void mnemonicsMatchSource()
    {
        for (const Message &message : allMessages())
            QVERIFY2(QKeySequence::mnemonic(message.source) == QKeySequence::mnemonic(message.translation),
                     qPrintable(message.source));
    }

    void appliesSelectedLanguage()
    {
        const Message message = firstKoreanMessageIn("Menus");
        const auto text = [&message] {
            return QCoreApplication::translate("Menus", qUtf8Printable(message.source));
        };
        const QString english = text();
        QVERIFY(english != message.translation);
        applyLanguage(QStringLiteral("ko"));
        QCOMPARE(text(), message.translation);
        const QDialogButtonBox buttons(QDialogButtonBox::Save | QDialogButtonBox::Cancel);
        QCOMPARE(buttons.button(QDialogButtonBox::Save)->text(), QStringLiteral("저장"));
        QCOMPARE(buttons.button(QDialogButtonBox::Cancel)->text(), QStringLiteral("취소"));

        applyLanguage(QStringLiteral("en"));
        QCOMPARE(text(), english);
    }

    void periodsFollowRegionInEveryLanguage_data()
    {
        QTest::addColumn<QString>("week");
        QTest::addColumn<QString>("month");
        QTest::newRow("en_US") << "Dec 21 – Dec 27, 2026"
                               << "December 2026";
        QTest::newRow("en_GB") << "21 Dec – 27 Dec 2026"
                               << "December 2026";
        QTest::newRow("de_DE") << "21. Dez. – 27. Dez. 2026"
                               << "Dezember 2026";
        QTest::newRow("fr_FR") << "21 déc. – 27 déc. 2026"
                               << "décembre 2026";
        QTest::newRow("ko_KR") << "2026년 12월 21일 – 12월 27일"
                               << "2026년 12월";
        QTest::newRow("pl_PL") << "21 gru – 27 gru 2026"
                               << "grudzień 2026";
    }

    void periodsFollowRegionInEveryLanguage()
    {
        const QLocale region(QString::fromLatin1(QTest::currentDataTag()));
        for (const QString &language : availableLanguages()) {
            applyLanguage(language);
            QTEST(periodText({{{2026, 12, 21}, {2026, 12, 27}}}, region), "week");
            QTEST(periodText(Calendar().period(PeriodUnit::Month, {2026, 12, 1}), region), "month");
        }
    }

    void paperSizeFollowsSystem()
    {
        qunsetenv("LC_ALL");
        qunsetenv("LC_PAPER");
        qputenv("LANG", "en_US.UTF-8");
        QCOMPARE(defaultPaperSize(), PaperSize::Letter);
        qputenv("LC_PAPER", "de_DE.UTF-8");
        QCOMPARE(defaultPaperSize(), PaperSize::A4);
        qputenv("LC_ALL", "C.UTF-8");
    }

    /// The user may not be able to read the current language.
    void restartNoticeUsesNewLanguage()
    {
        const Message message = firstKoreanMessageIn("Language");
        QCOMPARE(restartNoticeText(QStringLiteral("ko")), message.translation);
        applyLanguage(QStringLiteral("ko"));
        QCOMPARE(restartNoticeText(QStringLiteral("en")), message.source);
    }

    void prefersFirstAvailableSystemLanguage()
    {
        const auto preferred = [](const char *names) {
            return preferredLanguage(QString::fromLatin1(names).split(QLatin1Char(' ')));
        };
        QCOMPARE(preferred("ko-KR ko en-US"), QStringLiteral("ko"));
        QCOMPARE(preferred("is-IS ko-KR en-US"), QStringLiteral("ko"));
        QCOMPARE(preferred("en-GB ko-KR"), QStringLiteral("en"));
        QCOMPARE(preferred("is-IS C"), QStringLiteral("en"));
    }
};

DAYBOOK_TEST(TestTranslations)

} // namespace daybook::tst_translations

#include "tst_translations.moc"
