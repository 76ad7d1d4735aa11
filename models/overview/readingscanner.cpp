#include "models/overview/readingscanner.h"

#include "models/checks/plausibility.h"
#include "models/entry/entryscan.h"
#include "models/entry/fieldtext.h"
#include "models/entry/paymentshares.h"
#include "models/overview/entrysource.h"
#include "models/statistics/statistics.h"
#include "sync/internal/textsearch.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// The fields with which both cursors start. Each further field slows a scan down by about 10%.
enum ReadingField { ValuesField, ReplacedReadingsField };

bool isWithinLimits(const Reading &reading, const std::vector<PhysicalLimits> &limits)
{
    for (size_t field = 0; field < limits.size(); ++field) {
        if (const auto &value = reading.values[qsizetype(field)]; value && !limits[field].allows(*value))
            return false;
    }
    return true;
}

} // namespace

ReadingScanner::ReadingScanner(const EntrySource &entries, const TrackerView &tracker, Progress progress,
                               const std::optional<QString> &label)
    : m_entries(entries),
      m_tracker(tracker),
      m_hasLabelFigures(!tracker.visibleFields().isEmpty() && hasLabelFigures(tracker)),
      m_scales(FieldScale::forView(tracker)),
      m_progress(std::move(progress)),
      m_label(label ? std::optional(foldCase(*label)) : std::nullopt)
{
    for (const FieldScale &scale : m_scales)
        m_limits.push_back(physicalLimitsOf(tracker, scale.field()));
}

Result<void> ReadingScanner::scan(const DateRange &dates, Qt::SortOrder order, const Visitor &visit)
{
    const bool hasLabel = m_hasLabelFigures || m_label;
    QStringList fields = valueFields();
    const int labelField = int(fields.size());
    if (hasLabel)
        fields += u"label"_s;
    const bool hasParts = hasLabel && m_tracker.spendingField();
    if (hasParts)
        fields += u"parts"_s;
    TRY_ASSIGN(const auto rows, m_entries.rows(m_tracker.id, dates, order, fields));
    EntryRows &row = *rows;

    constexpr int rowsPerCancelCheck = 1024;
    Reading reading = emptyReading();
    for (qint64 count = 0;; ++count) {
        if (count % rowsPerCancelCheck == 0)
            TRY(m_progress.check());
        TRY_ASSIGN(const bool hasRow, row.next());
        if (!hasRow)
            return {};
        if (!readRow(row, reading))
            return valueTooLargeError();
        if (m_skippedKeys.contains(reading.key))
            continue;
        if (!isWithinLimits(reading, m_limits))
            TRY(removeImpossibleValues(reading));
        if (hasLabel)
            reading.label = storedTextOf(row.value(labelField));
        if (hasParts)
            readShares(row.value(labelField + 1), reading);
        if ((!m_label || reduceToLabel(reading)) && !visit(reading))
            return {};
    }
}

void ReadingScanner::readShares(const FieldValue &parts, Reading &reading) const
{
    reading.shares.clear();
    const std::optional<qint64> &steps = reading.values.front();
    // The view can also start with the income or with another field.
    if (!steps || !std::holds_alternative<JsonText>(parts) ||
        m_scales.front().field().key != m_tracker.spendingField()->key)
        return;
    const qint64 stepsPerThousandth = m_scales.front().stepsPerUnit() / 1000;
    for (const auto shares = sharesOf(*steps / stepsPerThousandth, decodeParts(parts), reading.label);
         const PaymentShare &share : shares)
        reading.shares.append({share.label, share.thousandths * stepsPerThousandth});
}

/// Reduces a split payment to its share of the selected label. Returns false if \p reading lacks that label.
bool ReadingScanner::reduceToLabel(Reading &reading) const
{
    if (reading.shares.isEmpty())
        return foldCase(reading.label) == *m_label;
    reading.shares.removeIf([this](const auto &share) { return foldCase(share.first) != *m_label; });
    reading.values.front() = 0;
    for (const auto &[label, steps] : std::as_const(reading.shares))
        *reading.values.front() += steps;
    return !reading.shares.isEmpty();
}

