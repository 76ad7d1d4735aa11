#include "models/store/readingscanner.h"

#include "models/entry/entryfilter.h"

#include <DaybookSync/Collection>
#include <DaybookSync/RecordReader>

#include <QDateTime>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// The fields with which both cursors start. Each further field slows a scan down by about 10%.
enum ReadingField { TimeField, ValueField, FirstOptionalField };

/// Returns the value number \p index of \p row, or a default-constructed value if it is absent.
template<typename T>
T cursorValue(const RecordCursor &row, int index)
{
    const T *value = std::get_if<T>(&row.value(index));
    return value ? *value : T();
}

/// Returns the entries from \p from to just before \p until. Omits a bound that excludes no valid time.
Query entriesBetween(Instant from, Instant until, Qt::SortOrder order)
{
    constexpr Instant earliest{std::chrono::sys_days(std::chrono::year(1) / 1 / 1)};
    constexpr Instant latest{std::chrono::sys_days(std::chrono::year(10000) / 1 / 1) - Milliseconds(1)};
    const auto toDateTime = [&](Instant instant) {
        return QDateTime::fromMSecsSinceEpoch(toEpochMilliseconds(std::clamp(instant, earliest, latest)),
                                              utcZone);
    };
    Query query = EntryFilter().toQuery({.direction = order});
    if (from > earliest)
        query = query.where(EntryOrder::timeField, Query::GreaterOrEqual, toDateTime(from));
    if (until <= latest)
        query = query.where(EntryOrder::timeField, Query::Less, toDateTime(until));
    return from > latest ? query.limit(0) : query;
}

/// Parses a number in canonical form, which has no exponent and at most three fraction digits.
Result<Decimal> parseCanonicalNumber(std::string_view text)
{
    constexpr size_t maxLength = 15; // Longer numbers could overflow.
    const bool isNegative = text.starts_with('-');
    qint64 digits = 0;
    qint64 factor = 1000;
    bool isFraction = false;
    for (const char character : text.substr(isNegative ? 1 : 0)) {
        if (character == '.') {
            isFraction = true;
        } else if (character >= '0' && character <= '9' && factor > 1 && text.size() <= maxLength) {
            digits = digits * 10 + (character - '0');
            factor /= isFraction ? 10 : 1;
        } else {
            return Decimal::fromJsonNumber(text);
        }
    }
    return Decimal::fromThousandths(isNegative ? -digits * factor : digits * factor);
}

} // namespace

ReadingScanner::ReadingScanner(const RecordReader &reader, const Tracker &tracker, QStringList spellings,
                               Progress progress, const std::optional<QString> &label)
    : m_reader(reader),
      m_tracker(tracker),
      m_spellings(std::move(spellings)),
      m_progress(std::move(progress)),
      m_label(label ? std::optional(foldTrackerKey(*label)) : std::nullopt)
{
    for (const TrackerField &field : tracker.visibleFields()) {
        const auto index = qsizetype(m_scales.size());
        if (field.key != tracker.fields.first().key)
            m_members.push_back({encodeFieldValue(field.key).toStdString(), index, false});
        if (tracker.kind == TrackerKind::Meter)
            m_members.push_back({encodeFieldValue(field.replacedMeterKey()).toStdString(), index, true});
        m_scales.emplace_back(field);
        m_readsMembers = m_readsMembers || !m_members.empty() || dimensionOf(field.storageUnit());
    }
}

/// Runs one query for each spelling and merges the rows. With a single query, SQLite would sort all rows
/// before it returns the first, and Qt SQL cannot interrupt that.
Result<void> ReadingScanner::scan(Instant from, Instant until, Qt::SortOrder order, const Visitor &visit)
{
    const bool hasLabel = m_tracker.kind == TrackerKind::Amount || m_label;
    QStringList fields{EntryOrder::timeField, u"value"_s};
    if (m_readsMembers)
        fields += u"values"_s;
    if (hasLabel)
        fields += u"label"_s;
    const int labelField = int(fields.size()) - 1;
    const Query entries = entriesBetween(from, until, order);
    std::vector<RecordCursor> cursors; // Each is positioned on a row.
    for (const QString &spelling : std::as_const(m_spellings)) {
        TRY_ASSIGN(auto cursor,
                   m_reader.cursor(entries.where(u"category"_s, Query::Equal, spelling), fields));
        TRY_ASSIGN(const bool hasRow, cursor.next());
        if (hasRow)
            cursors.push_back(std::move(cursor));
    }
    const auto comesFirst = [order](const RecordCursor &a, const RecordCursor &b) {
        const std::pair first(cursorValue<OffsetDateTime>(a, TimeField).instant, a.key());
        const std::pair second(cursorValue<OffsetDateTime>(b, TimeField).instant, b.key());
        return order == Qt::AscendingOrder ? first < second : second < first;
    };

    constexpr int rowsPerCancelCheck = 1024;
    Reading reading = emptyReading();
    for (qint64 count = 0; !cursors.empty(); ++count) {
        if (count % rowsPerCancelCheck == 0)
            TRY(m_progress.check());
        const auto cursor = std::min_element(cursors.begin(), cursors.end(), comesFirst);
        RecordCursor &row = *cursor;
        TRY(readValues(row, reading));
        if (hasLabel)
            reading.label = cursorValue<QString>(row, labelField);
        if ((!m_label || foldTrackerKey(reading.label) == *m_label) && !visit(reading))
            break;
        TRY_ASSIGN(const bool hasRow, row.next());
        if (!hasRow)
            cursors.erase(cursor);
    }
    return {};
}

