#include "app/cli/entrytext.h"

#include "app/cli/recordformat.h"
#include "app/cli/texttable.h"
#include "app/platform/terminal.h"
#include "models/entry/fieldtext.h"
#include "models/subjects/money/splitpayment.h"
#include "models/tracker/valuetext.h"
#include "sync/internal/text.h"

#include <QCryptographicHash>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Returns the digits whose end abbreviates \p id. An id starts with its time, which many ids share. A
/// derived id ends with its content, which equal rows of an import share, so only its hash is distinctive.
QString abbreviatedDigits(const RecordId &id)
{
    QByteArray bytes = id.uuid().toRfc4122();
    if (id.isDerived())
        bytes = QCryptographicHash::hash(bytes, QCryptographicHash::Sha1);
    return QString::fromLatin1(bytes.toHex());
}

QString clockText(const EntryTime &time)
{
    return time.time() ? time.time()->wallClock().time().toString(u"HH:mm") : QString();
}

QString quantityText(const TrackerField &field, const std::optional<Quantity> &value)
{
    return value ? formatQuantity(field, *value, QLocale::c()) : QString();
}

/// Returns the note of \p entry, after the \p label and the readings of a replaced meter.
QString noteCell(const EntryFields &entry, const QString &label)
{
    QStringList parts;
    if (!label.isEmpty())
        parts += u"[%1]"_s.arg(label);
    for (const Quantity &reading : entry.replacedReadings)
        parts += u"(old meter: %1)"_s.arg(reading.toString());
    if (!entry.note.isEmpty())
        parts += noteExcerpt(entry.note);
    return parts.join(u' ');
}

/// Builds entryTable() with one column for each of \p fields, or with one for all values if there are none.
TextTable makeEntryTable(const QList<EntryRow> &rows, const TrackerList &trackers,
                         QList<TextTable::Column> columns, bool isOneTracker,
                         const QList<TrackerField> &fields)
{
    using enum TextTable::Layout;
    columns += TextTable::Column{u"TRACKER"_s, Elided};
    for (const TrackerField &field : fields)
        columns += TextTable::Column{field.name.isEmpty() ? u"VALUE"_s : field.name.toUpper(), Right};
    columns += TextTable::Column{u"VALUE"_s, Wrapped};
    for (const auto &[title, cell] : rows.first().figures)
        columns += TextTable::Column{title.toUpper(), Right};
    columns += {{u"LABEL"_s, Elided}, {u"NOTE"_s, Elided}};
    TextTable table(columns);
    for (const auto &[key, entry, remark, figures] : rows) {
        const Tracker tracker = trackers.forId(entry.trackerId);
        QStringList cells{key, entry.recordedAt.date().toString(Qt::ISODate), clockText(entry.recordedAt),
                          remark, isOneTracker ? QString() : tracker.title()};
        for (const TrackerField &field : fields)
            cells += quantityText(field, entry.value(field.key));
        cells << (fields.isEmpty() ? describeValues(tracker, entry) : QString());
        const QString label = labelsText(tracker, entry, QLocale::c());
        for (const auto &[title, cell] : figures)
            cells += cell;
        if (isOneTracker)
            cells << label << noteCell(entry, {});
        else // The name of the tracker leaves no room for both columns.
            cells << QString() << noteCell(entry, label);
        table.addRow(cells);
    }
    return table;
}

} // namespace

QString shortId(const RecordId &id) { return abbreviatedDigits(id).right(7); }

bool isAbbreviationOf(const QString &digits, const RecordId &id)
{
    return abbreviatedDigits(id).endsWith(digits, Qt::CaseInsensitive);
}

QString describeValues(const Tracker &tracker, const EntryFields &entry)
{
    QStringList named;
    bool needsNames = false;
    const QList<TrackerField> fields = tracker.visibleFields();
    for (qsizetype index = 0; index < fields.size(); ++index) {
        const TrackerField &field = fields[index];
        const auto value = entry.value(field.key);
        if (!value)
            continue;
        needsNames = needsNames || index > named.size() || field.isIncome ||
                     (index > 0 && field.type == FieldType::CheckMark);
        named += tracker.uniqueNameOf(field) + u' ' + quantityText(field, value);
    }
    if (!needsNames)
        return formatValues(tracker, entry, QLocale::c());
    for (const EntryValues undefined = tracker.undefinedValues(entry); const Quantity &value : undefined)
        named += value.toString();
    return named.join(", "_L1);
}

QString describeEntry(const EntryFields &entry, const TrackerList &trackers)
{
    const Tracker tracker = trackers.forId(entry.trackerId);
    const QString values = describeValues(tracker, entry);
    QString text = u"%1 in %2 on %3"_s.arg(values.isEmpty() ? u"a note"_s : values, tracker.title(),
                                           QLocale::c().toString(entry.recordedAt.date(), u"ddd yyyy-MM-dd"));
    if (entry.recordedAt.time())
        text += " at "_L1 + clockText(entry.recordedAt);
    return toSingleLine(text);
}

