#pragma once

#include <DaybookSync/Collection>
#include <DaybookSync/Ids>

#include <algorithm>
#include <optional>

namespace daybook {

/// A record whose synced local state differs from its state on the server.
struct RecordDifference
{
    enum class Kind {
        MissingOnServer,  ///< the server has neither the record nor a tombstone
        DifferentContent, ///< the server has other fields or a tombstone, and no pull will deliver them
        MissingLocally,   ///< only the server has the record, and no pull will deliver it
        NotDownloaded,    ///< added, changed or deleted on the server; the next pull applies the change
    };

    Kind kind = Kind::MissingOnServer;
    Collection collection;
    RecordId id;
    std::optional<Fields> local;  ///< empty if the record does not exist locally
    std::optional<Fields> remote; ///< empty if the record is missing or deleted on the server
};

/// The result of compareWithServer().
struct DAYBOOKSYNC_EXPORT ServerComparison
{
    QList<RecordDifference> differences; ///< ordered by kind, then by id
    qint64 comparedCount = 0;            ///< synced local records
    qint64 unsyncedCount = 0;            ///< records with unfinished operations, which are not compared

    qint64 count(RecordDifference::Kind kind) const
    {
        return std::ranges::count(differences, kind, &RecordDifference::kind);
    }
    /// Returns the number of differences other than NotDownloaded. See RecordStore::requestRepair().
    qint64 mismatchCount() const { return differences.size() - count(RecordDifference::Kind::NotDownloaded); }
    /// Returns the number of records whose local state may exist nowhere else: unsynced records, and the
    /// differences MissingOnServer and DifferentContent.
    qint64 unconfirmedCount() const
    {
        using enum RecordDifference::Kind;
        return unsyncedCount + count(MissingOnServer) + count(DifferentContent);
    }
};

} // namespace daybook