Result<QList<Reading>> ReadingScanner::readings(const QList<qint64> &keys)
{
    TRY_ASSIGN(auto row,
               m_reader.cursorAt(entryCollection().name, keys,
                                 {EntryOrder::timeField, u"value"_s, u"values"_s, u"label"_s, u"note"_s}));
    for (QList<Reading> found;;) {
        TRY_ASSIGN(const bool hasRow, row.next());
        if (!hasRow)
            return found;
        Reading &reading = found.emplaceBack(emptyReading());
        TRY(readValues(row, reading));
        reading.id = row.id();
        reading.label = cursorValue<QString>(row, FirstOptionalField + 1);
        reading.note = cursorValue<QString>(row, FirstOptionalField + 2);
    }
}

Reading ReadingScanner::emptyReading() const
{
    Reading reading;
    reading.values.resize(qsizetype(m_scales.size()));
    reading.replacedValues.resize(m_tracker.kind == TrackerKind::Meter ? qsizetype(m_scales.size()) : 0);
    return reading;
}

/// Overwrites the key, the time and all values of \p reading.
Result<void> ReadingScanner::readValues(const RecordCursor &row, Reading &reading) const
{
    reading.key = row.key();
    reading.recordedAt = cursorValue<OffsetDateTime>(row, TimeField);
    std::ranges::fill(reading.values, std::nullopt);
    std::ranges::fill(reading.replacedValues, std::nullopt);
    if (const auto *value = std::get_if<Decimal>(&row.value(ValueField));
        value && !m_tracker.fields.first().isHidden)
        reading.values.front() = m_scales.front().storedSteps(*value);
    const auto *members = m_readsMembers ? std::get_if<JsonText>(&row.value(FirstOptionalField)) : nullptr;
    if (members && members->json.contains(typedUnitSeparator.toLatin1()))
        readTypedValues(row, reading);
    else if (members)
        TRY(parseMembers({members->json.constData(), static_cast<size_t>(members->json.size())}, reading));
    const auto fits = [](const std::optional<qint64> &steps) { return FieldScale::fits(steps.value_or(0)); };
    return std::ranges::all_of(reading.values, fits) && std::ranges::all_of(reading.replacedValues, fits)
               ? Result<void>()
               : valueTooLargeError();
}

/// Reads an entry that has a number in another unit than the stored one.
void ReadingScanner::readTypedValues(const RecordCursor &row, Reading &reading) const
{
    const EntryFields entry = EntryFields::from(
        {{u"value"_s, row.value(ValueField)}, {u"values"_s, row.value(FirstOptionalField)}});
    for (qsizetype index = 0; const FieldScale &scale : m_scales) {
        if (const auto value = m_tracker.valueOf(entry, scale.field().key))
            reading.values[index] = scale.steps(*value);
        if (const auto value = m_tracker.valueOf(entry, scale.field().replacedMeterKey());
            value && !reading.replacedValues.isEmpty())
            reading.replacedValues[index] = scale.steps(*value);
        ++index;
    }
}

/// Relies on the canonical form of \p json, such as `{"diastolic":80,"pulse":64}`. A general JSON parser
/// would take longer than the query.
Result<void> ReadingScanner::parseMembers(std::string_view json, Reading &reading) const
{
    for (size_t keyStart = 1; keyStart < json.size() && json[keyStart] == '"';) {
        size_t keyEnd = keyStart + 1;
        while (keyEnd < json.size() && json[keyEnd] != '"')
            keyEnd += json[keyEnd] == '\\' ? 2U : 1U;
        const size_t numberStart = keyEnd + 2;
        size_t numberEnd = numberStart;
        while (numberEnd < json.size() && json[numberEnd] != ',' && json[numberEnd] != '}')
            ++numberEnd;
        if (numberEnd >= json.size())
            return Error{
                ErrorKind::StoreCorrupt,
                u"the database contains invalid data: the values of an entry are not a JSON object"_s};

        const std::string_view key = json.substr(keyStart, keyEnd + 1 - keyStart);
        const auto member = std::find_if(m_members.begin(), m_members.end(), [key](const Member &candidate) {
            return candidate.quotedKey == key;
        });
        if (member != m_members.end()) {
            // Like decodeEntryValues(), treat `null` as an absent value.
            if (const auto number = parseCanonicalNumber(json.substr(numberStart, numberEnd - numberStart)))
                (member->isReplaced ? reading.replacedValues : reading.values)[member->field] =
                    m_scales[size_t(member->field)].storedSteps(*number);
        }
        keyStart = numberEnd + 1;
    }
    return {};
}

} // namespace daybook
