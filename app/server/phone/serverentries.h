#pragma once

#include "app/server/records/recorddraft.h"
#include "models/overview/entrysource.h"

namespace daybook::server {

/// The EntrySource for the server's database. Its rows have no notes, so no figure can reveal one.
///
/// EntryRows::key() is the change number. Use an instance only in the transaction of its context.
class ServerEntries final : public EntrySource
{
public:
    /// \p context must have DraftContext::series.
    explicit ServerEntries(const DraftContext &context) : m_context(context) {}

    Rows rows(const RecordId &trackerId, const DateRange &dates, Qt::SortOrder order,
              const QStringList &fields) const override;
    /// Fails with NotFound if an entry has changed since it was read.
    Rows rowsAt(const QList<qint64> &keys, const QStringList &fields) const override;
    Result<QList<Entry>> entries(const RecordId &trackerId, const DateRange &dates) const override;
    /// Reads only the entries of the tracker, because the server has no index of rules.
    Result<QList<Entry>> ruleEntries(const RecordId &trackerId, const RecordId &ruleId) const override;
    Result<QSet<QString>> rulePeriods(const RecordId &trackerId, const RecordId &ruleId) const override;
    /// Returns the entries that exist, such as one that a user has moved to another tracker.
    Result<QSet<RecordId>> unavailableIds(const QList<RecordId> &ids) const override;

private:
    const DraftContext &m_context;
    mutable QHash<RecordId, QList<Entry>> m_recurringEntries; ///< by tracker
};

} // namespace daybook::server
