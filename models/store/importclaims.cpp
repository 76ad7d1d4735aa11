#include "models/store/importclaims.h"

#include "models/store/daybookschema.h"
#include "models/tracker/tracker.h"

#include <DaybookSync/RecordStore>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

// A claim consists of records of profileCollection(), which only an import reads. All versions ignore a
// record whose `profile` is no JSON.
constexpr QLatin1StringView entriesSignature("claim"); ///< refers to lists of entries
/// A list never changes, so that claims can share it. Otherwise a growing file would sync all its ids again.
constexpr QLatin1StringView listSignature("claim-list");
constexpr QLatin1StringView pairsSignature("claim-pairs");
/// A withdrawn record is kept, because RecordStore::isCreatedHere() would not outlast a deletion and a redo.
constexpr QLatin1StringView withdrawnIds("-");

/// Keeps a record below coreRecordBytes. It is even, so that a pair stays in one record.
constexpr qsizetype maxIdsPerRecord = 500;

QString packIds(const QList<RecordId> &ids)
{
    QByteArray bytes;
    for (const RecordId &id : ids)
        bytes += id.uuid().toRfc4122();
    return QString::fromLatin1(bytes.toBase64());
}

QList<RecordId> unpackIds(const Record &claim)
{
    constexpr qsizetype uuidSize = 16;
    const QByteArray bytes = QByteArray::fromBase64(claim.fields.get<QString>(u"profile"_s).toLatin1());
    QList<RecordId> ids;
    for (qsizetype start = 0; start + uuidSize <= bytes.size(); start += uuidSize)
        ids += RecordId(QUuid::fromRfc4122(QByteArrayView(bytes).sliced(start, uuidSize)));
    return ids;
}

/// Returns the records that store \p ids for the entries of \p tracker.
QList<Fields> recordsOf(QLatin1StringView signature, const QString &tracker, const QList<RecordId> &ids)
{
    QList<Fields> records;
    for (qsizetype start = 0; start < ids.size(); start += maxIdsPerRecord) {
        records += Fields{{u"signature"_s, QString(signature)},
                          {u"trackers"_s, tracker},
                          {u"profile"_s, packIds(ids.mid(start, maxIdsPerRecord))}};
    }
    return records;
}

Fields withdrawn(Fields claim) { return claim.set(u"profile"_s, QString(withdrawnIds)); }

Query claimsWith(QLatin1StringView signature)
{
    return Query(profileCollection().name)
        .where(u"signature"_s, Query::Equal, QString(signature))
        .where(u"profile"_s, Query::NotEqual, QString(withdrawnIds));
}

QString fileKeyOf(const QByteArray &fingerprint) { return QString::fromLatin1(fingerprint.left(8).toHex()); }

Query claimsOfFile(const QByteArray &fingerprint, QLatin1StringView signature = entriesSignature)
{
    return claimsWith(signature).where(u"variant"_s, Query::Equal, fileKeyOf(fingerprint));
}

enum class Claimant { ThisDevice, OtherDevice };

Result<QList<Record>> readClaims(const RecordStore &store, const Query &query, Claimant claimant)
{
    TRY_ASSIGN(const QList<Record> all, store.records(query));
    QList<Record> claims;
    for (const Record &claim : all) {
        TRY_ASSIGN(const bool isCreatedHere, store.isCreatedHere(claim.id));
        const bool isOwn = isCreatedHere || claim.sync.state != SyncState::Synced;
        if (isOwn == (claimant == Claimant::ThisDevice))
            claims += claim;
    }
    return claims;
}

struct ClaimedList
{
    QList<RecordId> entries;
    QSet<QString> fileKeys;
};

Result<QList<ClaimedList>> readLists(const RecordReader &reader, const QList<Record> &claims)
{
    QHash<RecordId, QSet<QString>> filesByList;
    for (const Record &claim : claims) {
        for (const QList<RecordId> listIds = unpackIds(claim); const RecordId &id : listIds)
            filesByList[id] += claim.fields.get<QString>(u"variant"_s);
    }
    TRY_ASSIGN(const auto records, reader.recordsById(profileCollection().name, filesByList.keys()));
    QList<ClaimedList> lists;
    for (const Record &list : records)
        lists.append({unpackIds(list), filesByList.value(list.id)});
    return lists;
}

} // namespace

void ImportClaim::add(const RecordId &id, const Fields &entry)
{
    Contents &contents = m_contentsByTracker[entry.get<QString>(u"tracker"_s)];
    contents.entries += id;
    if (entry.contains(u"importedRow"_s))
        contents.pairs << id << EntryFields::from(entry).importedRow;
}

void ImportClaim::addWritten(const QList<RecordChange> &changes)
{
    for (const RecordChange &change : changes) {
        if (change.after && change.collection == entryCollection().name)
            add(change.id, *change.after);
    }
}

