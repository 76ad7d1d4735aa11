#include "tests/integration/scriptrunner.h"
#include "tests/support/testing.h"

namespace daybook::tst_scriptrunner {

using namespace Qt::StringLiterals;

/// Tests that each part of a script line can fail.
class TestScriptRunner : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        m_runner = std::make_unique<ScriptRunner>();
        QCOMPARE(m_runner->run({}), QByteArray());
    }

    void cleanupTestCase() { m_runner.reset(); }

    void checksStatusAndOutput_data()
    {
        QTest::addColumn<QString>("program"); // A shell command that replaces daybook-cli on the device B.
        QTest::addColumn<QString>("script");
        QTest::addColumn<bool>("passes");
        const auto row = [](const char *name, const char *program, const char *script, bool passes) {
            QTest::newRow(name) << QString::fromUtf8(program) << QString::fromUtf8(script) << passes;
        };
        row("success", "echo hello", "B: list => hello", true);
        row("other output", "echo hello", "B: list => goodbye", false);
        row("failure", "exit 1", "B: list", false);
        row("failure with matching output", "echo hello; exit 1", "B: list => hello", false);
        row("failure on the second device", "exit 1", "AB: list => .*", false);
        row("failure before a success", "exit 1", "B: list\nA: list", false);
        row("expected failure", "echo hello; exit 2", "B exits 2: list => hello", true);
        row("expected failure without a pattern", "exit 2", "B exits 2: list", true);
        row("expected failure with other output", "echo hello; exit 2", "B exits 2: list => goodbye", false);
        row("other failure", "echo hello; exit 1", "B exits 2: list => hello", false);
        row("unexpected success", "echo hello", "B exits 2: list => hello", false);
        row("crash", "echo hello; kill -KILL $$", "B: list => hello", false);
        row("crash is not its signal", "echo hello; kill -KILL $$", "B exits 9: list => hello", false);
        row("crash cannot be expected", "echo hello; kill -KILL $$", "B exits -1: list => hello", false);
        row("unknown line", "true", "snyc", false);
    }

    void checksStatusAndOutput()
    {
        QFETCH(const QString, program);
        QFETCH(const QString, script);
        m_runner->device(u'B').setCliWrapper({u"sh"_s, u"-c"_s, program});
        QTEST(m_runner->run(script).isEmpty(), "passes");
    }

private:
    std::unique_ptr<ScriptRunner> m_runner;
};

DAYBOOK_TEST(TestScriptRunner)

} // namespace daybook::tst_scriptrunner

#include "tst_scriptrunner.moc"