Result<QList<Reading>> ReadingScanner::readings(const QList<qint64> &keys)
{
    const int labelField = int(valueFields().size());
    TRY_ASSIGN(const auto rows,
               m_entries.rowsAt(keys, valueFields() + QStringList{u"label"_s, u"note"_s, u"confirmed"_s}));
    EntryRows &row = *rows;
    for (QList<Reading> found;;) {
        TRY_ASSIGN(const bool hasRow, row.next());
        if (!hasRow)
            return found;
        Reading &reading = found.emplaceBack(emptyReading());
        if (!readRow(row, reading))
            return valueTooLargeError();
        TRY(removeImpossibleValues(reading));
        reading.id = row.id();
        reading.label = storedTextOf(row.value(labelField));
        reading.isConfirmed = row.value(labelField + 2) == FieldValue(true);
        reading.note = noteExcerpt(storedTextOf(row.value(labelField + 1)));
    }
}

/// Returns the fields that readRow() needs, in the order of ReadingField.
QStringList ReadingScanner::valueFields() const
{
    QStringList fields{u"values"_s};
    if (m_tracker.kind == TrackerKind::Meter)
        fields += u"replacedReadings"_s;
    return fields;
}

Reading ReadingScanner::emptyReading() const
{
    Reading reading;
    reading.values.resize(qsizetype(m_scales.size()));
    if (m_tracker.kind == TrackerKind::Meter)
        reading.replacedValues.resize(qsizetype(m_scales.size()));
    return reading;
}

/// Overwrites the key, the time and all values of \p reading. Returns false if a value is too large.
bool ReadingScanner::readRow(const EntryRows &row, Reading &reading)
{
    reading.key = row.key();
    reading.recordedAt = row.recordedAt();
    reading.inconvertible.clear();
    reading.impossible.clear();
    return readValues(row.value(ValuesField), reading.values, reading) &&
           (m_tracker.kind != TrackerKind::Meter ||
            readValues(row.value(ReplacedReadingsField), reading.replacedValues, reading));
}

/// Converts \p stored to \p values, which is a member of \p reading. Returns false if a value is too large.
bool ReadingScanner::readValues(const FieldValue &stored, Reading::Values &values, Reading &reading)
{
    std::ranges::fill(values, std::nullopt);
    for (ValueIterator value(stored); value.next();) {
        const Member &member = memberFor(value);
        if (!member.field)
            continue;
        if (!member.converter) {
            reading.inconvertible.append(
                {QString::fromStdString(member.key), QString::fromStdString(member.unit)});
            continue;
        }
        const qint64 steps = member.converter->steps(value.thousandths());
        if (!FieldScale::fits(steps))
            return false;
        values[*member.field] = steps;
    }
    return true;
}

Result<void> ReadingScanner::removeImpossibleValues(Reading &reading)
{
    for (qsizetype field = 0; field < reading.values.size(); ++field) {
        std::optional<qint64> &value = reading.values[field];
        if (!value || m_limits[size_t(field)].allows(*value))
            continue;
        if (!m_impossibleKeys.contains(field)) {
            TRY_ASSIGN(m_impossibleKeys[field], readImpossibleKeys(field));
        }
        if (!m_impossibleKeys[field].contains(reading.key))
            continue;
        reading.impossible.append({m_scales[size_t(field)].field().key, reading.key, *value});
        value.reset();
    }
    return {};
}

/// Judges all values of \p field, so that a verdict depends on neither the period nor the label.
Result<QSet<qint64>> ReadingScanner::readImpossibleKeys(qsizetype field)
{
    const int confirmedField = int(valueFields().size());
    TRY_ASSIGN(const auto rows,
               m_entries.rows(m_tracker.id, {}, Qt::AscendingOrder, valueFields() << u"confirmed"_s));
    EntryRows &row = *rows;
    Reading reading = emptyReading();
    for (std::vector<RecordedValue> values;;) {
        TRY(m_progress.check());
        TRY_ASSIGN(const bool hasRow, row.next());
        if (!hasRow)
            return findImpossibleValues(m_limits[size_t(field)], values);
        const bool fits = readRow(row, reading);
        const auto *isConfirmed = std::get_if<bool>(&row.value(confirmedField));
        if (const auto &value = reading.values[field]; value && fits)
            values.push_back({reading.key, *value, isConfirmed && *isConfirmed});
    }
}

const ReadingScanner::Member &ReadingScanner::memberFor(const ValueIterator &value)
{
    for (const Member &member : m_members) {
        if (member.key == value.key() && member.unit == value.unit())
            return member;
    }
    Member member{std::string(value.key()), std::string(value.unit())};
    const auto scale = std::ranges::find(m_scales, QString::fromStdString(member.key),
                                         [](const FieldScale &other) { return other.field().key; });
    if (scale != m_scales.end()) {
        member.field = scale - m_scales.begin();
        member.converter = scale->converterFor(QString::fromStdString(member.unit));
    }
    return m_members.emplace_back(std::move(member));
}

} // namespace daybook
