#include "sync/internal/widgets/inlinemessage.h"
#include "tests/support/testing.h"
#include "tests/ui/widgetlookup.h"
#include "ui/subjects/meter/advancedialog.h"

#include <QAbstractButton>
#include <QLineEdit>

namespace daybook::tst_advancedialog {

using namespace Qt::StringLiterals;

namespace {

const QDate today(2026, 9, 5);

Decimal whole(qint64 number) { return Decimal::fromThousandths(number * 1000).value(); }

/// The dialog for an electricity meter with a price in euros.
struct Fixture
{
    explicit Fixture(const Billing &billing = {}) : dialog(meterWith(billing), today)
    {
        QObject::connect(&dialog, &AdvanceDialog::saveRequested, &dialog,
                         [this](const Tracker &edited) { saved = Billing::of(edited); });
        dialog.show();
    }

    static Tracker meterWith(const Billing &billing)
    {
        Tracker meter = templateTracker(u"electricity"_s).value();
        meter.fields.first().tariffs = {{.unit = u"kWh"_s, .currency = u"EUR"_s}};
        billing.writeTo(meter);
        return meter;
    }

    void type(const char *name, const QString &text) { childNamed<QLineEdit>(dialog, name)->setText(text); }
    void click(const char *name) { childNamed<QAbstractButton>(dialog, name)->click(); }

    AdvanceDialog dialog;
    std::optional<Billing> saved;
};

} // namespace

class TestAdvanceDialog : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { QLocale::setDefault(QLocale(QLocale::German, QLocale::Germany)); }

    void savesFirstAdvanceForAllTime()
    {
        Fixture f;
        f.type("advanceEdit", u"95,00"_s);
        f.type("billingYearEdit", u"1.3.2026"_s);
        f.type("billedUseEdit", u"3600"_s);
        f.click("acceptButton");
        const Billing expected{.advances = {{{}, whole(95), u"EUR"_s}},
                               .yearStart = QDate(2026, 3, 1),
                               .lastBills = {{today, Quantity(whole(3600), u"kWh"_s)}}};
        QVERIFY(f.saved == expected);
    }

    void asksWhetherAdvanceHasChanged()
    {
        Fixture f({.advances = {{{}, whole(70), u"EUR"_s}}});
        f.type("advanceEdit", u"80"_s);
        f.click("acceptButton");
        QVERIFY(!f.saved);
        f.click("changeButton");
        f.click("acceptButton");
        const Billing expected{.advances = {{{}, whole(70), u"EUR"_s}, {today, whole(80), u"EUR"_s}}};
        QVERIFY(f.saved == expected);
    }

    void keepsInvalidInput()
    {
        for (const char *name : {"advanceEdit", "billingYearEdit", "billedUseEdit"}) {
            for (const QString &text : {u"-5"_s, u"soon"_s}) {
                Fixture f;
                f.type(name, text);
                f.click("acceptButton");
                QVERIFY(!f.saved);
                QCOMPARE(visibleChildren<InlineMessage>(f.dialog).size(), 1);
                QCOMPARE(childNamed<QLineEdit>(f.dialog, name)->text(), text);
            }
        }
    }
};

DAYBOOK_TEST(TestAdvanceDialog)

} // namespace daybook::tst_advancedialog

#include "tst_advancedialog.moc"
