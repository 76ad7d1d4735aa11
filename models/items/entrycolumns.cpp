#include "models/items/entrycolumns.h"

#include "models/calendar/datetimeformat.h"
#include "models/entry/fieldtext.h"
#include "models/entry/paymentshares.h"
#include "models/items/entrytablemodel.h"
#include "models/subjects/meter/rowfigures.h"
#include "models/subjects/money/splitpayment.h"
#include "models/tracker/valuetext.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Returns the field of each common column, in the order of EntryTableModel::Column.
const QStringList &columnFields()
{
    static const QStringList fields = [] {
        QStringList names{EntryOrder::syncStateField, EntryOrder::timeField,  EntryOrder::timeField,
                          EntryOrder::trackerField,   EntryOrder::valueField, u"note"_s};
        for (const Field &field : additionalEntryFields())
            names += field.name;
        return names;
    }();
    return fields;
}

QString fieldText(int column, const Tracker &tracker, const EntryFields &entry)
{
    if (column == EntryTableModel::FirstExtraColumn)
        return labelsText(tracker, entry, QLocale());
    return formatFieldValue(Fields(entry).value(columnFields().at(column)), QLocale());
}

/// Formats \p value without a unit, unless \p field cannot convert it.
QString cellNumber(const TrackerField &field, const Quantity &value, const QLocale &locale)
{
    const std::optional<Rational> number = field.toDisplay(value);
    return number ? formatGrouped(field, *number, locale) : formatValue(field, value, locale);
}

/// Replaces line breaks with a return symbol.
QString withVisibleLineBreaks(const QString &text)
{
    static const QRegularExpression lineBreaks(u"\\s*[\\n\\r\\x{2028}\\x{2029}]\\s*"_s);
    return text.trimmed().replace(lineBreaks, u" ↵ "_s).simplified();
}

QString namedValueText(const QString &name, const QString &value)
{
    return EntryColumns::tr("%1: %2").arg(name, value);
}

/// Returns a text such as `Pulse: 64` for each value of \p entry that has no definition.
QStringList undefinedValueTexts(const Tracker &tracker, const EntryFields &entry, const QLocale &locale)
{
    if (isTransfer(entry) && tracker.spendingField()) // See readingText().
        return {EntryColumns::tr("Transfer")};
    QStringList texts;
    const EntryValues undefined = tracker.undefinedValues(entry);
    for (const auto &[key, value] : undefined.asKeyValueRange())
        texts += namedValueText(key.section(randomKeySeparator, 0, 0),
                                withUnit(value.number.toUserText(locale), value.unit, locale));
    return texts;
}

} // namespace

QString readingText(const Tracker &tracker, const TrackerField &field, const EntryFields &entry,
                    const QLocale &locale)
{
    if (isTransfer(entry) && tracker.spendingField() && tracker.spendingField()->key == field.key) {
        Quantity amount = entry.values.first();
        const QChar arrow = amount.number < Decimal() ? u'←' : u'→';
        amount.number = *Decimal::fromThousandths(std::abs(amount.number.thousandths()));
        return QString(arrow) + u' ' + cellNumber(field, amount, locale);
    }
    const auto value = entry.value(field.key);
    const QString text = value ? cellNumber(field, *value, locale) : QString();
    const auto oldReading = entry.replacedReading(field.key);
    if (oldReading && tracker.aggregationOf(field) == TrackerKind::Meter)
        return cellNumber(field, *oldReading, locale) + u" → "_s + text;
    return text;
}

QString readingsText(const Tracker &tracker, const EntryFields &entry, const QLocale &locale)
{
    if (isTransfer(entry))
        return transferText(entry.values.first(), locale);
    QList<TrackerField> fields = tracker.visibleFields();
    QStringList numbers;
    for (TrackerField &field : fields) {
        numbers += readingText(tracker, field, entry, locale);
        if (const auto value = entry.value(field.key); value && !field.toDisplay(value))
            field.unit.clear(); // The text has its own unit.
    }
    return joinValues(fields, numbers, locale);
}

