#include "tests/blackbox/testuser.h"
#include "tests/support/childprocess.h"
#include "tests/support/files.h"
#include "tests/support/installation.h"
#include "tests/support/testing.h"

#include <QTemporaryDir>

namespace daybook::tst_commitflush {

using namespace Qt::StringLiterals;

/// Tests with strace that a change is on the disk before it is confirmed. Killing a process cannot show this,
/// because the operating system keeps the unflushed data.
class TestCommitFlush : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { m_folder.emplace(); }

    void serverRespondsAfterFlush()
    {
        ChildProcess process;
        startTraced(process, u"daybook-server"_s,
                    {u"serve"_s, u"--listen=127.0.0.1:0"_s, u"--registration=open"_s, u"--database"_s,
                     u"sqlite://"_s + m_folder->filePath(u"server.sqlite"_s)});
        WAIT_VERIFY(process.canReadLine());
        const TestUser ann(QUrl(QString::fromLatin1(process.readLine()).trimmed().section(u' ', -1)));
        const QByteArray entry = newId();
        QCOMPARE(ann.send(postEntry(entry, newId(), "1")).status, 201);
        QCOMPARE(ann.send(putEntry(entry, newId(), "1", "2")).status, 200);
        QCOMPARE(ann.send(deleteEntry(entry, newId(), "2")).status, 204);
        process.terminate();
        QVERIFY(process.waitForFinished(testTimeoutMs));
        // The first two responses are for the sign-up and the sign-in.
        WAIT_COMPARE(logStatesAt("HTTP/1.1 20").size(), 5);
        QCOMPARE(logStatesAt("HTTP/1.1 20"), QStringList(5, u"flushed"_s));
    }

    void clientConfirmsAfterFlush()
    {
        ChildProcess process;
        startTraced(process, u"daybook-cli"_s,
                    {u"add"_s, u"General"_s, u"1"_s, u"--data"_s, m_folder->filePath(u"data"_s)});
        QVERIFY(process.waitForFinished(testTimeoutMs));
        QCOMPARE(process.exitCode(), 0);
        WAIT_VERIFY(!logStatesAt(" write(1<").isEmpty());
        QCOMPARE(logStatesAt(" write(1<").constFirst(), u"flushed"_s);
    }

private:
    /// Logs each system call when it returns. Delays each flush, so that a confirmation from another thread
    /// would overtake it.
    void startTraced(QProcess &process, const QString &program, const QStringList &arguments) const
    {
        process.start(
            u"strace"_s,
            QStringList{u"--daemonize"_s, u"--follow-forks"_s, u"--decode-fds=path"_s, u"--successful-only"_s,
                        u"--trace=write,writev,pwrite64,sendmsg,sendto,fsync,fdatasync"_s,
                        u"--inject=fsync,fdatasync:delay_enter=50ms"_s,
                        u"--env=LSAN_OPTIONS=detect_leaks=0"_s, // LeakSanitizer fails under ptrace.
                        u"--output"_s, m_folder->filePath(u"trace"_s), programFolder() + u'/' + program} +
                arguments);
    }

    /// Returns the state of the write-ahead log at each system call that contains \p confirmation.
    QStringList logStatesAt(const char *confirmation) const
    {
        QStringList states;
        QString state = u"unchanged"_s;
        const QByteArrayList calls = fileContents(m_folder->filePath(u"trace"_s)).split('\n');
        for (const QByteArray &call : calls) {
            if (call.contains(confirmation))
                states.append(std::exchange(state, u"unchanged"_s));
            else if (call.contains("-wal>"))
                state = call.contains("sync(") ? u"flushed"_s : u"written"_s;
        }
        return states;
    }

    std::optional<QTemporaryDir> m_folder;
};

DAYBOOK_TEST(TestCommitFlush)

} // namespace daybook::tst_commitflush

#include "tst_commitflush.moc"