Result<void> ImportClaim::addStored(const RecordReader &reader, QSet<RecordId> ids)
{
    if (ids.isEmpty())
        return {};
    QSet<RecordId> contained = ids;
    for (const Contents &written : std::as_const(m_contentsByTracker)) {
        for (const RecordId &id : written.entries) {
            contained += id;
            ids.remove(id);
        }
    }
    TRY_ASSIGN(const QList<Record> lists, reader.records(claimsWith(listSignature)));
    for (const Record &list : lists) {
        const QList<RecordId> listed = unpackIds(list);
        if (!std::ranges::all_of(listed, [&contained](const RecordId &id) { return contained.contains(id); }))
            continue;
        const qsizetype missingCount = ids.size();
        for (const RecordId &id : listed)
            ids.remove(id);
        if (ids.size() < missingCount)
            m_contentsByTracker[list.fields.get<QString>(u"trackers"_s)].lists += list.id;
    }
    QList<RecordId> unlisted = ids.values();
    std::sort(unlisted.begin(), unlisted.end()); // Adjacent ids share database pages.
    for (qsizetype start = 0; start < unlisted.size(); start += maxIdsPerRecord) {
        TRY_ASSIGN(const auto records,
                   reader.recordsById(entryCollection().name, unlisted.mid(start, maxIdsPerRecord)));
        for (const Record &record : records)
            add(record.id, record.fields);
    }
    return {};
}

Result<QList<RecordChange>> ImportClaim::save(RecordStore &store) const
{
    const QString &collection = profileCollection().name;
    QList<Fields> claims;
    for (const auto &[tracker, contents] : m_contentsByTracker.asKeyValueRange()) {
        QList<RecordId> listIds = contents.lists;
        for (const QList<Fields> lists = recordsOf(listSignature, tracker, contents.entries);
             const Fields &list : lists) {
            TRY_ASSIGN(listIds.emplaceBack(), store.create(collection, list));
        }
        claims += recordsOf(pairsSignature, tracker, contents.pairs);
        claims += recordsOf(entriesSignature, tracker, listIds);
    }
    QList<RecordChange> changes;
    for (Fields &claim : claims) {
        claim.set(u"variant"_s, fileKeyOf(m_fingerprint));
        TRY_ASSIGN(const RecordId id, store.create(collection, claim));
        changes.append({id, withdrawn(claim), claim, collection});
    }
    return changes;
}

Result<bool> isFileClaimedHere(const RecordStore &store, const QByteArray &fingerprint)
{
    TRY_ASSIGN(const auto claims, readClaims(store, claimsOfFile(fingerprint), Claimant::ThisDevice));
    return !claims.isEmpty();
}

Result<bool> isFileClaimed(const RecordReader &reader, const QByteArray &fingerprint)
{
    TRY_ASSIGN(const QList<Record> claims, reader.records(claimsOfFile(fingerprint).limit(1)));
    return !claims.isEmpty();
}

Result<void> withdrawClaim(RecordStore &store, const QByteArray &fingerprint,
                           const QList<RecordId> &trackerIds)
{
    QList<RecordChange> changes;
    for (const QLatin1StringView signature : {entriesSignature, pairsSignature}) {
        TRY_ASSIGN(const auto claims,
                   readClaims(store, claimsOfFile(fingerprint, signature), Claimant::ThisDevice));
        for (const Record &claim : claims) {
            const auto trackerId = RecordId::fromString(claim.fields.get<QString>(u"trackers"_s));
            if (trackerIds.isEmpty() || trackerIds.contains(trackerId.value_or(defaultTracker().id)))
                changes.append({claim.id, claim.fields, withdrawn(claim.fields), claim.collection.name});
        }
    }
    return store.applyInBatches(MutationKind::Edit, changes);
}

Result<QList<RecordId>> entriesClaimedElsewhere(const RecordStore &store)
{
    TRY_ASSIGN(const auto claims, readClaims(store, claimsWith(entriesSignature), Claimant::OtherDevice));
    TRY_ASSIGN(const auto lists, readLists(store, claims));
    QList<RecordId> ids;
    for (const ClaimedList &list : lists)
        ids += list.entries;
    return ids;
}

Result<QHash<RecordId, QSet<QString>>> claimingFiles(const RecordReader &reader, const QSet<RecordId> &ids)
{
    TRY_ASSIGN(const QList<Record> claims, reader.records(claimsWith(entriesSignature)));
    TRY_ASSIGN(const auto lists, readLists(reader, claims));
    QHash<RecordId, QSet<QString>> files;
    for (const ClaimedList &list : lists) {
        for (const RecordId &id : list.entries) {
            if (ids.contains(id))
                files[id] += list.fileKeys;
        }
    }
    return files;
}

Result<QSet<RecordId>> rowsOfDeletedPairs(const RecordReader &reader)
{
    TRY_ASSIGN(const QList<Record> claims, reader.records(claimsWith(pairsSignature)));
    QMultiHash<RecordId, RecordId> rowsByEntry;
    for (const Record &claim : claims) {
        const QList<RecordId> pairs = unpackIds(claim);
        for (qsizetype i = 0; i + 1 < pairs.size(); i += 2)
            rowsByEntry.insert(pairs[i], pairs[i + 1]);
    }
    TRY_ASSIGN(const auto records, reader.recordsById(entryCollection().name, rowsByEntry.uniqueKeys()));
    for (const Record &record : records) {
        if (!record.deleted)
            rowsByEntry.remove(record.id);
    }
    return QSet<RecordId>(rowsByEntry.cbegin(), rowsByEntry.cend());
}

Query withoutClaims(const Query &query)
{
    return query.where(u"signature"_s, Query::NotEqual, QString(entriesSignature))
        .where(u"signature"_s, Query::NotEqual, QString(listSignature))
        .where(u"signature"_s, Query::NotEqual, QString(pairsSignature));
}

} // namespace daybook
