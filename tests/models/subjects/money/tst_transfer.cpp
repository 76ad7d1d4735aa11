#include "models/checks/plausibility.h"
#include "models/subjects/money/payment.h"
#include "models/subjects/subject.h"
#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"

namespace daybook::tst_transfer {

using namespace Qt::StringLiterals;
using namespace testtrackers;

class TestTransfer : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void asksAboutAmountThatOlderDeviceHasAdded()
    {
        const Tracker money = templateTracker(u"money"_s, QLocale(QLocale::German, QLocale::Germany)).value();
        const EntryFields edited{
            money.id,
            QDate(2026, 2, 2),
            {{transferKey, quantity("500", "EUR")}, {u"amount"_s, quantity("550", "EUR")}}};
        const QList<UnlikelyEntry> unlikely =
            findUnlikelyEntries(money, {{RecordId(QUuid::createUuid()), edited}});
        QCOMPARE(unlikely.size(), 1);
        QVERIFY(unlikely.first().value.reason == UnusualValue::Reason::TransferWithAmount);
        const EntryValues corrected{{transferKey, quantity("550", "EUR")}};
        QCOMPARE(withPaymentKind(money, edited, PaymentKind::Transfer).values, corrected);
    }
};

DAYBOOK_TEST(TestTransfer)

} // namespace daybook::tst_transfer

#include "tst_transfer.moc"
