#include "app/cli/recordformat.h"

#include "app/cli/formatting.h"
#include "app/cli/trackerformat.h"
#include "models/entry/fieldtext.h"
#include "models/store/daybookschema.h"
#include "models/tracker/trackerrecord.h"
#include "sync/internal/text.h"

#include <DaybookSync/FieldsJson>

#include <QJsonDocument>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// The text output lists at most this many invalid records.
constexpr qsizetype maxListedInvalidRecords = 10;
constexpr qsizetype maxListedDifferences = 50;

/// Returns the described fields. An absent field is omitted, and the field `tracker` is named `trackerId`.
QJsonObject toJson(const Collection &collection, const Fields &fields)
{
    QJsonObject object;
    for (const Field &field : collection.fields) {
        const FieldValue value = fields.value(field.name);
        // A decimal has at most 15 significant digits, so a double preserves it.
        if (const auto *number = std::get_if<Decimal>(&value))
            object[field.name] = static_cast<double>(number->thousandths()) / 1000.0;
        else if (const auto *flag = std::get_if<bool>(&value))
            object[field.name] = *flag;
        else if (const auto *nested = std::get_if<JsonText>(&value))
            object[field.name] = QJsonDocument::fromJson('[' + nested->json + ']')[0];
        else if (fields.contains(field.name))
            object[field.name == u"tracker" ? u"trackerId"_s : field.name] = formatFieldValue(value);
    }
    return object;
}

QJsonValue toJsonOrNull(const Collection &collection, const std::optional<Fields> &fields)
{
    return fields ? toJson(collection, *fields) : QJsonValue();
}

/// Returns the time, and the visible values in the form that `add` accepts.
QString formatTimeAndValues(const Tracker &tracker, const EntryFields &entry)
{
    QStringList numbers;
    for (const TrackerField &field : tracker.visibleFields())
        numbers += formatValueArgument(field, entry.value(field.key));
    while (!numbers.isEmpty() && numbers.last().isEmpty())
        numbers.removeLast();
    return u"%1  %2"_s.arg(entry.recordedAt.toString(), -29).arg(numbers.join(u'/'), 12);
}

/// Returns the tracker's name and the note, followed by `name=value` for additional fields and for values
/// without a visible field. Each part is preceded by two spaces, and empty parts are omitted.
QString formatDescription(const Tracker &tracker, const Fields &fields)
{
    const EntryFields entry = EntryFields::from(fields);
    QStringList parts = {tracker.title(), entry.note};
    for (const Field &field : additionalEntryFields()) {
        if (fields.contains(field.name))
            parts += field.name + u'=' + formatFieldValue(fields.value(field.name));
    }
    for (const TrackerField &field : tracker.fields) {
        if (const auto value = entry.value(field.key); value && field.isHidden)
            parts += field.key + u'=' + value->toString();
    }
    for (const Quantity &reading : entry.replacedReadings)
        parts += "old-meter="_L1 + reading.toString();
    const EntryValues undefined = tracker.undefinedValues(entry);
    for (const auto &[key, value] : undefined.asKeyValueRange())
        parts += (key == transferKey ? u"transfer"_s : key) + u'=' + value.toString();
    for (const auto &[label, amount] : entry.parts.asKeyValueRange())
        parts += u"part=%1=%2"_s.arg(label, amount.toString());
    parts.removeAll(QString());
    return parts.isEmpty() ? QString() : "  "_L1 + toSingleLine(parts.join("  "_L1));
}

QLatin1StringView differenceName(RecordDifference::Kind kind)
{
    switch (kind) {
    case RecordDifference::Kind::MissingOnServer: return "missing_on_server"_L1;
    case RecordDifference::Kind::DifferentContent: return "different_content"_L1;
    case RecordDifference::Kind::MissingLocally: return "missing_locally"_L1;
    case RecordDifference::Kind::NotDownloaded: return "not_downloaded"_L1;
    }
    return {};
}

} // namespace

QLatin1StringView revisionReasonName(RevisionReason reason)
{
    switch (reason) {
    case RevisionReason::Edited: return "edited"_L1;
    case RevisionReason::Deleted: return "deleted"_L1;
    case RevisionReason::Merged: return "merged"_L1;
    case RevisionReason::ChangedRemotely: return "changed_remotely"_L1;
    case RevisionReason::Discarded: return "discarded"_L1;
    case RevisionReason::ConflictResolved: return "conflict_resolved"_L1;
    case RevisionReason::BulkInsertUndone: return "import_undone"_L1;
    case RevisionReason::AdjustedByServer: return "adjusted_by_server"_L1;
    }
    return {};
}

