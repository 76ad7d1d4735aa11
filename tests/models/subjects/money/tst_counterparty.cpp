#include "models/subjects/money/counterparty.h"
#include "models/subjects/money/payment.h"
#include "tests/support/testing.h"

namespace daybook::tst_counterparty {

using namespace Qt::StringLiterals;

class TestCounterparty : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void comparesTexts_data()
    {
        QTest::addColumn<QString>("first");
        QTest::addColumn<QString>("second");
        QTest::addColumn<bool>("isSame");
        const auto row = [](const char *name, const char *first, const char *second, bool isSame) {
            QTest::newRow(name) << QString::fromUtf8(first) << QString::fromUtf8(second) << isSame;
        };
        row("other IBAN", "Order DE89370400440532013000", "Order DE02120300000000202051", false);
        row("IBAN with spaces, and a date", "Order DE89 3704 0044 0532 0130 00 0102",
            "order de89370400440532013000 0202", true);
        row("IBAN with letters", "To GB29NWBK60161331926819 1", "To GB29NWBK60161331926818 1", false);
        row("IBAN after a reference", "RF18 5390 NL91ABNA0417164300 x", "RF18 5390 NL20INGB0001234567 x",
            false);
        row("references", "Savings plan RF18539007547034 Ref 81000123",
            "Savings plan RF71234800231000 Ref 82000321", true);
        row("named account", "Dauerauftrag Kto. 532013000", "Dauerauftrag Kto. 202051", false);
        row("masked account", "Transfer to SAV ...1234 #A1", "Transfer to SAV ...5678 #A1", false);
        row("masked account and reference", "Transfer to XXXX1234 #A1", "Transfer to XXXX1234 #B2", true);
        row("sort code", "SO to 60-16-13 31926819", "SO to 60-16-13 31926820", false);
        row("dates", "Savings 2026-01 from 20260131", "Savings 2026-02 from 20260228", true);
        row("short dates", "Savings 01.02.2026", "Savings 01.03.2026", true);
        row("months", "CARD BILL FEBRUARY", "Card bill Mar 2026", true);
        row("German months", "Abrechnung Februar", "ABRECHNUNG MÄRZ", true);
        row("only a month", "April", "June", false);
    }

    void comparesTexts()
    {
        QFETCH(const QString, first);
        QFETCH(const QString, second);
        QTEST(counterpartyOf({.note = first}).key() == counterpartyOf({.note = second}).key(), "isSame");
    }

    void pairedEntryKeepsAccountsOfRow()
    {
        const EntryFields row{.note = u"Ana · Konto 532013000 DE89370400440532013000"_s, .payee = u"Ana"_s};
        const EntryFields paired = withPayee({.note = u"Savings"_s}, payeeWithAccounts(row));
        QCOMPARE(counterpartyOf(paired).key(), counterpartyOf(row).key());
    }
};

DAYBOOK_TEST(TestCounterparty)

} // namespace daybook::tst_counterparty

#include "tst_counterparty.moc"
