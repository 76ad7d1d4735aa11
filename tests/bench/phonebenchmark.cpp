#include "tests/app/server/rawclient.h"
#include "tests/bench/benchmarks.h"
#include "tests/bench/httpload.h"
#include "tests/bench/programrun.h"
#include "tests/bench/samples.h"
#include "tests/bench/testbed.h"
#include "tests/support/files.h"

#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// The trackers among which the entries of an account are divided.
struct PhoneScenario
{
    const char *name;
    QStringList templates;
};

/// Returns \p rowCount values of the last five years. They rise if \p isMeter is true.
QByteArray phoneCsv(qint64 rowCount, bool isMeter)
{
    constexpr qint64 secondCount = 5LL * 365 * 24 * 3600;
    const QDateTime end = QDateTime::currentDateTimeUtc();
    QByteArray csv = "Time,Value\n";
    for (qint64 row = 0; row < rowCount; ++row)
        csv += end.addSecs(row * secondCount / rowCount - secondCount).toString(Qt::ISODate).toLatin1() +
               ',' + QByteArray::number(isMeter ? 1000 + row : 70 + row * 37 % 9) + '\n';
    return csv;
}

Result<QList<ReportRow>> measureScenario(const QDir &folder, const PhoneScenario &scenario, qint64 size,
                                         int rounds)
{
    TRY_ASSIGN(const auto testbed, Testbed::create(folder));
    RunMeasurements setup;
    const auto cli = [&](const QString &arguments) {
        return runOnce(
            QStringList{programPath("daybook-cli"), u"--json"_s, u"--data"_s, testbed->dataFolder()} +
                arguments.split(u' '),
            setup, QString(samplePassword).toUtf8() + '\n');
    };
    TRY(cli(u"sign-in --keep-session-in-file --username %1 --server %2"_s.arg(
        QString(sampleUsername), testbed->server().url().toString())));
    const QString file = testbed->dataFolder() + u"/values.csv"_s;
    for (const QString &name : scenario.templates) {
        if (!overwriteFile(
                file, phoneCsv(size / scenario.templates.size(), name == u"electricity" || name == u"gas")))
            return Error{ErrorKind::Internal, u"cannot write %1"_s.arg(file)};
        TRY(cli(u"tracker add %1 --template %1"_s.arg(name)));
        TRY(cli(u"import %1 --tracker %2 --accept --set allow=copies"_s.arg(file, name)));
    }
    TRY(cli(u"recurring add %1 900 --on 1"_s.arg(scenario.templates.first())));
    TRY(cli(u"sync --timeout 3600"_s));
    TRY_ASSIGN(const QByteArray pairing, cli(u"device add-phone --figures"_s));

    server::RawClient phone(testbed->server().url());
    const QByteArray code = QJsonDocument::fromJson(pairing)[u"code"].toString().toLatin1();
    phone.send(postMessage("/v1/phone/session", {},
                           R"({"code":")" + code + R"(","nonce":")" + QByteArray(32, 'n') + "\"}"));
    const QJsonDocument session = QJsonDocument::fromJson(phone.receive().body);
    const QString request =
        u"GET /v1/phone/figures?date=%1 HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer %2\r\nDaybook-Account: %3\r\n\r\n"_s
            .arg(QDate::currentDate().toString(Qt::ISODate), session[u"token"].toString(),
                 session[u"account"][u"accountId"].toString());
    Durations changed;
    Durations unchanged;
    for (int round = 0; round < rounds; ++round) {
        TRY(cli(u"add %1 --note Round"_s.arg(scenario.templates.first())));
        TRY(cli(u"sync"_s));
        for (Durations *durations : {&changed, &unchanged}) {
            QElapsedTimer timer;
            timer.start();
            phone.send(request.toLatin1());
            if (phone.receive().status != 200)
                return Error{ErrorKind::Network, u"the request for the figures failed"_s};
            durations->add(elapsedMs(timer));
        }
    }
    const QString name =
        u"A phone's cards, %L1 entries of %2"_s.arg(size).arg(QLatin1StringView(scenario.name));
    return QList{limitRow("P18", name, "ms", changed.median(), 200),
                 valueRow("P18", u"The same without a change"_s, "ms", unchanged.median())};
}

} // namespace

Result<QList<ReportRow>> measurePhoneFigures(const QDir &folder, const Scale &scale)
{
    const QList<PhoneScenario> scenarios{
        {"five trackers", {u"money"_s, u"weight"_s, u"glucose"_s, u"count"_s, u"electricity"_s}},
        {"one meter", {u"gas"_s}}};
    constexpr int rounds = 7;
    QList<ReportRow> rows;
    for (const PhoneScenario &scenario : scenarios) {
        for (const qint64 size : {scale.importedRows / 10, scale.importedRows}) {
            TRY_ASSIGN(const QList<ReportRow> measured, measureScenario(folder, scenario, size, rounds));
            rows += measured;
        }
    }
    return rows;
}

} // namespace daybook
