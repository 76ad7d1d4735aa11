#include "models/subjects/meter/registers.h"
#include "models/subjects/subject.h"
#include "tests/support/testing.h"

namespace daybook::tst_registers {

using namespace Qt::StringLiterals;

namespace {

const QLocale irish(QLocale::English, QLocale::Ireland);
const QDate today(2026, 3, 1);

Tracker answered(const Tracker &tracker, const SetupTexts &texts)
{
    return applySetup(tracker, {texts}, Calendar(), today, irish).tracker;
}

/// Returns a text such as `Day kWh 0.3, Night kWh`.
QString fieldsText(const Tracker &tracker)
{
    QStringList parts;
    for (const TrackerField &field : tracker.visibleFields()) {
        parts += field.name + u' ' + field.unit;
        for (const Tariff &tariff : field.tariffs)
            parts.last() += u' ' + tariff.price.toString();
    }
    return parts.join(u", "_s);
}

} // namespace

class TestRegisters : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void setupAddsAndRemovesFields()
    {
        const Tracker plain = templateTracker(u"electricity"_s, irish).value();
        const QStringList choices = setupQuestions(plain, irish, today).at(2).choices;
        const Tracker solar = answered(plain, {{u"registers"_s, choices.at(2)}});
        QCOMPARE(fieldsText(solar), u"Reading kWh, Feed-in kWh"_s);
        const Tracker full = answered(solar, {{u"unit"_s, u"Wh"_s},
                                              {u"price"_s, u"0.3"_s},
                                              {u"night-price"_s, u"0.2"_s},
                                              {u"feed-in-price"_s, u"0.08"_s}});
        QCOMPARE(fieldsText(full), u"Day Wh 0.3, Night Wh 0.2, Feed-in Wh -0.08"_s);
        QCOMPARE(setupQuestions(full, irish, today).at(2).answer, choices.at(3));

        const Tracker reduced = answered(full, {{u"registers"_s, choices.at(0)}});
        QCOMPARE(fieldsText(reduced), u"Reading Wh 0.3"_s);
        QCOMPARE(fieldsText(answered(reduced, {{u"registers"_s, choices.at(3)}})), fieldsText(full));
    }

    void recognizesFieldsOfUser()
    {
        using enum RegisterRole;
        Tracker meter = templateTracker(u"electricity"_s, irish).value();
        for (const QString &name : {u"NT"_s, u"Einspeisung"_s, u"Solar"_s, u"Sold"_s})
            meter.addField({.key = {}, .name = name, .unit = u"kWh"_s});
        meter.fields.last().tariffs = {{.price = Rational(-8, 100)}};
        meter.addField({.key = {}, .name = u"Water"_s, .unit = u"m³"_s});
        QVERIFY(registerRoles(meter) == QList({Used, Used, FedIn, Other, FedIn, Other}));
    }
};

DAYBOOK_TEST(TestRegisters)

} // namespace daybook::tst_registers

#include "tst_registers.moc"
