#include "app/profile/profilepaths.h"
#include "tests/support/installation.h"
#include "tests/support/testing.h"

#include <QDir>
#include <QFile>
#include <QLocalServer>
#include <QTemporaryDir>

namespace daybook::tst_singleinstance {

using namespace Qt::StringLiterals;

class TestSingleInstance : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        // TMPDIR may be too long for a socket path.
        m_folder = std::make_unique<QTemporaryDir>(u"/tmp/daybook-test.XXXXXX"_s);
        m_client = std::make_unique<Installation>(m_folder->path());
        m_client->setEnvironment(u"XDG_RUNTIME_DIR"_s, m_folder->path());
    }

    void cleanup()
    {
        if (m_app) {
            m_app->terminate();
            m_app->waitForFinished(testTimeoutMs);
        }
        m_app.reset();
    }

    void startsDespiteForeignSocket_data()
    {
        QTest::addColumn<QString>("directory");
        QTest::newRow("temporary directory") << u"home/"_s;
        QTest::newRow("runtime directory") << u"./"_s;
    }

    void startsDespiteForeignSocket()
    {
        QFETCH(QString, directory);
        QVERIFY(QDir().mkpath(m_folder->filePath(directory)));
        QLocalServer foreign;
        QVERIFY(foreign.listen(m_folder->filePath(directory + dataFolder().socketName())));
        verifySingleInstance();
        QVERIFY(QFile::exists(m_folder->filePath(dataFolder().socketName())));
    }

    void worksWithoutUsableRuntimeDirectory_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<bool>("isShared");
        QTest::newRow("unset") << QString() << false;
        QTest::newRow("too long") << QString(100, u'x') << false;
        QTest::newRow("writable by others") << u"shared"_s << true;
    }

    void worksWithoutUsableRuntimeDirectory()
    {
        QFETCH(QString, name);
        QFETCH(bool, isShared);
        const QString path = m_folder->filePath(name);
        m_client->unsetEnvironment(u"XDG_RUNTIME_DIR"_s);
        if (!name.isEmpty()) {
            const auto owner = QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner;
            QVERIFY(QDir().mkdir(path));
            QVERIFY(QFile::setPermissions(path, isShared ? owner | QFile::WriteOther : owner));
            m_client->setEnvironment(u"XDG_RUNTIME_DIR"_s, path);
        }
        verifySingleInstance();
        QVERIFY(!QDir(path).exists(dataFolder().socketName()));
        const QByteArray errors =
            m_app->readAllStandardError() + m_client->runCli({u"add"_s, u"General"_s, u"1"_s}).errorOutput;
        QVERIFY2(!errors.contains("XDG_RUNTIME_DIR"), errors);
    }

    void startsAfterCrash()
    {
        verifySingleInstance();
        m_app->kill();
        QVERIFY(m_app->waitForFinished(testTimeoutMs));
        QVERIFY(QDir(m_client->dataFolder()).removeRecursively());
        verifySingleInstance();
    }

private:
    ProfilePaths dataFolder() const { return ProfilePaths(m_client->dataFolder()); }

    /// Verifies that a first process keeps running and that a second process exits with status 0.
    void verifySingleInstance()
    {
        m_app = m_client->startApp();
        QVERIFY(m_app->waitForStarted());
        // The application creates the database after the single-instance check.
        WAIT_VERIFY(QFile::exists(dataFolder().databasePath()) || m_app->state() == QProcess::NotRunning);
        QCOMPARE(m_app->state(), QProcess::Running);
        const auto second = m_client->startApp();
        QVERIFY(second->waitForFinished(testTimeoutMs));
        QCOMPARE(second->exitCode(), 0);
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<Installation> m_client;
    std::unique_ptr<QProcess> m_app;
};

DAYBOOK_TEST(TestSingleInstance)

} // namespace daybook::tst_singleinstance

#include "tst_singleinstance.moc"
