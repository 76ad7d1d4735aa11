#include "app/server/daybookendpoints.h"
#include "models/import/importer.h"
#include "tests/app/applicationfixture.h"
#include "tests/app/server/phonehelpers.h"
#include "tests/app/server/twouserservice.h"
#include "tests/support/installation.h"
#include "ui/editor/datetimeedit.h"
#include "ui/editor/valueinput.h"
#include "ui/entries/daygriddialog.h"
#include "ui/pages/pagearea.h"

#include <QTableWidget>

namespace daybook::tst_entrycheck {

using namespace Qt::StringLiterals;
using namespace testtrackers;

enum class Way { Form, Grid, CommandLine, Import, Readings, Phone };
enum class Verdict { Accepted, Question, Error };

/// The tracker's only field, and its value on the previous day.
struct Subject
{
    const char *format;
    const char *unit;
    const char *previous;
    TrackerKind kind = TrackerKind::Measurement;
};

struct Input
{
    const char *name;
    Subject subject;
    const char *number;
    const char *unit;
    Verdict verdict;
    const char *stored = "";
    int noteLength = 0;

    QString text() const { return QString::fromLatin1(QByteArray(number) + ' ' + unit).trimmed(); }
    QString note() const { return QString(noteLength, u'n'); }
};

constexpr Subject weight{"auto", "kg", "72"};
constexpr Subject rating{"rating5", "", "3"};
constexpr Subject checkMark{"check", "", "1"};
constexpr Subject duration{"duration", "", "7", TrackerKind::Amount};
constexpr Subject meter{"auto", "kWh", "1422", TrackerKind::Meter};
constexpr Subject money{"2", "EUR", "3", TrackerKind::Amount};

constexpr Input inputs[] = {
    {"bare number", weight, "72.4", "", Verdict::Accepted, "72.4 kg"},
    {"other unit", weight, "160.5", "lb", Verdict::Accepted, "160.5 lb"},
    {"other spelling", weight, "160.5", "lbs", Verdict::Accepted, "160.5 lb"},
    {"inconvertible unit", weight, "72.4", "km", Verdict::Error},
    {"currency", money, "12.5", "EUR", Verdict::Accepted, "12.5 EUR"},
    {"other currency", money, "12.5", "USD", Verdict::Error},
    {"too large", money, "1000000000000", "", Verdict::Error},
    {"rating", rating, "5", "", Verdict::Accepted, "5"},
    {"rating of 7", rating, "7", "", Verdict::Error},
    {"rating of 0", rating, "0", "", Verdict::Error},
    {"rating of 2.5", rating, "2.5", "", Verdict::Error},
    {"check mark", checkMark, "1", "", Verdict::Accepted, "1"},
    {"check mark of 2", checkMark, "2", "", Verdict::Error},
    {"hours", duration, "7.5", "", Verdict::Accepted, "27000 s"},
    {"minutes", duration, "45", "min", Verdict::Accepted, "2700 s"},
    {"unlikely weight", weight, "728", "", Verdict::Question, "728 kg"},
    {"rising meter", meter, "1426", "", Verdict::Accepted, "1426 kWh"},
    {"falling meter", meter, "1400", "", Verdict::Question, "1400 kWh"},
    {"meter with an extra digit", meter, "14260", "", Verdict::Question, "14260 kWh"},
    {"only a note", weight, "", "", Verdict::Accepted, "", 5},
    {"longest note", weight, "72.4", "", Verdict::Accepted, "72.4 kg", maximumNoteCodePoints},
    {"too long note", weight, "72.4", "", Verdict::Error, "", maximumNoteCodePoints + 1},
    {"empty", weight, "", "", Verdict::Error},
};

/// Sends one table of inputs through all six ways to add an entry.
class TestEntryCheck : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates)); }

    void verdictIsTheSameOnEveryWay_data()
    {
        QTest::addColumn<Way>("way");
        QTest::addColumn<Input>("input");
        const char *wayNames[] = {"form", "grid", "command line", "import", "readings", "phone"};
        for (int way = 0; const char *wayName : wayNames) {
            for (const Input &input : inputs)
                QTest::addRow("%s, %s", wayName, input.name) << Way(way) << input;
            ++way;
        }
    }

    void verdictIsTheSameOnEveryWay()
    {
        QFETCH(const Way, way);
        QFETCH(const Input, input);
        define(input);
        submit(way);
        m_stored.removeIf([this](const Entry &entry) { return entry.fields == m_previous; });

        Verdict expected = input.verdict;
        QString stored = QString::fromLatin1(input.stored);
        if (way == Way::Phone && *input.unit &&
            !m_tracker.fields.first().accepts(QLatin1StringView(input.unit))) {
            // A phone sends the unit that its form showed, so the tracker has changed since the entry was
            // queued.
            expected = Verdict::Accepted;
            stored = input.text();
        }
        const bool isUnlikely = expected == Verdict::Question;
        if (isUnlikely && (way == Way::Readings || way == Way::Phone))
            expected = Verdict::Accepted; // Only clients ask.
        QVERIFY2(m_verdict == expected, qPrintable(u"verdict %1: "_s.arg(int(m_verdict)) + m_message));
        QCOMPARE(m_stored.size(), expected == Verdict::Error ? 0 : 1);
        if (m_stored.isEmpty())
            return;

        const EntryFields &entry = m_stored.first().fields;
        QCOMPARE(entry.trackerId, m_tracker.id);
        QCOMPARE(entry.recordedAt, EntryTime(m_day));
        QCOMPARE(entry.values.keys(), stored.isEmpty() ? QStringList() : QStringList{u"value"_s});
        QCOMPARE(entry.values.isEmpty() ? QString() : entry.values.first().toString(), stored);
        QCOMPARE(entry.note, input.note());
        // The window marks an unlikely value unless a user has confirmed it.
        const bool isAnswered = isUnlikely && (way == Way::Form || way == Way::Grid);
        QCOMPARE(entry.isConfirmed, isAnswered);
        QCOMPARE(findUnlikelyEntries(m_tracker, {Entry{{}, m_previous}, m_stored.first()}).size(),
                 isUnlikely && !isAnswered ? 1 : 0);
    }