QString formatFields(const Collection &collection, const Fields &fields, const TrackerList &trackers)
{
    if (collection.name == entryCollection().name) {
        const EntryFields entry = EntryFields::from(fields);
        const Tracker tracker = trackers.forId(entry.trackerId);
        return formatTimeAndValues(tracker, entry) + formatDescription(tracker, fields);
    }
    if (collection.name == settingCollection().name)
        return toSingleLine(
            u"setting  %1=%2"_s.arg(fields.get<QString>(u"name"_s), fields.get<QString>(u"value"_s)));
    if (collection.name == profileCollection().name)
        return u"import profile"_s;
    if (collection.name == trackerCollection().name) {
        const Tracker tracker = decodeTracker({collection, {}, fields});
        return toSingleLine("tracker  "_L1 + describeTracker(tracker).join("; "_L1));
    }
    const bool isRule = collection.name == recurrenceCollection().name;
    const auto trackerId = RecordId::fromString(fields.get<QString>(u"tracker"_s));
    QStringList parts{isRule ? u"rule"_s : fields.get<QString>(u"kind"_s),
                      trackers.forId(trackerId.value_or(RecordId())).title()};
    for (const Field &field : collection.fields) {
        if (fields.contains(field.name) && field.name != u"tracker" && field.name != u"kind")
            parts += field.name + u'=' + QString::fromUtf8(encodeFieldValue(fields.value(field.name)));
    }
    return toSingleLine(parts.join("  "_L1));
}

QJsonObject toJson(const Record &record, const TrackerList &trackers)
{
    QJsonObject object = toJson(record.collection, record.fields);
    if (record.collection.name == entryCollection().name) {
        object[u"tracker"_s] = trackers.forId(EntryFields::from(record.fields).trackerId).name;
        object[u"clientEntryId"_s] = record.id.toString();
        object[u"entryId"_s] = record.server ? QJsonValue(record.id.toString()) : QJsonValue();
    } else {
        object[u"collection"_s] = record.collection.name;
        object[u"id"_s] = record.id.toString();
    }
    object[u"deleted"_s] = record.deleted;
    object[u"syncState"_s] = QString(name(record.sync.state));
    object[u"syncError"_s] = record.sync.errorCode;
    object[u"nextAttemptAt"_s] = timeOrNull(record.sync.nextAttemptAt);
    object[u"version"_s] = record.server ? QJsonValue(record.server->version) : QJsonValue();
    return object;
}

QString toLine(const Record &record, const TrackerList &trackers)
{
    const QString state = QString(name(record.sync.state)).leftJustified(21);
    QString id = record.id.toString();
    if (record.deleted)
        id += "  [deleted]"_L1;
    if (record.collection.name != entryCollection().name)
        return u"%1  %2  %3\n"_s.arg(state, id, formatFields(record.collection, record.fields, trackers));
    const EntryFields entry = EntryFields::from(record.fields);
    const Tracker tracker = trackers.forId(entry.trackerId);
    return u"%1  %2  %3%4\n"_s.arg(state, formatTimeAndValues(tracker, entry), id,
                                   formatDescription(tracker, record.fields));
}

QJsonObject toJson(const DueItem &item, const TrackerList &trackers)
{
    QJsonObject object = toJson(entryCollection(), Fields(item.entry));
    object[u"tracker"_s] = trackers.forId(item.entry.trackerId).name;
    object[u"similar"_s] = item.similar ? toJson(item.similar->toRecord(), trackers) : QJsonValue();
    return object;
}

QJsonObject toJson(const Collection &collection, const Revision &revision)
{
    QJsonObject object = toJson(collection, revision.fields);
    object[u"reason"_s] = revisionReasonName(revision.reason);
    object[u"replacedAt"_s] = formatInstant(revision.replacedAt);
    object[u"version"_s] = numberOrNull(revision.version);
    return object;
}

