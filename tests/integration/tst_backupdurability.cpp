#include "app/server/storage/migrations.h"
#include "tests/support/files.h"
#include "tests/support/installation.h"
#include "tests/support/programs.h"
#include "tests/support/testing.h"

#include <QDir>
#include <QRegularExpression>
#include <QTemporaryDir>

namespace daybook::tst_backupdurability {

using namespace Qt::StringLiterals;

/// Checks that a new copy of a database never costs an older copy. Observes the flushes with strace.
class TestBackupDurability : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_folder.emplace();
        m_client.emplace(m_folder->path());
        m_serverDatabase = m_folder->filePath(u"server.sqlite"_s);
    }

    void flushesClientBackup()
    {
        QCOMPARE(traceCli({u"backup"_s, m_folder->filePath(u"b.daybook"_s)}), 0);
        QCOMPARE(stepsOf(u"b.daybook"_s), durableSteps);
    }

    void flushesSnapshotBeforeRotation()
    {
        addSnapshots(7);
        QCOMPARE(traceCli({u"snapshot"_s, u"update"_s}), 0);
        QCOMPARE(stepsOf(u"daily.daybook"_s), durableSteps + QStringList{u"remove other"_s});
    }

    void failedFlushKeepsAllSnapshots()
    {
        addSnapshots(7);
        const QString folder = m_client->dataFolder() + "/daybook3.sqlite.snapshots"_L1;
        const QStringList before = QDir(folder).entryList();
        QCOMPARE(traceCli({u"snapshot"_s, u"update"_s}, {u"--inject=fsync,fdatasync:error=EIO"_s}), 1);
        QCOMPARE(QDir(folder).entryList(), before);
    }

    void flushesRecoveredDatabase()
    {
        addSnapshots(1);
        QCOMPARE(traceCli({u"rescue"_s}), 0);
        QCOMPARE(stepsOf(u"daybook3.sqlite"_s), durableSteps);
    }

    void flushesServerBackupAndRestore()
    {
        QVERIFY(server::openAndMigrate(m_serverDatabase));
        const QString backup = m_folder->filePath(u"b.sqlite"_s);
        QCOMPARE(traceServer({u"backup"_s, backup}), 0);
        QCOMPARE(stepsOf(u"b.sqlite"_s), durableSteps);
        QCOMPARE(traceServer({u"restore"_s, backup}), 0);
        QCOMPARE(stepsOf(u"server.sqlite"_s), durableSteps);
    }

    void upgradesServerToFutureSchema()
    {
        const std::array migrations{server::schemaMigrations().front(), server::Migration{100, {}}};
        QVERIFY(
            server::migrate(*server::openAndMigrate(m_serverDatabase).value(), m_serverDatabase, migrations));
    }

    void flushesSnapshotBeforeServerUpgrade()
    {
        QCOMPARE(trace({QCoreApplication::applicationFilePath(), u"tst_backupdurability"_s,
                        u"upgradesServerToFutureSchema"_s}),
                 0);
        // The traced test removes its folder at the end.
        QCOMPARE(stepsOf(u"before-schema-100"_s), durableSteps + QStringList{u"remove other"_s});
    }

private:
    void addSnapshots(int count)
    {
        for (int day = 0; day < count; ++day) {
            m_client->setClockOffset(std::chrono::days(2 * (day - count)));
            QCOMPARE(m_client->runCli({u"add"_s, u"General"_s, u"1"_s}).exitCode, 0);
        }
    }

    int traceCli(const QStringList &arguments, QStringList straceOptions = {}) const
    {
        return trace(straceOptions << u"%1/daybook-cli"_s.arg(programFolder()) << arguments << u"--data"_s
                                   << m_client->dataFolder());
    }

    int traceServer(const QStringList &arguments) const
    {
        return trace(QStringList{serverProgram()} << arguments << u"--database"_s
                                                  << u"sqlite://%1"_s.arg(m_serverDatabase));
    }

    /// Runs \p command under strace and returns its exit code. LeakSanitizer does not work under ptrace.
    int trace(const QStringList &command) const
    {
        const QStringList options{u"-fyqq"_s, u"--output=%1"_s.arg(m_folder->filePath(u"trace"_s)),
                                  u"--env=LSAN_OPTIONS=detect_leaks=0"_s,
                                  u"--trace=/^(p?write|f(data)?sync|rename|(un)?link)"_s};
        return QProcess::execute(u"strace"_s, options + command);
    }

    /// Returns the traced steps, from the last write on, that created the file whose name ends in \p suffix.
    QStringList stepsOf(const QString &suffix) const
    {
        QString calls = QString::fromUtf8(fileContents(m_folder->filePath(u"trace"_s)));
        // If Qt was built without renameat2(), QFile::rename() adds the new name and removes the old one.
        calls.replace(QRegularExpression(u" link[^\"]*(\"[^\"]*\")(.*)\n.*unlink.*\\1.*"_s),
                      u" rename(\\1\\2"_s);
        const QRegularExpression renamePattern(u"rename.*\"(.*)\", .*\"(.*)/[^/\n]*%1\""_s.arg(suffix));
        const QRegularExpressionMatch rename = renamePattern.match(calls);
        const QString file = u"<%1>"_s.arg(rename.captured(1));
        const QString folder = u"<%1>"_s.arg(rename.captured(2));
        QStringList steps;
        for (const QString &call : calls.split(u'\n')) {
            const bool isFlush = call.contains("sync("_L1);
            if (call.contains(file) && !isFlush)
                steps.removeAll(u"flush file"_s);
            else if (call.contains(file))
                steps += u"flush file"_s;
            else if (call.contains(renamePattern))
                steps += u"rename"_s;
            else if (isFlush && call.contains(folder) && steps.contains(u"rename"_s))
                steps += u"flush folder"_s;
            else if (call.contains("unlink"_L1) && call.contains(u"%1\""_s.arg(suffix)))
                steps += u"remove other"_s;
        }
        steps.removeDuplicates();
        return steps;
    }

    static inline const QStringList durableSteps{u"flush file"_s, u"rename"_s, u"flush folder"_s};

    std::optional<QTemporaryDir> m_folder;
    std::optional<Installation> m_client;
    QString m_serverDatabase;
};

DAYBOOK_TEST(TestBackupDurability)

} // namespace daybook::tst_backupdurability

#include "tst_backupdurability.moc"
