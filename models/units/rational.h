#pragma once

#include <DaybookSync/Decimal>

#include <memory>

namespace daybook {

/// An exact fraction of unlimited size. Immutable, cheap to copy, and usable in any thread.
class Rational
{
public:
    Rational() = default;
    /// \p denominator must be positive.
    explicit Rational(qint64 numerator, qint64 denominator = 1);
    explicit Rational(Decimal value) : Rational(value.thousandths(), 1000) {}
    /// Parses user input like Decimal::fromUserText(), but with up to six fraction digits.
    static std::optional<Rational> fromUserText(const QString &text, const QLocale &locale);

    int sign() const; ///< -1, 0 or 1
    Rational abs() const { return sign() < 0 ? Rational() - *this : *this; }
    /// Returns the nearest integer, rounding half away from zero.
    Rational rounded() const;
    /// Returns an approximation. Use it only for drawing.
    double toDouble() const;
    /// Rounds half away from zero to \p maxDecimals fraction digits, and returns a JSON number without an
    /// exponent. Trailing zeros are omitted down to \p minDecimals digits.
    QString toString(int maxDecimals = 3, int minDecimals = 0) const;

    Rational operator+(const Rational &other) const;
    Rational operator-(const Rational &other) const;
    Rational operator*(const Rational &other) const;
    Rational operator/(const Rational &divisor) const; ///< \p divisor must not be 0
    std::strong_ordering operator<=>(const Rational &other) const;
    bool operator==(const Rational &other) const { return std::is_eq(*this <=> other); }

private:
    struct Private;
    explicit Rational(Private value);
    const Private &data() const;

    std::shared_ptr<const Private> d; ///< can be null if the value is 0
};

} // namespace daybook
