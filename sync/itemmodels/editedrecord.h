#pragma once

#include "sync/record/record.h"

#include <QSet>

namespace daybook {

/// Tracks the values of one record that RecordModel has given to editors.
///
/// A model cannot know when an editor closes, so a field counts as open until the editors have been notified.
class EditedRecord
{
public:
    explicit EditedRecord(Record record = {}) : m_latest(std::move(record)) {}

    const Record &latest() const { return m_latest; }
    bool isOpen(const QString &field) const { return m_openFields.contains(field); }
    /// Returns true if an editor of \p field may show a value that has been replaced since.
    bool isOutdated(const QString &field) const { return m_outdatedValues.contains(field); }

    /// Records that an editor shows the latest value of \p field.
    void open(const QString &field);
    /// Records that the editors of \p field will be notified.
    void close(const QString &field);
    /// Replaces the latest state with \p record, and returns the open fields that have changed. These fields
    /// are outdated afterwards.
    QStringList update(const Record &record);
    /// Returns the record as the editors have read it.
    Record mergeBase() const;

private:
    Record m_latest;
    QSet<QString> m_openFields;
    QMap<QString, FieldValue> m_outdatedValues;
    std::optional<ServerState> m_outdatedServer; ///< from before the first of m_outdatedValues was replaced
};

} // namespace daybook
