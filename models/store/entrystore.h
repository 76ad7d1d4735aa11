#pragma once

#include "models/entry/entry.h"
#include "models/entry/entrysource.h"
#include "models/store/daybookschema.h"
#include "sync/store/recordstore.h"

#include <QStringList>

#include <memory>

namespace daybook {

/// A RecordStore for daybookSchema() that adds typed access to entries, and their queries.
class EntryStore final : public RecordStore, public EntrySource
{
    Q_OBJECT

public:
    /// Opens the database like RecordStore::open(). \p schema must contain the collection `entries`.
    static Result<std::unique_ptr<EntryStore>> open(const QString &databasePath, AccountId account,
                                                    Clock &clock, Random &random,
                                                    const Schema &schema = daybookSchema());

    /// Adds an entry and returns its id. See RecordStore::create().
    Result<RecordId> addEntry(const EntryFields &fields);
    Result<Entry> entry(const RecordId &id) const; ///< includes entries whose deletion is pending

    Result<QList<RecordId>> entryIds(const EntryFilter &filter = {}, const EntryOrder &order = {},
                                     int limit = noLimit) const override;
    IdScan idScan(const EntryFilter &filter, const EntryOrder &order) const override;
    Result<QList<Entry>> entriesById(const QList<RecordId> &ids) const override;

    /// Returns up to \p limit categories that are in use, most recently used first.
    Result<QStringList> categories(int limit) const;
    /// Returns up to \p limit ids that start or end with the hexadecimal \p digits, in ascending order.
    /// Includes deleted entries that still have revisions. Scans all ids of the account.
    Result<QList<RecordId>> idsMatching(const QString &digits, int limit) const;

private:
    EntryStore(std::unique_ptr<StoreContext> context, QString databasePath);

    QString m_databasePath;
    QString m_lastUsedCategory; ///< the category of the entry that was added last, whatever its timestamp
};

} // namespace daybook
