#include "app/server/upgrade/oldrecords.h"

#include "app/server/auth/authenticator.h"
#include "app/server/records/recordrepository.h"
#include "app/server/storage/storedids.h"
#include "app/server/trackers/entrydraft.h"
#include "app/server/trackers/readingrequest.h"
#include "models/conversion/version2converter.h"
#include "models/tracker/trackerlist.h"
#include "models/tracker/trackerrecord.h"
#include "models/tracker/trackersettings.h"
#include "sync/internal/logging.h"
#include "sync/internal/textsearch.h"

#include <DaybookSync/FieldsJson>

#include <QJsonDocument>

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

/// Converts the records of one account.
///
/// A record that keeps its id and has one source also keeps its version and its change number, so that the
/// unsent changes and the checkpoints of the devices stay valid. Each other record counts as a new change.
class AccountConversion
{
public:
    AccountConversion(Transaction &transaction, qint64 actorId, QString accountId, qint64 lastChange)
        : m_transaction(transaction),
          m_actorId(actorId),
          m_accountId(std::move(accountId)),
          m_lastChange(lastChange)
    {
    }

    void run()
    {
        QList<CarriedRecord> definitions;
        forEachOldRecord(true, [&](const StoredRecord &old) {
            m_definitions.insert(old.resource.id, old);
            if (!old.deleted)
                definitions += toCarried(old);
        });
        Version2Converter converter(definitions);
        forEachOldRecord(false, [&](const StoredRecord &old) { convert(converter, old); });
        writeDefinitions(converter);
        flush();
        m_transaction.execute("UPDATE account_state SET last_change = ? WHERE actor_id = ?",
                              {m_lastChange, m_actorId});
    }

private:
    static CarriedRecord toCarried(const StoredRecord &old)
    {
        return {.collection = old.collection.name,
                .id = old.resource.id,
                .local = old.deleted ? std::nullopt : std::optional(old.resource.fields),
                .version = old.resource.version};
    }

    /// Reads batches, because libpq keeps a whole result in memory.
    void forEachOldRecord(bool isDefinition, const std::function<void(const StoredRecord &)> &visit)
    {
        for (qint64 changeNumber = 0;;) {
            QList<StoredRecord> batch;
            for (Rows rows = m_transaction.execute(
                     "SELECT collection, record_id, version, fields, created_at, updated_at, deleted,"
                     " last_operation_id, change_number FROM old_records WHERE actor_id = ? AND "
                     "change_number > ?"
                     " AND CAST(collection IN ('trackers', 'tracker_settings') AS INTEGER) = ?"
                     " ORDER BY change_number LIMIT 1000",
                     {m_actorId, changeNumber, isDefinition});
                 rows.next();) {
                const Collection collection{rows.text(0)};
                const Collection &layout =
                    collection.name == "entries"_L1 ? Version2Converter::layout() : collection;
                batch.append(
                    {collection,
                     {rows.required(unpackRecordId(rows.bytes(1))), rows.integer(2),
                      rows.required(decodeFields(layout, rows.bytes(3))),
                      fromEpochMilliseconds(rows.integer(4)), fromEpochMilliseconds(rows.integer(5))},
                     rows.flag(6),
                     unpackKey(rows.bytes(7)),
                     rows.integer(8)});
            }
            if (batch.isEmpty())
                return;
            changeNumber = batch.constLast().changeNumber;
            std::ranges::for_each(batch, visit);
            flush();
        }
    }

    void convert(Version2Converter &converter, StoredRecord record)
    {
        m_latestUpdate = std::max(m_latestUpdate, record.resource.updatedAt);
        const auto converted = converter.convert(toCarried(record));
        if (!converted) {
            qCWarning(lcServer).noquote()
                << "Cannot upgrade the database, because" << converted.error().detail;
            return m_transaction.failOnInvalidData();
        }
        record.resource.fields = converted->local.value_or(Fields());
        if (record.collection.name == bindingCollection().name) {
            const auto key = record.resource.fields.get<QString>(u"tracker"_s);
            m_boundKeys.insert(record.resource.id, key);
            record.resource.fields.set(u"tracker"_s, Version2Tracker::idOf(key).toString());
        }
        if (converted->id == record.resource.id)
            return write(record);
        // A device with version 1.0 has no rules, so it keeps the old id until it receives this deletion.
        writeChange(tombstoneOf(record), 1);
        record.resource.id = converted->id;
        record.resource.version = 0;
        writeChange(record, converted->version);
    }

