#include "app/server/daybookendpoints.h"
#include "app/server/phone/storedmembers.h"
#include "models/calendar/accountsettings.h"
#include "models/subjects/subject.h"
#include "tests/app/server/phonehelpers.h"
#include "tests/app/server/twouserservice.h"
#include "tests/support/testing.h"

#include <DaybookSync/FieldsJson>

#include <QJsonArray>
#include <QJsonObject>

namespace daybook::server::tst_phonefigures {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using testtrackers::idOf;

/// Tests `GET /v1/phone/figures` and the confirmation of due items. tests/app/server/web compares the figures
/// of each template with those of the command line.
class TestPhoneFigures : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_fixture.emplace();
        addDaybookEndpoints(m_fixture->options);
        m_fixture->start();
        m_ann = signUp(*m_fixture, u"ann"_s);
        for (const RecordChange &change : AccountSettings{.timeZone = "UTC"}.changesTo({}))
            QCOMPARE(storeRecord(*m_fixture, m_ann, {settingCollection(), change.id, change.after.value()}),
                     201);
        m_money = templateTracker(u"money"_s, QLocale(u"de_DE"_s)).value();
        m_money.id = idOf("money");
        Tracker secret = m_money;
        secret.id = idOf("secret");
        QCOMPARE(storeTracker(*m_fixture, m_ann, m_money), 201);
        QCOMPARE(storeTracker(*m_fixture, m_ann, secret), 201);
        m_phone = pairPhone(*m_fixture, createPairing(*m_fixture, m_ann,
                                                      phoneGrants({m_money}, false, PhoneReading::Figures)));
    }

    void cleanup() { QCOMPARE(m_fixture->service().checkIntegrity().value(), QStringList()); }

    void hidesNotesOtherTrackersAndOlderEntries()
    {
        addRent();
        EntryFields noted = payment(5);
        noted.note = noted.payee = u"private"_s;
        store("noted", noted);
        EntryFields other = payment(777);
        other.trackerId = idOf("secret");
        store("other", other);
        store("oldest listed", payment(6, -29));
        store("old", payment(888, -30));
        const QByteArray body = figures().body;
        for (const QByteArray &hidden :
             {"private"_ba, ":777,"_ba, ":888,"_ba, idOf("secret").toString().toLatin1()})
            QVERIFY2(!body.contains(hidden), body);
        QCOMPARE(card()[u"value"], u"€11.00"_s);
        QCOMPARE(card()[u"entries"].toArray().size(), 2);

        // The figures of the target would include its own entries.
        m_money.state = TrackerState::Merged;
        m_money.mergedInto = idOf("secret");
        QCOMPARE(storeTracker(*m_fixture, m_ann, m_money), 200);
        QCOMPARE(figures().body, R"({"trackers":[]})");
    }

    void countsEachOfManyEntriesOfOneDate()
    {
        for (int i = 0; i < 70; ++i)
            store(QByteArray::number(i), payment(1, i < 40 ? 0 : -(i % 3)));
        QCOMPARE(card()[u"value"], u"€70.00"_s);
    }

    void readsStoredFieldsLikeGeneralDecoder()
    {
        for (const QString &text :
             {u"plain"_s, u"a\\"_s, u"\",\"time\":\"x\",\"values\":{[:,"_s, u"}\n한"_s}) {
            EntryFields entry = payment(5);
            entry.note = entry.label = text;
            entry.parts = {{text, Decimal::fromThousandths(1000).value()}, {u"time"_s, Decimal()}};
            entry.isConfirmed = true;
            if (text.size() > 4)
                entry.recordedAt = OffsetDateTime{m_fixture->clock.now(), 90min};
            const Fields fields = entry;
            const QByteArray json = encodeFields(fields);
            const StoredMembers members(json);
            QCOMPARE(members.recordedAt().value(), entry.recordedAt);
            for (const char *name : {"confirmed", "label", "note", "parts", "replacedReadings", "values"})
                QVERIFY2(members.value(name) == fields.value(QString::fromLatin1(name)), name);
        }
    }

    void translatesEachResponse()
    {
        QCOMPARE(card("&language=ko")[u"when"], u"아직 기록이 없습니다"_s);
        QCOMPARE(card()[u"when"], u"No entries yet"_s);
        store("large", payment(1234));
        QCOMPARE(card("&locale=de-DE")[u"value"], u"1.234,00 €"_s);
    }

    void computesAgainOnlyAfterChangeOrOnNextDay()
    {
        store("first", payment(5, -29));
        QCOMPARE(card()[u"value"], u"€5.00"_s);
        // Only a new computation can see a change that bypasses the change numbers.
        m_fixture->executeSql(
            uR"(UPDATE records SET fields = replace(fields, '"number":5', '"number":7') WHERE collection = 'entries')"_s);
        m_fixture->clock.advance(20min);
        QCOMPARE(card()[u"value"], u"€5.00"_s);
        store("second", payment(1));
        QCOMPARE(card()[u"value"], u"€8.00"_s);
        m_fixture->clock.advance(24h);
        QCOMPARE(card()[u"value"], u"€1.00"_s);
    }

    void computesOutsideOfWriteTransaction()
    {
        // The first request of a day records the use of its token.
        m_fixture->stop();
        std::optional<int> statusOfWrite;
        m_fixture->options.readPhoneFigures = [&](const DraftContext &,
                                                  const QUrlQuery &) -> Decoded<QByteArray> {
            auto write = m_fixture->sendAsync(makeRequest(create("k", "1"), m_ann));
            if (write.wait_for(30s) == std::future_status::ready)
                statusOfWrite = write.get().status;
            return "{}"_ba;
        };
        m_fixture->start();
        m_fixture->clock.advance(48h);
        m_ann = signUp(*m_fixture, u"bob"_s);
        QCOMPARE(figures().status, 200);
        QCOMPARE(statusOfWrite, 201);
    }

    void confirmedPaymentEqualsEntryOfComputer()
    {
        const EntryFields due = addRent();
        QCOMPARE(confirm("a").status, 201);
        QCOMPARE(storedEntries(*m_fixture), QList{due});
        QCOMPARE(card()[u"due"].toArray().size(), 0);
        QCOMPARE(card()[u"entries"][0][u"id"], due.occurrence->entryId().toString());
        QCOMPARE(confirm("of another phone").status, 410);
        QCOMPARE(storedEntries(*m_fixture).size(), 1);
    }

    void paymentOfBankStatementSettlesConfirmation()
    {
        store("row", addRent());
        QCOMPARE(confirm("a").status, 412);
        QCOMPARE(storedEntries(*m_fixture).size(), 1);
    }

    void deletedPaymentIsDueAgain()
    {
        const Occurrence occurrence = addRent().occurrence.value();
        QCOMPARE(confirm("a").status, 201);
        const QString target = u"/v1/phone/entries/%1?rule=%2&period=%3"_s.arg(
            QString::fromLatin1(entryOne), occurrence.ruleId.toString(), occurrence.period);
        QCOMPARE(m_fixture->send(keyedRequest(m_phone, "undo", "DELETE", target.toLatin1())).status, 204);
        confirm("a"); // A late retry must not restore the entry.
        QCOMPARE(card()[u"due"].toArray().size(), 1);
        QCOMPARE(confirm("b").status, 200);
        QCOMPARE(storedEntries(*m_fixture).size(), 1);
    }

