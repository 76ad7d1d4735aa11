#include "models/store/entrystore.h"

#include "models/store/entryquery.h"
#include "sync/sql/statement.h"
#include "sync/store/database.h"
#include "sync/store/storecontext.h"

namespace daybook {

Result<std::unique_ptr<EntryStore>> EntryStore::open(const QString &databasePath, AccountId account,
                                                     Clock &clock, Random &random, const Schema &schema)
{
    TRY_ASSIGN(auto context, StoreContext::open(databasePath, schema, account, clock, random));
    return std::unique_ptr<EntryStore>(new EntryStore(std::move(context), databasePath));
}

EntryStore::EntryStore(std::unique_ptr<StoreContext> context, QString databasePath)
    : RecordStore(std::move(context)),
      m_databasePath(std::move(databasePath))
{
}

Result<RecordId> EntryStore::addEntry(const EntryFields &fields)
{
    // Set the category first, because create() emits a signal whose receivers call categories().
    const QString previous = std::exchange(m_lastUsedCategory, fields.category);
    auto id = create(entryCollection().name, fields);
    if (!id)
        m_lastUsedCategory = previous;
    return id;
}

Result<Entry> EntryStore::entry(const RecordId &id) const
{
    TRY_ASSIGN(const auto stored, record(id));
    return Entry::from(stored);
}

Result<QList<RecordId>> EntryStore::entryIds(const EntryFilter &filter, const EntryOrder &order,
                                             int limit) const
{
    return EntryQuery(*context().connection, account().id).entryIds(filter, order, limit);
}

EntrySource::IdScan EntryStore::idScan(const EntryFilter &filter, const EntryOrder &order) const
{
    return [path = m_databasePath, accountId = account().id, filter,
            order](const std::function<bool()> &isCanceled) -> Result<QList<RecordId>> {
        TRY_ASSIGN(const auto connection, openDatabase(path, daybookSchema()));
        return EntryQuery(*connection, accountId).entryIds(filter, order, noLimit, isCanceled);
    };
}

Result<QList<Entry>> EntryStore::entriesById(const QList<RecordId> &ids) const
{
    return EntryQuery(*context().connection, account().id).entriesById(ids);
}

Result<QStringList> EntryStore::categories(int limit) const
{
    auto categories =
        EntryQuery(*context().connection, account().id).categories(limit, context().clock.now());
    if (const auto index = categories ? categories->indexOf(m_lastUsedCategory) : -1; index > 0)
        categories->move(index, 0);
    return categories;
}

Result<QList<RecordId>> EntryStore::idsMatching(const QString &digits, int limit) const
{
    return selectAll(
        *context().connection,
        QStringLiteral(
            "SELECT DISTINCT local_id FROM (SELECT local_id FROM entries WHERE account_id = @account "
            "UNION ALL SELECT local_id FROM record_history WHERE account_id = @account AND collection = "
            "'entries') "
            "WHERE @digits IN (substr(hex(local_id), 1, length(@digits)), substr(hex(local_id), "
            "-length(@digits))) "
            "ORDER BY local_id LIMIT @limit"),
        [](const Statement &row) -> Result<RecordId> { return row.id<RecordId>(0); }, account().id,
        digits.toUpper(), limit);
}

} // namespace daybook
