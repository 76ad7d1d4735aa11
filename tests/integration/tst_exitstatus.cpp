#include "tests/integration/systemfixture.h"
#include "tests/support/faketransport.h"
#include "tests/support/scriptedserver.h"
#include "tests/support/testing.h"

#include <QTcpServer>
#include <QTcpSocket>

namespace daybook::tst_exitstatus {

/// Tests that incomplete work results in a non-zero exit status.
class TestExitStatus : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void syncFailsIfPullIsRejected_data()
    {
        QTest::addColumn<int>("status");
        QTest::addColumn<QByteArray>("code");
        QTest::newRow("403") << 403 << QByteArray("FORBIDDEN");
        QTest::newRow("429") << 429 << QByteArray("RATE_LIMITED");
        QTest::newRow("500") << 500 << QByteArray("INTERNAL_ERROR");
    }

    void syncFailsIfPullIsRejected()
    {
        QFETCH(int, status);
        QFETCH(QByteArray, code);
        SystemFixture system;
        QVERIFY(system.isReady());
        const auto port = static_cast<quint16>(system.server.url().port());
        system.server.kill();

        const QByteArray response =
            ScriptedServer::reply(status, problemReply(status, code.constData()).body,
                                  "Daybook-Protocol: 3\r\nContent-Type: application/problem+json\r\n");
        QTcpServer server;
        QVERIFY(server.listen(QHostAddress::LocalHost, port));
        QByteArray received;
        connect(&server, &QTcpServer::newConnection, &server, [&] {
            QTcpSocket *socket = server.nextPendingConnection();
            connect(socket, &QTcpSocket::readyRead, socket, [&, socket] {
                received += socket->readAll();
                if (received.endsWith("\r\n\r\n"))
                    socket->write(response);
            });
        });

        const auto sync = system.client.startCli({QStringLiteral("sync")});
        WAIT_COMPARE(sync->state(), QProcess::NotRunning);
        QVERIFY(received.startsWith("GET /v1/changes"));
        QCOMPARE(sync->exitCode(), 1);
        QVERIFY(!sync->readAllStandardError().isEmpty());
    }

    void failsIfStandardOutputIsFull_data()
    {
        QTest::addColumn<QString>("command");
        for (const char *command :
             {"daybook --version", "daybook-cli --help", "daybook-cli --version",
              "daybook-cli add General 1 --data data", "daybook-cli list --json --data data",
              "daybook-server --help", "daybook-server --version",
              "daybook-server account add --username ana --database sqlite://FOLDER/server.sqlite"})
            QTest::newRow(command) << QString::fromLatin1(command);
    }

    void failsIfStandardOutputIsFull()
    {
        QFETCH(QString, command);
        for (const bool isFull : {false, true}) {
            const QTemporaryDir folder;
            QStringList words = QProcess::splitCommand(command);
            words.replaceInStrings(QStringLiteral("FOLDER"), folder.path());
            QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
            environment.insert(QStringLiteral("QT_QPA_PLATFORM"), QStringLiteral("offscreen"));
            QProcess process;
            process.setProcessEnvironment(environment);
            process.setWorkingDirectory(folder.path());
            process.setStandardOutputFile(isFull ? QStringLiteral("/dev/full") : QProcess::nullDevice());
            process.start(programFolder() + u'/' + words.first(), words.mid(1));
            if (words.contains(QLatin1String("account")))
                process.write("a long password\n");
            process.closeWriteChannel();
            QVERIFY(process.waitForFinished(testTimeoutMs));
            QCOMPARE(process.exitCode(), isFull ? 1 : 0);
            QCOMPARE(process.readAllStandardError().contains("standard output"), isFull);
        }
    }
};

DAYBOOK_TEST(TestExitStatus)

} // namespace daybook::tst_exitstatus

#include "tst_exitstatus.moc"
