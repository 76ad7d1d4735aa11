#pragma once

#include "sync/core/result.h"

#include <QList>
#include <QLocale>
#include <QString>

#include <compare>
#include <optional>
#include <string_view>

namespace daybook {

/// An exact decimal number with at most three fraction digits and an absolute value of at most
/// 999,999,999,999.999. It never passes through a binary floating-point number.
class Decimal
{
public:
    static constexpr qint64 maximumThousandths = 999'999'999'999'999;

    constexpr Decimal() = default;
    /// Refuses what is out of range.
    static Result<Decimal> fromThousandths(qint64 thousandths);
    /// Reads a JSON number (RFC 8259: `-12.5`, `1.50e1`; no leading plus, zero or point) exactly. Trailing
    /// zeros of the fraction do not count; a fourth fraction digit other than zero is refused, never rounded.
    /// `-0` is 0.
    static Result<Decimal> fromJsonNumber(std::string_view text);
    /// What a text that a person typed or pasted can mean, the locale's own way of reading it first: nothing
    /// where it is no value, two where a point may group as well as begin the decimals (`1.234` in German).
    /// Digits and signs of any script; groups by three or as the locale has them; a point always begins
    /// decimals where it cannot group.
    static QList<Decimal> parseCandidates(const QString &text, const QLocale &locale);
    /// What it means to people whose decimals begin with a comma: where there is no other reading, something
    /// to ask about, never to take.
    static std::optional<Decimal> parseWithDecimalComma(const QString &text);
    /// The only reading; what has two is refused rather than guessed.
    static Result<Decimal> fromUserText(const QString &text, const QLocale &locale);

    constexpr qint64 thousandths() const { return m_thousandths; }
    /// JSON form: no exponent, no trailing zeros, no `-0`.
    QString toString() const;
    /// For people: the locale's decimal separator and digits, no group separators, no trailing zeros.
    QString toUserText(const QLocale &locale) const;

    constexpr auto operator<=>(const Decimal &) const = default;

private:
    constexpr explicit Decimal(qint64 thousandths) : m_thousandths(thousandths) {}

    qint64 m_thousandths = 0;
};

} // namespace daybook