QStringList otherValueTexts(const Tracker &tracker, const EntryFields &entry, const QLocale &locale)
{
    QStringList texts;
    for (const TrackerField &field : tracker.fields) {
        if (const auto value = entry.value(field.key); value && field.isHidden)
            texts += namedValueText(field.name, formatQuantity(field, *value, locale));
        const bool isShown = !field.isHidden && tracker.aggregationOf(field) == TrackerKind::Meter;
        if (const auto value = entry.replacedReading(field.key); value && !isShown)
            texts += namedValueText(EntryColumns::tr("%1 (old meter)").arg(field.name),
                                    formatQuantity(field, *value, locale));
    }
    return texts + undefinedValueTexts(tracker, entry, locale);
}

EntryColumns::EntryColumns(TrackerList trackers, const std::optional<RecordId> &trackerId, Calendar calendar)
    : m_trackers(std::move(trackers)),
      m_calendar(std::move(calendar))
{
    if (trackerId) {
        m_tracker = m_trackers.forId(*trackerId);
        m_fields = m_tracker->visibleFields();
        for (TrackerField &field : m_fields)
            field.name = m_tracker->uniqueNameOf(field);
        for (const CalculatedField &field : m_tracker->shownCalculatedFields()) {
            const Calculator calculator(*m_tracker, field.key);
            if (calculator.usesOdometer())
                continue;
            m_fields += field.toField();
            m_calculators.insert(field.key, calculator);
        }
        m_rowFigureFields = rowFigureFields(*m_tracker);
        m_fields += m_rowFigureFields;
    }
}

bool EntryColumns::appliesTo(const EntryFields &entry) const
{
    return !m_tracker || entry.trackerId == m_tracker->id;
}

int EntryColumns::commonCount() { return static_cast<int>(columnFields().size()); }

int EntryColumns::count() const { return commonCount() + std::max(static_cast<int>(m_fields.size()) - 1, 0); }

const TrackerField *EntryColumns::trackerField(int column) const
{
    if (column != EntryTableModel::Value && column < commonCount())
        return nullptr;
    const int position = column == EntryTableModel::Value ? 0 : column - commonCount() + 1;
    return position < m_fields.size() ? &m_fields[position] : nullptr;
}

Tracker EntryColumns::trackerOf(const EntryFields &entry) const
{
    return m_tracker ? *m_tracker : m_trackers.forId(entry.trackerId);
}

/// Returns the fields whose values \p column shows for an entry of \p tracker.
QList<TrackerField> EntryColumns::fieldsIn(int column, const Tracker &tracker) const
{
    if (const TrackerField *field = trackerField(column))
        return {*field};
    return column == EntryTableModel::Value ? tracker.visibleFields() : QList<TrackerField>();
}

QString EntryColumns::title(int column) const
{
    if (const TrackerField *field = trackerField(column))
        return field->name;
    switch (column) {
    case EntryTableModel::Badge: return tr("Sync");
    case EntryTableModel::Day: return tr("Date");
    case EntryTableModel::Value: return fieldTitle(u"values"_s);
    default: return fieldTitle(columnFields().value(column));
    }
}

QString EntryColumns::fullTitle(int column) const
{
    const TrackerField *field = trackerField(column);
    return field ? field->title() : title(column);
}

Qt::Alignment EntryColumns::alignment(int column) const
{
    return Qt::AlignVCenter | (isNumeric(column) ? Qt::AlignRight : Qt::AlignLeft);
}

EntryOrder EntryColumns::order(int column, Qt::SortOrder direction) const
{
    if (column < 0 || column >= count() || (column == EntryTableModel::TrackerName && m_tracker) ||
        (isNumeric(column) && m_calculators.contains(trackerField(column)->key)) || isRowFigure(column))
        return {};
    if (const TrackerField *field = trackerField(column); field && column != EntryTableModel::Value)
        return {EntryOrder::valuesPrefix + field->key, direction, m_trackers};
    EntryOrder order{columnFields().at(column), direction};
    if (column == EntryTableModel::TrackerName || column == EntryTableModel::Value)
        order.trackers = m_trackers;
    return order;
}