QString describeRecord(const Record &record, const TrackerList &trackers)
{
    if (record.collection.name == entryCollection().name)
        return describeEntry(EntryFields::from(record.fields), trackers);
    return formatFields(record.collection, record.fields, trackers).simplified();
}

QString entryTable(const QList<EntryRow> &rows, const TrackerList &trackers, const QString &keyTitle,
                   const QString &remarkTitle, bool isOneTracker)
{
    if (rows.isEmpty())
        return {};
    const QList<TextTable::Column> columns{
        {keyTitle}, {u"DATE"_s}, {u"TIME"_s}, {remarkTitle, TextTable::Layout::Wrapped}};
    const int width = terminalWidth();
    const Tracker tracker = trackers.forId(rows.first().entry.trackerId);
    const auto hasUndefinedValues = [&tracker](const EntryRow &row) {
        return !tracker.undefinedValues(row.entry).isEmpty();
    };
    if (isOneTracker && std::ranges::none_of(rows, hasUndefinedValues)) {
        const TextTable table = makeEntryTable(rows, trackers, columns, true, tracker.visibleFields());
        if (table.fits(width))
            return table.toString(width);
    }
    return makeEntryTable(rows, trackers, columns, isOneTracker, {}).toString(width);
}

QString syncRemark(const Record &record)
{
    QString remark;
    if (record.sync.state == SyncState::Conflict)
        remark = u"conflict"_s;
    else if (record.sync.state == SyncState::NeedsAttention)
        remark = u"attention"_s;
    else if (isUnsynced(record.sync.state))
        remark = u"unsynced"_s;
    return record.deleted ? (remark + " deletion"_L1).trimmed() : remark;
}

QString dueItemTable(const QList<DueItem> &items, const TrackerList &trackers)
{
    QList<EntryRow> rows;
    QString similar;
    for (const DueItem &item : items) {
        const Occurrence occurrence = item.occurrence();
        rows.append({shortId(occurrence.ruleId), item.entry, occurrence.period});
        if (item.similar && item.similar->id.isNull())
            similar += u"The item of %1 of the rule %2 resembles that of the rule %3.\n"_s.arg(
                item.day().toString(Qt::ISODate), shortId(occurrence.ruleId),
                shortId(item.similar->fields.occurrence->ruleId));
        else if (item.similar)
            similar += u"The item of %1 has a similar entry: %2 (id %3).\n"_s.arg(
                item.day().toString(Qt::ISODate), describeEntry(item.similar->fields, trackers),
                shortId(item.similar->id));
    }
    return entryTable(rows, trackers, u"RULE"_s, u"PERIOD"_s, false) + similar;
}

QString recordDetailsText(const Record &record, const TrackerList &trackers)
{
    QString text;
    const auto addLine = [&text](const QString &name, const QString &value) {
        if (!value.isEmpty())
            text += toSingleLine(u"%1: %2"_s.arg(name, value)) + u'\n';
    };
    addLine(u"Id"_s, record.id.toString() + (record.deleted ? " [deleted]"_L1 : ""_L1));
    if (record.collection.name == entryCollection().name) {
        const EntryFields entry = EntryFields::from(record.fields);
        const Tracker tracker = trackers.forId(entry.trackerId);
        addLine(u"Tracker"_s, tracker.title());
        addLine(u"Time"_s, entry.recordedAt.toString());
        for (const TrackerField &field : tracker.fields) {
            const QString name = field.name.isEmpty() ? u"Value"_s : tracker.uniqueNameOf(field);
            addLine(field.isHidden ? name + " (removed field)"_L1 : name,
                    quantityText(field, entry.value(field.key)));
            addLine(name + " (old meter)"_L1, quantityText(field, entry.replacedReading(field.key)));
        }
        const EntryValues undefined = tracker.undefinedValues(entry);
        for (const auto &[key, value] : undefined.asKeyValueRange())
            addLine(key == transferKey ? u"Transfer"_s : key,
                    key == transferKey ? transferText(value, QLocale::c()) : value.toString());
        if (!entry.parts.isEmpty())
            addLine(u"Parts"_s, labelsText(tracker, entry, QLocale::c()));
        for (const Field &field : additionalEntryFields())
            addLine(field.name.left(1).toUpper() + field.name.mid(1),
                    formatFieldValue(record.fields.value(field.name)));
        // The indentation keeps a line of the note from looking like another field.
        const QStringList lines = QString(entry.note).replace("\r\n"_L1, "\n"_L1).split(u'\n');
        for (qsizetype i = 0; i < lines.size() && !entry.note.isEmpty(); ++i)
            text += (i == 0 ? "Note: "_L1 : "      "_L1) + toSingleLine(lines[i]) + u'\n';
    } else {
        addLine(u"Record"_s, describeRecord(record, trackers));
    }
    addLine(u"Sync state"_s, name(record.sync.state));
    return text;
}

} // namespace daybook
