#include "models/entry/entryscan.h"

#include "models/entry/quantity.h"

#include <DaybookSync/Collection>
#include <DaybookSync/FieldsJson>

#include <cstring>

namespace daybook {

namespace {

// From the highest bit, encodeClock() has the milliseconds of clockOf(), a flag, and the UTC offset in
// minutes. The year 9999 needs 48 bits.
constexpr int clockShift = 13;
constexpr qint64 hasTimeFlag = 4096;
constexpr qint64 offsetBias = 2048;

/// Removes \p prefix from \p text. Returns false if the text does not start with it.
Q_ALWAYS_INLINE bool takePrefix(std::string_view &text, std::string_view prefix)
{
    if (text.size() < prefix.size() || std::memcmp(text.data(), prefix.data(), prefix.size()) != 0)
        return false;
    text.remove_prefix(prefix.size());
    return true;
}

/// Removes and returns the characters before the first quotation mark or backslash.
std::string_view takePlainText(std::string_view &text)
{
    size_t length = 0;
    while (length < text.size() && text[length] != '"' && text[length] != '\\')
        ++length;
    return std::exchange(text, text.substr(length)).substr(0, length);
}

/// Removes a number without an exponent, as far as its digits fit a Decimal.
qint64 takeThousandths(std::string_view &text)
{
    constexpr int maxWholeDigits = 12;
    const auto startsWithDigit = [&text] { return !text.empty() && text[0] >= '0' && text[0] <= '9'; };
    const bool isNegative = takePrefix(text, "-");
    qint64 number = 0;
    for (int count = 0; count < maxWholeDigits && startsWithDigit(); ++count, text.remove_prefix(1))
        number = number * 10 + (text[0] - '0');
    number *= 1000;
    if (takePrefix(text, ".")) {
        for (qint64 place = 100; place > 0 && startsWithDigit(); place /= 10, text.remove_prefix(1))
            number += place * (text[0] - '0');
    }
    return isNegative ? -number : number;
}

} // namespace

Instant clockOf(const EntryTime &time)
{
    if (const auto &exact = time.time())
        return exact->instant + exact->utcOffset;
    return clockTimeOf(time.date().addDays(1)) - Milliseconds(1);
}

qint64 encodeClock(const EntryTime &time)
{
    qint64 encoded = toEpochMilliseconds(clockOf(time)) << clockShift;
    if (const auto &exact = time.time())
        encoded += hasTimeFlag + offsetBias + exact->utcOffset.count();
    return encoded;
}

EntryTime decodeClock(qint64 encoded)
{
    const Instant clock = fromEpochMilliseconds(encoded >> clockShift);
    if ((encoded & hasTimeFlag) == 0)
        return EntryTime(OffsetDateTime{clock, {}}).date();
    const std::chrono::minutes offset((encoded & (hasTimeFlag - 1)) - offsetBias);
    return OffsetDateTime{clock - offset, offset};
}

qint64 firstClockOf(QDate day, int dayStartHour)
{
    return toEpochMilliseconds(clockTimeOf(day, std::chrono::hours(dayStartHour))) << clockShift;
}

ValueIterator::ValueIterator(const FieldValue &values)
{
    if (const auto *text = std::get_if<JsonText>(&values))
        m_rest = {text->json.constData(), size_t(text->json.size())};
}

bool ValueIterator::next() { return !isAtEnd() && (readPlainMember() || decodeMember()); }

bool ValueIterator::readPlainMember()
{
    if (isAtEnd())
        return false;
    std::string_view text = m_rest.substr(1);
    if (!takePrefix(text, "\""))
        return false;
    m_key = takePlainText(text);
    if (!takePrefix(text, R"(":{"number":)"))
        return false;
    m_thousandths = takeThousandths(text);
    const bool hasUnit = takePrefix(text, R"(,"unit":")");
    m_unit = hasUnit ? takePlainText(text) : std::string_view();
    if ((hasUnit && !takePrefix(text, "\"")) || !takePrefix(text, "}"))
        return false;
    m_rest = text;
    return true;
}

/// Uses the general parser, which is needed for escape sequences and for the properties of a newer client.
bool ValueIterator::decodeMember()
{
    auto values = decodeEntryValues('{' + QByteArray(m_rest.data() + 1, qsizetype(m_rest.size()) - 1));
    if (!values || values->isEmpty())
        return false;
    const std::string key = values->firstKey().toStdString();
    const Quantity value = values->take(QString(values->firstKey()));
    const std::string unit = value.unit.toStdString();
    m_decoded = key + unit;
    if (!values->isEmpty())
        m_decoded += encodeFieldValue(encodeEntryValues(*values)).toStdString();
    const std::string_view decoded = m_decoded;
    m_key = decoded.substr(0, key.size());
    m_unit = decoded.substr(key.size(), unit.size());
    m_rest = decoded.substr(key.size() + unit.size());
    m_thousandths = value.number.thousandths();
    return true;
}

} // namespace daybook
