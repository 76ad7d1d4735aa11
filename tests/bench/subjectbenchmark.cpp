#include "tests/bench/benchmarks.h"
#include "tests/bench/programrun.h"
#include "tests/support/files.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// A command of `daybook-cli`. Without a name, it only prepares the following steps.
struct SubjectStep
{
    const char *name;
    const char *arguments; ///< `@` is replaced by the folder of the run
};

constexpr SubjectStep subjectSteps[] = {
    {nullptr, "tracker add Money --template money"},
    {"import of a statement",
     "import @/bank.csv --tracker Money --accept --set signs=reverse --row 1=transfer --label 2=Snacks"},
    {"the same import again", "import @/bank.csv --tracker Money"},
    {"spending by label and month", "stats Money"},
    {"renaming a label", "tracker rename-label Money Snacks Food"},
    {nullptr, "tracker add Power --kind meter --field Reading:kWh"},
    {nullptr, "import @/meter.csv --tracker Power --accept"},
    {nullptr, "tracker price Power 0.32 --standing-charge 12 --currency EUR"},
    {nullptr, "tracker advance Power 95 --year-start 2020-03-01"},
    {"a meter's advance and forecast", "stats Power"},
    {"readings with their consumption", "list Power"},
    {"import of a column for every 125 entries", "import @/wide.csv --accept"},
};

/// Returns a statement of the last five years. Every 13th row is a cash withdrawal.
QByteArray bankCsv(qint64 rowCount)
{
    const QByteArrayList payees = QByteArray("ATM,KIOSK,BAKERY,GROCER,GARAGE,CINEMA,CHEMIST,BUTCHER,FLORIST,"
                                             "TAILOR,LIBRARY,DENTIST,BARBER")
                                      .split(',');
    constexpr qint64 dayCount = 5LL * 365;
    QByteArray csv = "Date,Text,Amount\n";
    for (qint64 row = 0; row < rowCount; ++row) {
        const QDate day = QDate::currentDate().addDays(row * dayCount / rowCount - dayCount);
        csv += day.toString(Qt::ISODate).toLatin1() + ',' + payees[row % payees.size()] + ",-" +
               QByteArray::number(double(100 + row * 37 % 9000) / 100, 'f', 2) + '\n';
    }
    return csv;
}

/// Returns the readings of the last five years.
QByteArray meterCsv(qint64 rowCount)
{
    constexpr qint64 secondCount = 5LL * 365 * 24 * 3600;
    const QDateTime end = QDate::currentDate().startOfDay().toUTC();
    QByteArray csv = "Time,Reading (kWh)\n";
    for (qint64 row = 0; row < rowCount; ++row)
        csv += end.addSecs(row * secondCount / rowCount - secondCount).toString(Qt::ISODate).toLatin1() +
               ',' + QByteArray::number(1000 + 15'000.0 * double(row) / double(rowCount), 'f', 1) + '\n';
    return csv;
}

/// Returns four weeks of a table with \p columnCount columns of numbers.
QByteArray wideCsv(qint64 columnCount)
{
    QByteArray csv = "Date";
    for (qint64 column = 0; column < columnCount; ++column)
        csv += ",Level " + QByteArray::number(column);
    for (int day = 1; day <= 28; ++day) {
        csv += '\n' + QDate(2026, 2, day).toString(Qt::ISODate).toLatin1();
        for (qint64 column = 0; column < columnCount; ++column)
            csv += ',' + QByteArray::number(1 + (day * (column + 37) + column) % 7 + day % 2 * 10);
    }
    return csv;
}

using SubjectMeasurements = QMap<QString, RunMeasurements>; ///< by the name of the step

Result<void> runSubjectSteps(const QDir &parent, qint64 size, SubjectMeasurements &results)
{
    const QTemporaryDir folder(parent.absoluteFilePath(u"subjects-XXXXXX"_s));
    if (!folder.isValid() || !overwriteFile(folder.filePath(u"bank.csv"_s), bankCsv(size)) ||
        !overwriteFile(folder.filePath(u"meter.csv"_s), meterCsv(size)) ||
        !overwriteFile(folder.filePath(u"wide.csv"_s), wideCsv(std::clamp<qint64>(size / 125, 1, 999))))
        return Error{ErrorKind::Internal, u"cannot write to %1"_s.arg(parent.path())};
    const QString data = folder.filePath(u"data"_s);
    const auto run = [&](const QString &arguments, RunMeasurements &runs) {
        return runOnce(QStringList{programPath("daybook-cli"), u"--data"_s, data} +
                           arguments.split(u' ').replaceInStrings(u"@"_s, folder.path()),
                       runs);
    };
    RunMeasurements setup;
    for (const auto &[name, arguments] : subjectSteps)
        TRY(run(QLatin1StringView(arguments), name != nullptr ? results[QLatin1StringView(name)] : setup));
    for (const QString &name : {u"Money"_s, u"Power"_s}) {
        TRY_ASSIGN(const QByteArray json, run(u"--json tracker edit %1 --group Home"_s.arg(name), setup));
        const QString id = QJsonDocument::fromJson(json).object()[u"id"].toString();
        TRY(runOnce({programPath("daybook-bench-window"), id, data}, results[u"first paint of "_s + name]));
    }
    return {};
}

} // namespace

// The baseline is a tenth of the entries, so that a ratio above 10 shows a slow corner.
Result<QList<ReportRow>> measureSubjects(const QDir &folder, const Scale &scale)
{
    qputenv("QT_QPA_PLATFORM", "offscreen");
    const qint64 size = scale.importedRows / 2;
    SubjectMeasurements large;
    SubjectMeasurements small;
    for (int round = 0; round < scale.commandRounds; ++round) {
        TRY(runSubjectSteps(folder, size, large));
        TRY(runSubjectSteps(folder, size / 10, small));
    }
    QList<ReportRow> rows;
    for (const auto &[name, runs] : std::as_const(large).asKeyValueRange())
        rows += comparisonRow("P17", u"%L1 entries vs. %L2: %3"_s.arg(size).arg(size / 10).arg(name), "ms",
                              runs.milliseconds, small[name].milliseconds.median(), std::nullopt);
    return rows;
}

} // namespace daybook
