#pragma once

#include <DaybookSync/Global>
#include <DaybookSync/Result>

#include <QList>
#include <QLocale>
#include <QString>

#include <compare>
#include <optional>
#include <string_view>

namespace daybook {

/// An exact decimal number with up to three fraction digits and a magnitude of at most 999,999,999,999.999.
///
/// The value is stored in thousandths and is never converted to binary floating point.
class DAYBOOKSYNC_EXPORT Decimal
{
public:
    static constexpr qint64 maximumThousandths = 999'999'999'999'999;

    constexpr Decimal() = default;
    /// Fails with InvalidValue if \p thousandths is out of range.
    static Result<Decimal> fromThousandths(qint64 thousandths);
    /// Parses a JSON number (RFC 8259) exactly, such as `-12.5` or `1.50e1`.
    ///
    /// Fails with InvalidValue instead of rounding if there are more than three significant fraction digits.
    /// `-0` is parsed as 0.
    static Result<Decimal> fromJsonNumber(std::string_view text);
    /// Returns the possible values of the user input \p text, with the interpretation of \p locale first.
    ///
    /// The list is empty if \p text is invalid. It has two elements if a point can be either a group
    /// separator or the decimal separator, as in `1.234` in German. Digits and signs of any script are
    /// accepted. Digits may be grouped in threes or as in \p locale. A point that cannot be a group separator
    /// is the decimal separator.
    static QList<Decimal> parseCandidates(const QString &text, const QLocale &locale);
    /// Parses \p text with a comma as the decimal separator. Use the result only to suggest a correction.
    static std::optional<Decimal> parseWithDecimalComma(const QString &text);
    /// Parses user input. Fails with InvalidValue unless parseCandidates() finds exactly one value.
    static Result<Decimal> fromUserText(const QString &text, const QLocale &locale);

    constexpr qint64 thousandths() const { return m_thousandths; }
    /// Returns the value as a JSON number without an exponent or trailing zeros.
    QString toString() const;
    /// Returns the value with the digits and decimal separator of \p locale, without group separators or
    /// trailing zeros.
    QString toUserText(const QLocale &locale) const;

    constexpr auto operator<=>(const Decimal &) const = default;

private:
    constexpr explicit Decimal(qint64 thousandths) : m_thousandths(thousandths) {}

    qint64 m_thousandths = 0;
};

DAYBOOKSYNC_EXPORT QDebug operator<<(QDebug debug, Decimal value);

} // namespace daybook