private:
    void define(const Input &input)
    {
        m_input = input;
        m_tracker = simple("Test", input.subject.kind);
        m_tracker.fields.first().unit = QLatin1StringView(input.subject.unit);
        QVERIFY(m_tracker.fields.first().setFormat(QLatin1StringView(input.subject.format)));
        m_previous = entryOf(m_tracker, m_day.addDays(-1), {input.subject.previous});
        m_verdict = Verdict::Accepted;
        m_message.clear();
        m_stored.clear();
    }

    void submit(Way way)
    {
        if (way == Way::Readings || way == Way::Phone)
            return postToServer(way);
        ApplicationFixture client;
        unwrap(client.store->saveTracker(m_tracker));
        client.add(m_previous);
        if (way == Way::Form)
            typeIntoForm(client);
        else if (way == Way::Grid)
            typeIntoGrid(client);
        else if (way == Way::CommandLine)
            runAddCommand(client);
        else
            importRow(client);
        m_stored = allEntries(*client.store);
    }

    void showTracker(ApplicationFixture &client) const
    {
        client.start();
        WAIT_VERIFY(client.window().state().trackers().forId(m_tracker.id).stored.record);
        client.window().pages().activatePage(Destination::forTracker(m_tracker.id));
    }

    /// Clicks \p button in \p editor. If that stores nothing, gives the last answer or clicks again.
    void saveAndAnswer(const ApplicationFixture &client, const QWidget &editor, const char *button)
    {
        WindowDriver::click(editor, button);
        if (liveEntryCount(*client.store) > 1)
            return;
        const auto *message = editor.findChild<InlineMessage *>();
        m_message = message->text();
        QVERIFY(!m_message.isEmpty());
        if (const auto answers = visibleChildren<QPushButton>(*message); !answers.isEmpty())
            answers.last()->click();
        else
            WindowDriver::click(editor, button);
        m_verdict = liveEntryCount(*client.store) > 1 ? Verdict::Question : Verdict::Error;
    }

    void typeIntoForm(ApplicationFixture &client)
    {
        showTracker(client);
        const auto *form = client.window().findChild<EntryForm *>();
        form->findChild<ValueInput *>()->setText(m_input.text());
        childNamed<QLineEdit>(*form, "quickEntryNote")->setText(m_input.note());
        form->findChild<DateTimeEdit *>()->setValue({m_day});
        saveAndAnswer(client, *form, "quickEntrySaveButton");
    }

    void typeIntoGrid(ApplicationFixture &client)
    {
        showTracker(client);
        client.driver().trigger("enterDaysAction");
        const auto *grid = client.driver().dialog<DayGridDialog>();
        QVERIFY(grid);
        auto *from = childNamed<DateTimeEdit>(*grid, "gridFromEdit");
        from->setDate(m_day);
        Q_EMIT from->editingFinished();
        const auto *table = grid->findChild<QTableWidget *>();
        table->item(0, 0)->setText(m_input.text());
        table->item(0, 1)->setText(m_input.note());
        saveAndAnswer(client, *grid, "acceptButton");
    }

    void runAddCommand(const ApplicationFixture &client)
    {
        const Installation installation(client.folder.filePath(u"cli"_s));
        QVERIFY(QDir(client.folder.path()).mkdir(u"cli"_s) &&
                QFile::link(client.folder.path(), installation.dataFolder()));
        QStringList arguments{u"add"_s, u"Test"_s, m_input.text(), u"--at="_s + m_day.toString(Qt::ISODate),
                              u"--note="_s + m_input.note()};
        arguments.removeAll(QString());
        const ProcessResult result = installation.runCli(arguments);
        m_message = QString::fromUtf8(result.errorOutput);
        if (result.exitCode != 0)
            m_verdict = Verdict::Error;
        else if (!m_message.isEmpty())
            m_verdict = Verdict::Question;
    }

    void importRow(ApplicationFixture &client)
    {
        const QString unit = *m_input.unit ? u" (%1)"_s.arg(QLatin1StringView(m_input.unit)) : QString();
        // These are the columns of a spreadsheet export. In other files, a row without a value is a comment.
        ImportRequest request{.path = {}, .writeEntries = true, .isAccepted = true};
        request.pastedText =
            u"Date,Time,Tracker,Value%1,Note\n%2,,Test,%3,%4\n"_s
                .arg(unit, m_day.toString(Qt::ISODate), QLatin1StringView(m_input.number), m_input.note())
                .toUtf8();
        request.options.tracker = m_tracker.name;
        ImportReport report = importFile(client.handle(), request, {});
        m_message = report.question ? report.question->text : report.notices.join(u' ');
        if (report.question && report.question->topic == ImportQuestion::Topic::FarValues) {
            m_verdict = Verdict::Question;
            request.options.overruledChecks = ImportOptions::FarValues;
            report = importFile(client.handle(), request, {});
        }
        // Any other question offers only ways to store something else, such as in another tracker.
        if (report.added == 0)
            m_verdict = Verdict::Error;
    }

    QByteArray commonMembers() const
    {
        return uR"("tracker":"%1","recordedAt":"%2","note":"%3")"_s
            .arg(m_tracker.id.toString(), m_day.toString(Qt::ISODate), m_input.note())
            .toUtf8();
    }

    QByteArray readingBody() const
    {
        QByteArray members = commonMembers();
        if (*m_input.number)
            members += R"(,"value":)"_ba + m_input.number;
        if (*m_input.unit)
            members += R"(,"unit":)"_ba + '"' + m_input.unit + '"';
        return '{' + members + '}';
    }

    QByteArray phoneBody() const
    {
        const TrackerField &field = m_tracker.fields.first();
        const QString unit = *m_input.unit ? QString::fromLatin1(m_input.unit) : field.displayUnit();
        const qsizetype scale = field.type == FieldType::CheckMark ? 1 : field.ratingWords.size();
        const QString value = uR"({"field":"value","number":%1,"unit":"%2","scale":%3})"_s.arg(
            QLatin1StringView(m_input.number), unit, QString::number(scale));
        return uR"({"id":"%1","values":[%2],)"_s
                   .arg(QUuid::createUuid().toString(QUuid::WithoutBraces),
                        *m_input.number ? value : QString())
                   .toUtf8() +
               commonMembers() + '}';
    }

    void postToServer(Way way)
    {
        using namespace server;
        ServiceFixture service;
        addDaybookEndpoints(service.options);
        service.start();
        const TestAccount user = signUp(service, u"ann"_s);
        QCOMPARE(storeTracker(service, user, m_tracker), 201);
        ServerRequest request;
        if (way == Way::Phone) {
            request = keyedRequest(pairPhone(service, createPairing(service, user)), "key", "POST",
                                   "/v1/phone/entries", phoneBody());
        } else {
            const QByteArray body = encodeApiTokenRequest({u"sensor"_s, AccessScope::AddOnly});
            const auto token = decodeNewApiToken(
                service.send(authenticated(jsonRequest("POST", "/v1/tokens", body), user)).body);
            request = jsonRequest("POST", "/v1/readings", readingBody());
            request.headers.emplaceBack("Authorization", "Bearer " + token.value().secret.toLatin1());
            request.headers.emplaceBack("Idempotency-Key", "key");
        }
        const ServerResponse response = service.send(request);
        m_message = QString::fromUtf8(response.body);
        QVERIFY2(response.status == 201 || response.status == 422, response.body.constData());
        m_verdict = response.status == 201 ? Verdict::Accepted : Verdict::Error;
        for (const OwnedRecord &owned : service.records()) {
            if (owned.record.collection.name == entryCollection().name)
                m_stored.append({{}, EntryFields::from(owned.record.resource.fields)});
        }
    }

    const QDate m_day{2026, 1, 12};
    Input m_input{};
    Tracker m_tracker;
    EntryFields m_previous;
    Verdict m_verdict = Verdict::Accepted;
    QString m_message; ///< explains m_verdict
    QList<Entry> m_stored;
};

DAYBOOK_TEST(TestEntryCheck)

} // namespace daybook::tst_entrycheck

#include "tst_entrycheck.moc"