    void writeDefinitions(const Version2Converter &converter)
    {
        QList<Record> trackers;
        for (const QList<CarriedRecord> records = converter.definitions();
             const CarriedRecord &converted : records) {
            const Fields fields = converted.local.value_or(Fields());
            if (converted.collection == trackerCollection().name)
                trackers.append({trackerCollection(), converted.id, fields});
            if (converted.collection != recurrenceCollection().name) {
                // A device assumes the version 1 for a category without a record.
                addDefinition(converted.collection, converted.id, fields,
                              std::max<qint64>(converted.version, 1) + 1);
                continue;
            }
            StoredRecord rule = m_definitions.take(converted.id);
            rule.collection = recurrenceCollection();
            rule.resource.fields = fields;
            rule.deleted = !converted.local;
            // A device may not know each deleted entry that has become a skipped day.
            if (fields.contains(u"skipped"_s))
                writeChange(rule, 1);
            else
                write(rule);
        }
        pinSensorUnits(converter, TrackerList(trackers));
        // The change numbers must stay complete. No client reads this collection.
        for (const StoredRecord &old : std::as_const(m_definitions)) {
            StoredRecord tombstone = tombstoneOf(old);
            tombstone.collection = {u"replaced_definitions"_s};
            write(tombstone);
        }
    }

    /// The bare numbers of a sensor were in the stored unit of their field, and must keep that meaning.
    void pinSensorUnits(const Version2Converter &converter, const TrackerList &trackers)
    {
        QSet<QString> senders;
        for (Rows rows = m_transaction.execute(
                 "SELECT name FROM sessions WHERE actor_id = ? AND scope = 'add'", {m_actorId});
             rows.next();)
            senders += rows.text(0);
        for (const auto &[bindingId, key] : m_boundKeys.asKeyValueRange()) {
            const Version2Tracker old = converter.tracker(key);
            for (const QString &sender : std::as_const(senders)) {
                // The binding has only a hash of the sender and of the name that it uses.
                for (const QSet<QString> names = old.foldedNames(); const QString &name : names) {
                    const QString sensorId = sender + u'\n' + name;
                    if (QUuid::createUuidV5(QUuid(m_accountId), sensorId) == bindingId.uuid())
                        pinUnits(trackers, old, sender, sensorId);
                }
            }
        }
    }

    void pinUnits(const TrackerList &trackers, const Version2Tracker &old, const QString &sender,
                  const QString &sensorId)
    {
        for (const TrackerField &source : old.tracker().fields) {
            auto [tracker, field] = fieldAfterMerges(trackers, {old.tracker(), source});
            tracker.field(field.key)->sensors.insert(sensorId, {sender, old.storedUnit(source.key)});
            const RecordId id = sensorSettingId(tracker.id, field.key, sensorId);
            addDefinition(trackerSettingCollection().name, id, encodeSettings(tracker).value(id), 1);
        }
    }

    static StoredRecord tombstoneOf(StoredRecord record)
    {
        record.deleted = true;
        record.resource.fields = {};
        return record;
    }

    void addDefinition(const QString &collection, const RecordId &id, const Fields &fields, qint64 version)
    {
        writeChange({.collection = {collection},
                     .resource = {id, 0, fields, m_latestUpdate, m_latestUpdate},
                     .lastOperationId = "#upgrade"},
                    version);
    }

