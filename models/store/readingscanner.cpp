#include "models/store/readingscanner.h"

#include "sync/protocol/fieldcodec.h"
#include "sync/sql/sqlerror.h"
#include "sync/sql/statement.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// The columns with which both queries start. Qt SQL converts every column of every row, so a scan selects
/// only the necessary ones. Reading text as a BLOB avoids SQLite's slow conversion to UTF-16.
enum ReadingColumn { KeyColumn, TimeColumn, ValueColumn, FirstOptionalColumn };
constexpr auto readingColumns = "record_key, recorded_at * 4096 + recorded_at_offset + 2048, value"_L1;
constexpr auto membersColumn = R"(, CAST("values" AS BLOB))"_L1;

/// Unpacks TimeColumn, which combines the instant and the offset because Qt SQL needs about 10% longer for
/// each further column.
OffsetDateTime readPackedTime(const Statement &row)
{
    const qint64 packed = row.number(TimeColumn);
    return {fromEpochMilliseconds(packed >> 12), std::chrono::minutes((packed & 4095) - 2048)};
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

ReadingScanner::ReadingScanner(Connection &connection, AccountId account, const Tracker &tracker,
                               QStringList spellings, Progress progress)
    : m_connection(connection),
      m_account(account),
      m_kind(tracker.kind),
      m_spellings(std::move(spellings)),
      m_progress(std::move(progress))
{
    for (const TrackerField &field : tracker.visibleFields()) {
        if (m_fieldCount > 0)
            m_members.push_back({encodeFieldValue(field.key).toStdString(), m_fieldCount, false});
        if (m_kind == TrackerKind::Meter)
            m_members.push_back(
                {encodeFieldValue(field.replacedMeterKey()).toStdString(), m_fieldCount, true});
        ++m_fieldCount;
    }
}

/// Runs one query for each spelling and merges the rows. With `category IN (...)`, SQLite would sort all rows
/// before it returns the first, and Qt SQL cannot interrupt that.
Result<void> ReadingScanner::scan(Instant from, Instant until, Qt::SortOrder order, const Visitor &visit)
{
    const bool hasLabel = m_kind == TrackerKind::Amount;
    const int labelColumn = FirstOptionalColumn + (m_members.empty() ? 0 : 1);
    const QString sql =
        u"SELECT %1%2%3 FROM entries WHERE account_id = ? AND deleted = 0 AND category = ? "
        "AND recorded_at >= ? AND recorded_at < ? ORDER BY recorded_at %4, record_key %4"_s.arg(
            readingColumns, m_members.empty() ? ""_L1 : membersColumn,
            hasLabel ? ", CAST(label AS BLOB)"_L1 : ""_L1,
            order == Qt::AscendingOrder ? "ASC"_L1 : "DESC"_L1);
    std::vector<std::unique_ptr<Statement>> cursors; // Each is positioned on a row.
    for (const QString &spelling : m_spellings) {
        auto cursor = std::make_unique<Statement>(m_connection, sql);
        cursor->bind(m_account, spelling, from, until);
        TRY_ASSIGN(const bool hasRow, cursor->next());
        if (hasRow)
            cursors.push_back(std::move(cursor));
    }
    const auto comesFirst = [order](const auto &a, const auto &b) {
        const std::pair first(readPackedTime(*a).instant, a->number(KeyColumn));
        const std::pair second(readPackedTime(*b).instant, b->number(KeyColumn));
        return order == Qt::AscendingOrder ? first < second : second < first;
    };

    constexpr int rowsPerCancelCheck = 1024;
    Reading reading = emptyReading();
    for (qint64 count = 0; !cursors.empty(); ++count) {
        if (count % rowsPerCancelCheck == 0)
            TRY(m_progress.check());
        const auto cursor = std::min_element(cursors.begin(), cursors.end(), comesFirst);
        Statement &row = **cursor;
        TRY(readValues(row, reading));
        if (hasLabel)
            reading.label = QString::fromUtf8(row.bytes(labelColumn));
        if (!visit(reading))
            break;
        TRY_ASSIGN(const bool hasRow, row.next());
        if (!hasRow)
            cursors.erase(cursor);
    }
    return {};
}

Result<QList<Reading>> ReadingScanner::readings(const QList<qint64> &keys)
{
    QJsonArray keyArray;
    for (const qint64 key : keys)
        keyArray.append(key);
    const auto read = [this](const Statement &row) -> Result<Reading> {
        Reading reading = emptyReading();
        TRY(readValues(row, reading));
        reading.id = row.id<RecordId>(FirstOptionalColumn + 1);
        reading.label = row.text(FirstOptionalColumn + 2);
        reading.note = row.text(FirstOptionalColumn + 3);
        return reading;
    };
    // CROSS JOIN makes the keys the outer loop, which keeps their order.
    return selectAll(m_connection,
                     u"SELECT %1%2, local_id, label, note FROM (SELECT value AS wanted FROM json_each(?)) "
                     "CROSS JOIN entries ON record_key = wanted"_s.arg(readingColumns, membersColumn),
                     read, keyArray);
}

Reading ReadingScanner::emptyReading() const
{
    Reading reading;
    reading.values.resize(m_fieldCount);
    reading.replacedValues.resize(m_kind == TrackerKind::Meter ? m_fieldCount : 0);
    return reading;
}

/// Overwrites the key, the time and all values of \p reading.
Result<void> ReadingScanner::readValues(const Statement &row, Reading &reading) const
{
    reading.key = row.number(KeyColumn);
    reading.recordedAt = readPackedTime(row);
    const auto value = Decimal::fromThousandths(row.number(ValueColumn));
    if (!value)
        return corruptRowError(value.error().detail);
    reading.values.front() = *value;
    if (m_members.empty())
        return {};
    std::fill(reading.values.begin() + 1, reading.values.end(), std::nullopt);
    std::fill(reading.replacedValues.begin(), reading.replacedValues.end(), std::nullopt);
    const QByteArray json = row.bytes(FirstOptionalColumn);
    return parseMembers({json.constData(), static_cast<size_t>(json.size())}, reading);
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
            return corruptRowError(u"the values of an entry are not a JSON object"_s);

        const std::string_view key = json.substr(keyStart, keyEnd + 1 - keyStart);
        const auto member = std::find_if(m_members.begin(), m_members.end(), [key](const Member &candidate) {
            return candidate.quotedKey == key;
        });
        if (member != m_members.end()) {
            // Like decodeEntryValues(), treat `null` as an absent value.
            if (const auto number = parseCanonicalNumber(json.substr(numberStart, numberEnd - numberStart)))
                (member->isReplaced ? reading.replacedValues : reading.values)[member->field] = *number;
        }
        keyStart = numberEnd + 1;
    }
    return {};
}

} // namespace daybook