QString EntryColumns::text(int column, const EntryFields &entry, QDate today) const
{
    if (const TrackerField *field = trackerField(column)) {
        const auto calculator = m_calculators.constFind(field->key);
        if (calculator == m_calculators.cend())
            return readingText(*m_tracker, *field, entry, QLocale());
        const auto value = calculator->valueOf(entry);
        return value ? formatGrouped(*field, *value) : QString();
    }
    switch (column) {
    case EntryTableModel::Badge: return {};
    case EntryTableModel::Day: return dayText(m_calendar.dayOf(entry.recordedAt), today, QLocale());
    case EntryTableModel::Time: return timeOfDayText(entry.recordedAt, QLocale());
    case EntryTableModel::TrackerName: return trackerOf(entry).title();
    case EntryTableModel::Value: return readingsText(trackerOf(entry), entry, QLocale());
    case EntryTableModel::Note: return withVisibleLineBreaks(noteExcerpt(noteText(entry)));
    default: return withVisibleLineBreaks(fieldText(column, trackerOf(entry), entry));
    }
}

QString EntryColumns::fullText(int column, const EntryFields &entry) const
{
    if (const TrackerField *field = trackerField(column); field && m_calculators.contains(field->key)) {
        const QString number = text(column, entry, {});
        return number.isEmpty() ? number : withUnit(number, field->unit);
    }
    if (column == EntryTableModel::Value || isNumeric(column))
        return describeValues(column, entry);
    switch (column) {
    case EntryTableModel::Day:
        return QLocale().toString(m_calendar.dayOf(entry.recordedAt), QLocale::LongFormat);
    case EntryTableModel::Time: return dateTimeText(entry.recordedAt, QLocale());
    case EntryTableModel::TrackerName: return trackerOf(entry).title();
    case EntryTableModel::Note: return noteText(entry);
    default: return fieldText(column, trackerOf(entry), entry);
    }
}

/// Precedes the note with the values that have no column, unless the user has removed their field and the row
/// shows other values.
QString EntryColumns::noteText(const EntryFields &entry) const
{
    if (entry.values.size() == 1 && entry.replacedReadings.isEmpty() && m_tracker &&
        entry.values.firstKey() == m_fields.first().key)
        return entry.note;
    const Tracker tracker = trackerOf(entry);
    QStringList parts;
    if (readingsText(tracker, entry, QLocale()).isEmpty())
        parts = otherValueTexts(tracker, entry, QLocale());
    else
        parts = undefinedValueTexts(tracker, entry, QLocale());
    if (!entry.note.isEmpty())
        parts += entry.note;
    return parts.join(u" · "_s);
}

/// Returns one line for each value in the cell.
QString EntryColumns::describeValues(int column, const EntryFields &entry) const
{
    const Tracker tracker = trackerOf(entry);
    if (isTransfer(entry) && column == EntryTableModel::Value)
        return transferText(entry.values.first(), QLocale());
    const QList<TrackerField> fields = fieldsIn(column, tracker);
    QStringList lines;
    for (const TrackerField &field : fields) {
        const auto value = entry.value(field.key);
        if (!value)
            continue;
        QString line = formatQuantity(field, *value);
        const auto oldReading = entry.replacedReading(field.key);
        if (tracker.aggregationOf(field) == TrackerKind::Meter && oldReading)
            line = tr("Meter replaced. The old meter ended at %1, and the new meter started at %2.")
                       .arg(formatQuantity(field, *oldReading), line);
        else if (const int comparison = compareWithTarget(tracker, field, entry); comparison < 0)
            line = tr("%1, below the range").arg(line);
        else if (comparison > 0)
            line = tr("%1, above the range").arg(line);
        if (fields.size() > 1)
            line = namedValueText(tracker.uniqueNameOf(field), line);
        lines += line;
    }
    return lines.join(u'\n');
}

int EntryColumns::compareWithTarget(int column, const EntryFields &entry) const
{
    if (column != EntryTableModel::Value && !isNumeric(column))
        return 0;
    const Tracker tracker = trackerOf(entry);
    for (const TrackerField &field : fieldsIn(column, tracker)) {
        if (const int comparison = compareWithTarget(tracker, field, entry); comparison != 0)
            return comparison;
    }
    return 0;
}

int EntryColumns::compareWithTarget(const Tracker &tracker, const TrackerField &field,
                                    const EntryFields &entry) const
{
    const auto value = field.toDisplay(entry.value(field.key));
    if (!value || tracker.aggregationOf(field) != TrackerKind::Measurement ||
        !(field.hasTarget() || field.hasHadTarget()))
        return 0;
    return field.asOf(m_calendar.dayOf(entry.recordedAt))
        .compareAsShown(*value, [&field](const Rational &number) { return formatValue(field, number); });
}

} // namespace daybook
