#pragma once

#include "models/io/importoptions.h"

#include <DaybookSync/DatabaseHandle>
#include <DaybookSync/RecordDetails>

#include <QHash>

namespace daybook {

/// Keeps what one device knows about the earlier imports of an account, in files beside the database. Usable
/// in any thread. Functions that write fail with StoreReadOnly.
class ImportHistory
{
public:
    explicit ImportHistory(const DatabaseHandle &database);

    /// Notes that the file with \p fingerprint has added the entries that \p changes create.
    Result<void> record(const QByteArray &fingerprint, const QList<RecordChange> &changes) const;
    /// Returns the digestOf() each entry that the file with \p fingerprint was the last to add.
    Result<QHash<RecordId, QByteArray>> addedBy(const QByteArray &fingerprint) const;
    static QByteArray digestOf(const Fields &fields);

    /// Returns the options that version 1.0 has saved under ImportSource::version1Signature, except for the
    /// trackers.
    ImportOptions version1Options(const QByteArray &signature) const;

    Result<void> moveTo(const ImportHistory &target) const;
    Result<void> removeAll() const;

private:
    QString m_journalPath;
    QString m_optionsPath;
};

} // namespace daybook
