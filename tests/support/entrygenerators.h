#pragma once

#include "models/entry/entry.h"
#include "sync/internal/protocol/fieldcodec.h"
#include "sync/record/fieldsjson.h"

#include <rapidcheck.h>

#include <ostream>

namespace daybook {

namespace gen = rc::gen;

// RapidCheck generators for entries.

/// Generates storable text: any Unicode except U+0000, U+FFFE, U+FFFF and surrogates. Favors ASCII and
/// U+FEFF, which a decoder could mistake for a byte order mark.
inline rc::Gen<QString> arbitraryText(int maxCodePoints)
{
    const auto codePoint = gen::weightedOneOf<char32_t>({{4, gen::inRange<char32_t>(0x01, 0x80)},
                                                         {1, gen::inRange<char32_t>(0x80, 0xD800)},
                                                         {1, gen::inRange<char32_t>(0xE000, 0xFFFE)},
                                                         {1, gen::inRange<char32_t>(0x10000, 0x110000)},
                                                         {1, gen::just<char32_t>(0xFEFF)}});
    return gen::map(gen::container<std::u32string>(codePoint), [maxCodePoints](const std::u32string &points) {
        return QString::fromStdU32String(points.substr(0, static_cast<size_t>(maxCodePoints)));
    });
}

inline rc::Gen<Decimal> arbitraryValue()
{
    constexpr qint64 limit = Decimal::maximumThousandths;
    const auto thousandths =
        gen::oneOf(gen::inRange<qint64>(-limit, limit + 1), gen::inRange<qint64>(-2000, 2000),
                   gen::element<qint64>(-limit, limit, 0));
    return gen::map(thousandths, [](qint64 value) { return *Decimal::fromThousandths(value); });
}

/// Generates timestamps that fall within the years 0001 to 9999 at every UTC offset.
inline rc::Gen<OffsetDateTime> arbitraryTime()
{
    constexpr qint64 first = -62'135'510'400; // 0001-01-02T00:00:00Z in seconds
    constexpr qint64 end = 253'402'214'400;   // 9999-12-31T00:00:00Z
    const auto wholeSeconds =
        gen::map(gen::inRange<qint64>(first, end), [](qint64 seconds) { return seconds * 1000; });
    return gen::apply(
        [](qint64 epochMs, int offset) {
            return OffsetDateTime{fromEpochMilliseconds(epochMs), std::chrono::minutes(offset)};
        },
        gen::oneOf(wholeSeconds, gen::inRange<qint64>(first * 1000, end * 1000)), gen::inRange(-1439, 1440));
}

inline rc::Gen<RecordId> arbitraryEntryId()
{
    return gen::map(gen::arbitrary<quint32>(), [](quint32 bits) {
        return RecordId(QUuid(bits, 0xFEDC, 0x4000, 0x80, 0, 0, 0, 0, 0, 0, 1));
    });
}

/// Generates entries with one value and a time.
inline rc::Gen<EntryFields> arbitraryFields()
{
    return gen::apply(
        [](const RecordId &trackerId, Decimal value, OffsetDateTime at, const QString &label,
           const QString &note) {
            return EntryFields{trackerId, at, {{QStringLiteral("value"), Quantity(value, {})}}, note, label};
        },
        arbitraryEntryId(), arbitraryValue(), arbitraryTime(), arbitraryText(maximumLabelCodePoints),
        arbitraryText(maximumNoteCodePoints));
}

/// Generates fields from a very small domain. Two samples are often equal, or differ only in how the same
/// text is split between label and note.
inline rc::Gen<EntryFields> similarFields()
{
    const auto text = gen::map(gen::element<std::string>("", "a", "b", "ab"),
                               [](const std::string &ascii) { return QString::fromStdString(ascii); });
    return gen::apply(
        [](qint64 value, qint64 epochMs, int offset, const QString &label, const QString &note) {
            return EntryFields{RecordId::derived({}, "tracker"),
                               OffsetDateTime{fromEpochMilliseconds(epochMs), std::chrono::minutes(offset)},
                               {{QStringLiteral("value"), Quantity(*Decimal::fromThousandths(value), {})}},
                               note,
                               label};
        },
        gen::inRange<qint64>(0, 2), gen::inRange<qint64>(0, 2), gen::inRange(0, 2), text, text);
}

inline void showValue(const EntryFields &fields, std::ostream &out)
{
    out << encodeFields(fields).toStdString();
}
inline void showValue(const RecordId &id, std::ostream &out) { out << id.toString().toStdString(); }

} // namespace daybook
