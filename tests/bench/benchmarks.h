#pragma once

#include "sync/core/result.h"
#include "tests/bench/report.h"

#include <QDir>

namespace daybook {

/// The data set sizes. The goals apply to the default sizes; `--quick` selects smaller sizes.
struct Scale
{
    int saves = 2'000;
    QList<qint64> entries = {10'000, 100'000, 1'000'000};
    int startupRuns = 21;
    QList<qint64> operations = {100'000, 1'000'000};
    int leases = 500;
    qint64 drainedOperations = 10'000;
    int pulledEntries = 100'000;
    qint64 importedRows = 100'000;
    qint64 pushedOperations = 5'000;
    int requests = 10'000;
    qint64 pendingOperations = 1'000;
    qint64 inspectedOperations = 100'000;
    int pollingDevices = 5'000;
    QList<qint64> commandSizes = {5'000, 100'000, 1'000'000};
    int commandRounds = 3;
    QString baselineFolder = {}; ///< contains the programs that P13 compares with; may be empty

    static Scale quick()
    {
        return {300,    {1'000, 10'000, 100'000},
                9,      {1'000, 10'000},
                100,    1'000,
                10'000, 10'000,
                1'000,  2'000,
                1'000,  10'000,
                500,    {5'000, 20'000}};
    }
};

// Each benchmark creates its own databases in the given folder and returns its rows of the report.
Result<QList<ReportRow>> measureSaves(const QDir &folder, const Scale &scale);           ///< P1
Result<QList<ReportRow>> measurePush(const QDir &folder, const Scale &scale);            ///< P2
Result<QList<ReportRow>> measureStartup(const QDir &folder, const Scale &scale);         ///< P3
Result<QList<ReportRow>> measureLeases(const QDir &folder, const Scale &scale);          ///< P4
Result<QList<ReportRow>> measureResponsiveness(const QDir &folder, const Scale &scale);  ///< P5
Result<QList<ReportRow>> measureServer(const QDir &folder, const Scale &scale);          ///< P6
Result<QList<ReportRow>> measureServerScaling(const QDir &folder, const Scale &scale);   ///< P7
Result<QList<ReportRow>> measureDiskUsage(const QDir &folder, const Scale &scale);       ///< P8
Result<QList<ReportRow>> measureIdle(const QDir &folder, const Scale &scale);            ///< P9
Result<QList<ReportRow>> measurePull(const QDir &folder, const Scale &scale);            ///< P10
Result<QList<ReportRow>> measureImport(const QDir &folder, const Scale &scale);          ///< P11
Result<QList<ReportRow>> measureSearch(const QDir &folder, const Scale &scale);          ///< P12
Result<QList<ReportRow>> measureStatistics(const QDir &folder, const Scale &scale);      ///< P12
Result<QList<ReportRow>> measureCommands(const QDir &folder, const Scale &scale);        ///< P13
Result<QList<ReportRow>> measureUpgrade(const QDir &folder, const Scale &scale);         ///< P14
Result<QList<ReportRow>> measureRelatedRecords(const QDir &folder, const Scale &scale);  ///< P15
Result<QList<ReportRow>> measureLongEntries(const QDir &folder, const Scale &scale);     ///< P16
Result<QList<ReportRow>> measureSubjects(const QDir &folder, const Scale &scale);        ///< P17
Result<QList<ReportRow>> measurePhoneFigures(const QDir &folder, const Scale &scale);    ///< P18
Result<QList<ReportRow>> measureClientLatencies(const QDir &folder, const Scale &scale); ///< L1
Result<QList<ReportRow>> measureServerLatencies(const QDir &folder, const Scale &scale); ///< L2
Result<QList<ReportRow>> measureSlowLink(const QDir &folder, const Scale &scale);        ///< L3
Result<QList<ReportRow>> measureLongPolls(const QDir &folder, const Scale &scale);       ///< L4
Result<QList<ReportRow>> measureCitus(const QDir &folder, const Scale &scale);           ///< L5

} // namespace daybook
