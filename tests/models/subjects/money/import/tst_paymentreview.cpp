#include "models/import/importer.h"
#include "models/subjects/money/payment.h"
#include "tests/support/storescenario.h"
#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"

namespace daybook::tst_paymentreview {

using namespace Qt::StringLiterals;

/// Tests the import of a statement into a tracker that has typed transfers and split payments.
class TestPaymentReview : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_fixture = std::make_unique<StoreFixture>();
        m_money = testtrackers::predefined(u"money"_s, QLocale(u"en_DE"_s));
        m_money.id = testtrackers::idOf("money");
    }

    void typedAndDueTransfersStayTransfers()
    {
        const QDate first(2025, 3, 1);
        m_money.recurrences = {
            {testtrackers::idOf("rule"), {{transfer(first, "200", u"Savings"_s), {.dayOfMonth = 1}, first}}}};
        unwrap(m_fixture->store->saveTracker(m_money));
        m_fixture->add(transfer({2025, 3, 9}, "100", u"Cash"_s));
        QCOMPARE(
            importRows("2025-03-02,ORDER 1,-200\n2025-03-10,ATM 1,-100\n2025-03-20,ATM 2,-60").pairs.size(),
            2);
        QCOMPARE(payments(), u"transfer 200, transfer 100, transfer 60"_s);
    }

    void splitPaymentKeepsItsPartsAndTeachesNoLabel()
    {
        unwrap(m_fixture->store->saveTracker(m_money));
        EntryFields typed = payment({2025, 2, 9}, "10", u"Bigmart"_s);
        typed.label = u"Home"_s;
        m_fixture->add(typed);
        typed = payment({2025, 3, 9}, "80", u"Bigmart"_s);
        typed.parts = {{u"Food"_s, testtrackers::number("60")}, {u"Home"_s, testtrackers::number("20")}};
        const RecordId id = m_fixture->add(typed);
        const ImportReport report = importRows("2025-03-10,BIGMART 1,-83.60\n2025-03-25,BIGMART 2,-5");
        QCOMPARE(payments(), u"10, 83.6, 5"_s);
        QVERIFY(unwrap(m_fixture->store->entry(id)).fields.parts == typed.parts);
        QCOMPARE(report.preview.at(0).label + report.preview.at(1).label, QString());
    }

    void editsOfUserDecideOnLaterRows()
    {
        unwrap(m_fixture->store->saveTracker(m_money));
        importRows("2025-01-10,ATM 1,-100");
        markLatest(PaymentKind::Transfer);
        QCOMPARE(importRows("2025-01-10,ATM 1,-100\n2025-02-10,ATM 2,-60").changed, 0);
        markLatest(PaymentKind::Spending);
        importRows("2025-02-10,ATM 2,-60\n2025-03-10,ATM 3,-80");
        QCOMPARE(payments(), u"transfer 100, 60, 80"_s);
    }

private:
    EntryFields payment(QDate day, const char *amount, const QString &note) const
    {
        EntryFields entry = testtrackers::entryOf(m_money, day, {amount});
        entry.note = note;
        return entry;
    }

    EntryFields transfer(QDate day, const char *amount, const QString &note) const
    {
        return withPaymentKind(m_money, payment(day, amount, note), PaymentKind::Transfer);
    }

    void markLatest(PaymentKind kind)
    {
        const Entry entry = unwrap(m_fixture->store->entries()).constFirst();
        const EntryFields marked = withPaymentKind(m_money, entry.fields, kind);
        unwrap(m_fixture->store->editEntry(entry, unwrap(checkEntry(marked, m_money, {}, entry.fields))));
    }

    ImportReport importRows(const QByteArray &rows) const
    {
        return importFile(m_fixture->handle(),
                          {.path = {},
                           .options = {.invertsSigns = true, .tracker = m_money.name, .confirmsPairs = true},
                           .writeEntries = true,
                           .pastedText = "Date,Text,Amount\n" + rows,
                           .isAccepted = true},
                          {});
    }

    /// Describes all entries, oldest first.
    QString payments() const
    {
        QStringList texts;
        for (const QList<Entry> entries = unwrap(m_fixture->store->entries()); const Entry &entry : entries) {
            const Payment stored = paymentOf(m_money, entry.fields).value_or(Payment());
            texts.prepend((stored.kind == PaymentKind::Transfer ? u"transfer "_s : QString()) +
                          stored.amount.toString());
        }
        return texts.join(u", "_s);
    }

    std::unique_ptr<StoreFixture> m_fixture;
    Tracker m_money;
};

DAYBOOK_TEST(TestPaymentReview)

} // namespace daybook::tst_paymentreview

#include "tst_paymentreview.moc"
