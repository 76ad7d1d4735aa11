#pragma once

#include "models/entry/entrytime.h"

#include <DaybookSync/Fields>

#include <string_view>

/// \file
/// The means to query and read many entries without converting each of them to EntryFields.

namespace daybook {

/// The derived field of entryCollection() that has EntryTime::sortKey(). It is indexed, also by tracker.
inline constexpr QLatin1StringView sortKeyField{"sortKey"};
/// The derived field of entryCollection() that has the result of encodeClock().
inline constexpr QLatin1StringView clockField{"clock"};

/// Returns the date and time that the entry's own clock showed, read as UTC. Without a time, that is the end
/// of the date.
Instant clockOf(const EntryTime &time);
/// Returns \p time as one number that sorts like clockOf().
qint64 encodeClock(const EntryTime &time);
EntryTime decodeClock(qint64 encoded); ///< reverses encodeClock()
/// Returns the lowest result of encodeClock() for the entries whose EntryTime::day() is \p day.
qint64 firstClockOf(QDate day, int dayStartHour);

/// Returns \p value if it is text, and otherwise an empty string.
inline QString storedTextOf(const FieldValue &value)
{
    const auto *text = std::get_if<QString>(&value);
    return text ? *text : QString();
}

/// Steps through the stored result of encodeEntryValues(), many times faster than decodeEntryValues().
class ValueIterator
{
public:
    /// \p values must outlive this object. It has no members unless it is a JSON object of quantities.
    explicit ValueIterator(const FieldValue &values);
    Q_DISABLE_COPY_MOVE(ValueIterator)
    ~ValueIterator() = default;

    /// Advances to the next value, and returns false at the end. The first call reads the first value.
    bool next();
    /// Works like next() for a member such as `"weight":{"number":72.4,"unit":"kg"}`. Returns false and stays
    /// in place for any other form.
    bool readPlainMember();
    bool isAtEnd() const { return m_rest.size() <= 1; }

    std::string_view key() const { return m_key; }   ///< in UTF-8; valid until next() is called
    std::string_view unit() const { return m_unit; } ///< like key()
    qint64 thousandths() const { return m_thousandths; }

private:
    bool decodeMember();

    std::string_view m_rest; ///< starts with the brace or comma before the next member
    std::string_view m_key;
    std::string_view m_unit;
    qint64 m_thousandths = 0;
    std::string m_decoded; ///< the storage of the views after decodeMember()
};

} // namespace daybook
