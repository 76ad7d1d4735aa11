#include "tests/blackbox/testuser.h"
#include "tests/integration/systemfixture.h"
#include "tests/support/testing.h"

namespace daybook::tst_longentries {

using namespace Qt::StringLiterals;

/// Returns 50,000 code points in several scripts, with line breaks and the characters that formats escape.
QString longestText(char first = 'A')
{
    const QString paragraph = u"오늘 \"비\", 雨; مطر é\\ 😀\tx\n\n"_s;
    const QString text = QLatin1Char(first) + paragraph.repeated(3000);
    return QString::fromStdU32String(text.toStdU32String().substr(0, 49'999)) + u'Z';
}

/// Tests journal entries of 50,000 characters with the real programs.
class TestLongEntries : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_system = std::make_unique<SystemFixture>();
        QVERIFY(m_system->isReady());
        m_journalId = client().addTracker(u"Journal"_s, {u"--template"_s, u"journal"_s});
        m_moodId = client().addTracker(u"Mood"_s, {u"--template"_s, u"mood"_s});
    }

    void cleanup() { m_system.reset(); }

    void onlyJournalHasLongNotes_data()
    {
        QTest::addColumn<QString>("tracker");
        QTest::addColumn<int>("limit");
        QTest::newRow("journal") << "Journal" << 50'000;
        QTest::newRow("mood") << "Mood" << 2000;
    }
    void onlyJournalHasLongNotes()
    {
        QFETCH(const QString, tracker);
        QFETCH(const int, limit);
        const ProcessResult refused = add(tracker, u"😀"_s.repeated(limit + 1));
        QCOMPARE(refused.exitCode, 1);
        QVERIFY2(refused.errorOutput.contains("at most " + QByteArray::number(limit)), refused.description());
        QCOMPARE(add(tracker, u"😀"_s.repeated(limit) + u'\n').exitCode, 0);
        QCOMPARE(notesOn(client()), QStringList{u"😀"_s.repeated(limit)});
    }

    void readsSlowPipeToItsEnd()
    {
        m_system->client.setCliWrapper(
            {u"sh"_s, u"-c"_s, u"(echo One; sleep 2; echo Two) | \"$0\" \"$@\""_s});
        QCOMPARE(add(u"Journal"_s, {}).exitCode, 0);
        m_system->client.setCliWrapper({});
        QCOMPARE(notesOn(client()), QStringList{u"One\nTwo"_s});
    }

    void emptyInputErasesNothing()
    {
        const QString id = add(u"Journal"_s, u"One\nTwo"_s).confirmedId();
        QCOMPARE(client().runCli({u"edit"_s, id, u"3"_s, u"--note-file"_s, u"-"_s}).exitCode, 2);
        QVERIFY(client().runCli({u"show"_s, id}).output.contains("Note: One\n      Two\n"));
    }

    void survivesFile_data()
    {
        QTest::addColumn<QString>("writer");
        QTest::addColumn<QString>("reader");
        QTest::newRow("CSV") << "export FILE.csv"
                             << "import FILE.csv";
        QTest::newRow("JSON") << "export FILE.json"
                              << "import FILE.json";
        QTest::newRow("CSV into a new tracker") << "export FILE.csv --tracker Journal"
                                                << "import FILE.csv --tracker Diary";
        QTest::newRow("spreadsheet") << "export FILE.csv --spreadsheet"
                                     << "import FILE.csv --accept";
    }
    void survivesFile()
    {
        QFETCH(QString, writer);
        QFETCH(QString, reader);
        const QString id = add(u"Journal"_s, longestText()).confirmedId();
        QCOMPARE(client().runCli({u"edit"_s, id, u"4"_s}).exitCode, 0);
        const QString path = m_system->path(u"file"_s);
        QCOMPARE(client().runCli(writer.split(u' ').replaceInStrings(u"FILE"_s, path)).exitCode, 0);
        const Installation other(m_system->path(u"other"_s));
        const ProcessResult read = other.runCli(reader.split(u' ').replaceInStrings(u"FILE"_s, path));
        QVERIFY2(read.exitCode == 0, read.description());
        QVERIFY(notesOn(other) == QStringList{longestText()});
    }

    void importsTableWithLongCell()
    {
        const QString text = u"One; two; three\n"_s.repeated(3124) + u"😀"_s.repeated(16);
        const QString rows = u"Date,Text\n2026-01-01,\"%1\"\n2026-01-02,\"%1x\"\n"_s.arg(text);
        const QStringList command{u"import"_s, u"-"_s, u"--accept"_s, u"--tracker"_s, u"Journal"_s};
        QCOMPARE(client().runCli(command, rows.toUtf8()).exitCode, 4); // The second row is too long.
        QVERIFY(notesOn(client()) == QStringList{text});
    }

    void survivesBackup()
    {
        const QString id = add(u"Journal"_s, longestText()).confirmedId();
        const QString path = m_system->path(u"backup.sqlite"_s);
        QCOMPARE(client().runCli({u"backup"_s, path}).exitCode, 0);
        QCOMPARE(m_system->sync().exitCode, 0);
        QCOMPARE(client().runCli({u"delete"_s, id}).exitCode, 0);
        const ProcessResult restored = client().runCli({u"restore"_s, path, u"--all"_s});
        QVERIFY2(restored.exitCode == 0, restored.description());
        QVERIFY(notesOn(client()) == QStringList{longestText()});
    }

    void staysOutOfOtherTrackers()
    {
        QCOMPARE(add(u"Journal"_s, u"short"_s).exitCode, 0);
        const QString id = add(u"Journal"_s, longestText()).confirmedId();
        const ProcessResult moved = client().runCli({u"edit"_s, id, u"--tracker"_s, u"Mood"_s});
        QVERIFY2(moved.exitCode == 1 && moved.errorOutput.contains("2000"), moved.description());
        const ProcessResult merged = client().runCli({u"tracker"_s, u"merge"_s, u"Journal"_s, u"Mood"_s});
        QVERIFY2(merged.exitCode == 2 && merged.errorOutput.contains("too long"), merged.description());
        QCOMPARE(notesOn(client(), {u"Journal"_s}).size(), 2);

        client().addTracker(u"Diary"_s, {u"--template"_s, u"journal"_s});
        QCOMPARE(client().runCli({u"tracker"_s, u"merge"_s, u"Journal"_s, u"Diary"_s}).exitCode, 0);
        QVERIFY(notesOn(client(), {u"Diary"_s}).contains(longestText()));
    }

    void syncsInPagesOfOneMebibyte()
    {
        constexpr int count = 9;
        for (int i = 0; i < count; ++i) // Control characters have the longest JSON.
            QCOMPARE(add(u"Journal"_s, QString::number(i) + QString(49'999, QChar(1))).exitCode, 0);
        QCOMPARE(m_system->sync().exitCode, 0);
        const Installation other(m_system->path(u"other"_s));
        QVERIFY(m_system->signInOn(other));
        QCOMPARE(other.runCli({u"sync"_s}).exitCode, 0);
        QCOMPARE(notesOn(other).size(), count);
        QVERIFY(notesOn(other) == notesOn(client()));

        const server::RawResponse page = send({.method = "GET", .target = "/v1/changes"});
        QVERIFY(jsonBody(page)["hasMore"_L1].toBool());
        QVERIFY(page.body.size() <= 1024 * 1024);
    }

    void conflictKeepsBothTexts()
    {
        const QString id = add(u"Journal"_s, longestText()).confirmedId();
        QCOMPARE(m_system->sync().exitCode, 0);
        const Installation other(m_system->path(u"other"_s));
        QVERIFY(m_system->signInOn(other));
        QCOMPARE(other.runCli({u"sync"_s}).exitCode, 0);
        const QStringList edit{u"edit"_s, id, u"--note-file"_s, u"-"_s};
        QCOMPARE(client().runCli(edit, longestText('B').toUtf8()).exitCode, 0);
        QCOMPARE(other.runCli(edit, longestText('C').toUtf8()).exitCode, 0);
        QCOMPARE(m_system->sync().exitCode, 0);
        QCOMPARE(other.runCli({u"sync"_s}).exitCode, 4);
        QCOMPARE(other.runCli({u"resolve"_s, id, u"--keep"_s, u"both"_s}).exitCode, 0);
        QCOMPARE(other.runCli({u"sync"_s}).exitCode, 0);
        QCOMPARE(m_system->sync().exitCode, 0);
        QVERIFY(notesOn(client()) == QStringList({longestText('B'), longestText('C')}));
    }

    void serverAcceptsLongNotesOnlyInJournal()
    {
        QCOMPARE(m_system->sync().exitCode, 0);
        const QByteArray longest = QByteArray("\\ud83d\\ude00").repeated(50'000);
        const auto create = [this](const QString &trackerId, const QByteArray &note,
                                   const QByteArray &members = {}) {
            const QByteArray body = "{'schemaVersion':2,'id':'" + newId() + "','fields':{" + members +
                                    "'date':'2026-01-13','tracker':'" + trackerId.toLatin1() + "','note':'" +
                                    note + "'}}";
            return send({.key = newId(), .body = singleQuotedJson(body)}).status;
        };
        QCOMPARE(create(m_journalId, longest), 201);
        QCOMPARE(create(m_journalId, longest + 'x'), 422);
        QCOMPARE(create(m_moodId, QByteArray(2000, 'x')), 201);
        QCOMPARE(create(m_moodId, QByteArray(2001, 'x')), 422);
        QCOMPARE(create(m_journalId, QByteArray(2001, 'x'), "'values':{'paid':{'number':5,'unit':'EUR'}},"),
                 422);

        const auto addReading = [&](const QByteArray &tracker) {
            const QByteArray body = "{'tracker':'" + tracker + "','note':'" + longest + "'}";
            return send({.target = "/v1/readings", .key = newId(), .body = singleQuotedJson(body)}).status;
        };
        QCOMPARE(addReading("Journal"), 201);
        QCOMPARE(addReading("Mood"), 422);
    }

private:
    const Installation &client() const { return m_system->client; }

    ProcessResult add(const QString &tracker, const QString &note) const
    {
        return client().runCli({u"add"_s, tracker, u"--note-file"_s, u"-"_s}, note.toUtf8());
    }

    /// Returns the notes that `list` finds with \p options, sorted.
    static QStringList notesOn(const Installation &device, const QStringList &options = {})
    {
        QStringList notes;
        const QJsonObject listed = device.runCli(QStringList{u"list"_s, u"--json"_s} + options).json();
        for (const QJsonArray entries = listed["entries"_L1].toArray();
             const QJsonValueConstRef entry : entries)
            notes += entry["note"_L1].toString();
        notes.sort();
        return notes;
    }

    /// Sends \p request with the session of the client.
    server::RawResponse send(Request request) const
    {
        const QJsonObject session = client().storedSession();
        const QJsonObject status = client().runCli({u"status"_s, u"--json"_s}).json();
        request.extraHeaders =
            "Authorization: Bearer " + session["accessToken"_L1].toString().toLatin1() +
            "\r\nDaybook-Account: " + status["account"_L1]["accountId"_L1].toString().toLatin1() + "\r\n";
        server::RawClient connection(m_system->server.url());
        connection.send(request.toBytes());
        return connection.receive();
    }

    std::unique_ptr<SystemFixture> m_system;
    QString m_journalId;
    QString m_moodId;
};

DAYBOOK_TEST(TestLongEntries)

} // namespace daybook::tst_longentries

#include "tst_longentries.moc"
