#pragma once

#include "models/import/match/importrows.h"

namespace daybook {

class EntryStore;

/// Checks whether the new rows of each series fit their tracker. See "Checks" in import.md.
class SeriesChecker
{
    Q_DECLARE_TR_FUNCTIONS(SeriesChecker)

public:
    /// The arguments must outlive the checker.
    SeriesChecker(const EntryStore &store, const TrackerList &trackers, const ImportRequest &request,
                  const ImportRows &rows, ImportReport &report);

    /// Adds notices and any question to the report.
    Result<void> check();
    /// Asks about the invalid value of the row \p index if the field \p key has a scale, because the valid
    /// values of the file may then have another meaning too.
    void askAboutScale(qsizetype index, const QString &key);

private:
    Result<void> checkOtherTrackers(const QList<qsizetype> &rows);
    Result<void> checkFarValues(const QList<qsizetype> &rows);
    void addPlausibilityNotices(const QList<qsizetype> &rows);
    void addNoticeForTimes(const QList<qsizetype> &rows);
    ImportAnswer otherTrackerAnswer(const SeriesDestination &destination) const;

    const EntryStore &m_store;
    const TrackerList &m_trackers;
    const ImportPlan &m_plan;
    const ImportRequest &m_request;
    const ImportRows &m_rows;
    ImportReport &m_report;
    int m_noticeCount = 0;
};

} // namespace daybook