    /// Raises the version of \p record and the last change number by \p count, because their sums must match.
    void writeChange(StoredRecord record, qint64 count)
    {
        record.resource.version += count;
        m_lastChange += count;
        record.changeNumber = m_lastChange;
        write(record);
    }

    void write(StoredRecord record)
    {
        if (record.collection.name == entryCollection().name)
            record.collection = entryCollection();
        appendRecordRow(m_rows, m_actorId, record, record.changeNumber, encodeFields(record.resource.fields));
    }

    void flush() { writeRecordRows(m_transaction, std::exchange(m_rows, {})); }

    Transaction &m_transaction;
    const qint64 m_actorId;
    const QString m_accountId;
    qint64 m_lastChange;
    Instant m_latestUpdate;
    QMap<RecordId, StoredRecord> m_definitions; ///< the old trackers, settings and rules
    QMap<RecordId, QString> m_boundKeys;        ///< the old tracker keys, by the ids of their bindings
    std::vector<SqlValue> m_rows;
};

/// Replaces the tracker keys in the grants that \p select returns.
void convertGrants(Transaction &transaction, const char *select, const char *update)
{
    QList<std::pair<QString, QStringList>> rows;
    for (Rows stored = transaction.execute(select); stored.next();)
        rows.emplaceBack(stored.text(0), QJsonDocument::fromJson(stored.bytes(1)).toVariant().toStringList());
    for (auto &[publicId, grants] : rows) {
        for (QString &grant : grants) {
            if (grant.startsWith(trackerGrantPrefix))
                grant = trackerGrantPrefix +
                        Version2Tracker::idOf(grant.sliced(trackerGrantPrefix.size())).toString();
        }
        const QByteArray json = QJsonDocument::fromVariant(grants).toJson(QJsonDocument::Compact);
        transaction.execute(update, {SqlValue::fromUtf8(json), publicId});
    }
}

} // namespace

void convertOldRecords(Transaction &transaction)
{
    std::vector<AccountConversion> accounts;
    for (Rows rows = transaction.execute("SELECT actor_id, account_id, coalesce(last_change, 0) FROM accounts"
                                         " LEFT JOIN account_state USING (actor_id)");
         rows.next();)
        accounts.emplace_back(transaction, rows.integer(0), rows.text(1), rows.integer(2));
    for (AccountConversion &account : accounts)
        account.run();

    convertGrants(transaction, "SELECT public_id, grants FROM sessions WHERE scope = 'phone'",
                  "UPDATE sessions SET grants = ? WHERE public_id = ?");
    convertGrants(transaction, "SELECT public_id, grants FROM pairings",
                  "UPDATE pairings SET grants = ? WHERE public_id = ?");
    transaction.execute("UPDATE sessions SET grants = ? WHERE scope = 'device'",
                        {uR"(["%1"])"_s.arg(oldSessionMark)});
    // The key of a sensor has a # after the hash of its name. A retry gets a response that is built again.
    transaction.execute("INSERT INTO idempotency_records SELECT actor_id, operation_id, operation_type, "
                        "fingerprint, record_id,"
                        " record_version, o.created_at, response_expires_at, tombstone_expires_at, "
                        "response_status, NULL, NULL"
                        " FROM old_idempotency_records o JOIN records USING (actor_id, record_id) WHERE "
                        "collection = 'entries'"
                        " AND length(operation_id) <> 16 AND substr(operation_id, 9, 1) = ?",
                        {"#"_ba});
    transaction.execute("INSERT INTO collections SELECT DISTINCT actor_id, collection FROM records"
                        " WHERE deleted = 0 ON CONFLICT DO NOTHING");
    transaction.execute("UPDATE account_state SET stored_bytes = (SELECT coalesce(sum(? + "
                        "octet_length(fields)), 0) FROM records r"
                        " WHERE r.actor_id = account_state.actor_id AND deleted = 0) + (SELECT ? * count(*)"
                        " FROM idempotency_records o WHERE o.actor_id = account_state.actor_id)",
                        {recordOverheadBytes, operationOverheadBytes});
}

} // namespace daybook::server