private:
    EntryFields payment(qint64 euros, int days = 0) const
    {
        EntryFields entry{.trackerId = m_money.id, .recordedAt = serverDate(*m_fixture).addDays(days)};
        entry.setValue(m_money.fields.first().key,
                       Quantity{Decimal::fromThousandths(euros * 1000).value(), u"EUR"_s});
        return entry;
    }

    void store(const QByteArray &name, const EntryFields &entry)
    {
        QCOMPARE(storeRecord(*m_fixture, m_ann, {entryCollection(), idOf(name.constData()), entry}), 201);
    }

    /// Adds a rule that is due today, and returns the entry that a computer would add for it.
    EntryFields addRent()
    {
        const QDate today = serverDate(*m_fixture);
        EntryFields entry = payment(900);
        entry.note = u"private flat"_s;
        entry.label = u"Home"_s;
        const Recurrence rule{idOf("rent"), {{entry, Schedule(), today}}};
        storeRecord(*m_fixture, m_ann, {recurrenceCollection(), rule.id, rule.toFields(m_money.id)});
        m_dueItem = card()[u"due"][0].toObject();
        entry.occurrence = rule.occurrenceOn(today);
        return entry;
    }

    /// Confirms the item of addRent() as the page does.
    ServerResponse confirm(QByteArray key)
    {
        QJsonObject content = m_dueItem;
        content.remove(u"hasSimilarEntry");
        content.remove(u"isEditable");
        content[u"id"] = QString::fromLatin1(entryOne);
        content[u"tracker"] = m_money.id.toString();
        return m_fixture->send(keyedRequest(m_phone, key.replace(' ', '-'), "POST", "/v1/phone/entries",
                                            QJsonDocument(content).toJson()));
    }

    ServerResponse figures(const QByteArray &query = "&locale=en-US")
    {
        return m_fixture->send(
            authenticated(jsonRequest("GET", figuresTarget(serverDate(*m_fixture)) + query, {}), m_phone));
    }

    QJsonValue card(const QByteArray &query = "&locale=en-US")
    {
        return QJsonDocument::fromJson(figures(query).body)[u"trackers"][0];
    }

    std::optional<ServiceFixture> m_fixture;
    TestAccount m_ann;
    TestAccount m_phone;
    Tracker m_money;
    QJsonObject m_dueItem;
};

DAYBOOK_TEST(TestPhoneFigures)

} // namespace daybook::server::tst_phonefigures

#include "tst_phonefigures.moc"