QString toLine(const Collection &collection, const Revision &revision, const TrackerList &trackers)
{
    return u"%1  %2  %3\n"_s.arg(formatInstant(revision.replacedAt).leftJustified(24),
                                 QString(revisionReasonName(revision.reason)).leftJustified(17),
                                 formatFields(collection, revision.fields, trackers));
}

QJsonObject toJson(const RecordConflict &conflict)
{
    return {{u"base"_s, toJsonOrNull(conflict.collection, conflict.base)},
            {u"mine"_s, toJsonOrNull(conflict.collection, conflict.local)},
            {u"theirs"_s, toJsonOrNull(conflict.collection, conflict.remote)},
            {u"version"_s, numberOrNull(conflict.serverVersion)}};
}

QString toText(const RecordConflict &conflict, const TrackerList &trackers)
{
    const auto describe = [&](const std::optional<Fields> &fields, const QString &fallback) {
        return fields ? formatFields(conflict.collection, *fields, trackers) : fallback;
    };
    const QString cause =
        conflict.isRaisedByRepair ? u" the server no longer has the version that was synced"_s : QString();
    return u"  conflict:%1\n"
           "    merge base:       %2\n"
           "    mine (local):     %3\n"
           "    theirs (server):  %4\n"_s.arg(cause, describe(conflict.base, u"unknown"_s),
                                              describe(conflict.local, u"deleted"_s),
                                              describe(conflict.remote, u"deleted"_s));
}

QJsonObject toJson(const ServerComparison &comparison)
{
    QJsonArray differences;
    for (const auto &[kind, collection, id, local, remote] : comparison.differences)
        differences.append(QJsonObject{{u"kind"_s, differenceName(kind)},
                                       {u"collection"_s, collection.name},
                                       {u"id"_s, id.toString()},
                                       {u"mine"_s, toJsonOrNull(collection, local)},
                                       {u"theirs"_s, toJsonOrNull(collection, remote)}});
    return {{u"compared"_s, comparison.comparedCount},
            {u"unsynced"_s, comparison.unsyncedCount},
            {u"mismatches"_s, comparison.mismatchCount()},
            {u"notDownloaded"_s, comparison.count(RecordDifference::Kind::NotDownloaded)},
            {u"differences"_s, differences}};
}

QString toText(const ServerComparison &comparison, const TrackerList &trackers)
{
    QString text = u"compared with the server: %1, mismatches: %2, not downloaded yet: %3, unsynced: %4\n"_s
                       .arg(comparison.comparedCount)
                       .arg(comparison.mismatchCount())
                       .arg(comparison.count(RecordDifference::Kind::NotDownloaded))
                       .arg(comparison.unsyncedCount);
    for (const auto &[kind, collection, id, local, remote] :
         comparison.differences.mid(0, maxListedDifferences)) {
        text += u"  %1  %2\n"_s.arg(QString(differenceName(kind)).leftJustified(17), id.toString());
        if (local)
            text += u"    mine (local):     %1\n"_s.arg(formatFields(collection, *local, trackers));
        if (kind != RecordDifference::Kind::MissingOnServer) {
            const QString remoteText = remote ? formatFields(collection, *remote, trackers) : u"deleted"_s;
            text += u"    theirs (server):  %1\n"_s.arg(remoteText);
        }
    }
    if (comparison.differences.size() > maxListedDifferences)
        text += u"  Use --json to list all differences.\n"_s;
    return text;
}

QJsonArray toJson(const QList<InvalidRecord> &records)
{
    QJsonArray array;
    for (const InvalidRecord &record : records)
        array.append(QJsonObject{{u"collection"_s, record.collection},
                                 {u"id"_s, record.id.isNull() ? QJsonValue() : record.id.toString()},
                                 {u"version"_s, record.version},
                                 {u"detail"_s, record.detail}});
    return array;
}

QString toText(const QList<InvalidRecord> &records)
{
    if (records.isEmpty())
        return {};
    QString text =
        u"invalid records on the server: %1 (not shown; update Daybook, or correct them on another device)\n"_s
            .arg(records.size());
    for (const InvalidRecord &record : records.mid(0, maxListedInvalidRecords))
        text += toSingleLine(u"  %1 %2: %3"_s.arg(record.collection, record.id.toString(), record.detail)) +
                u'\n';
    if (records.size() > maxListedInvalidRecords)
        text += u"  Use --json to list all of them.\n"_s;
    return text;
}

} // namespace daybook
