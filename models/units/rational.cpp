#include "models/units/rational.h"

#include <QRegularExpression>
#include <boost/multiprecision/cpp_int.hpp>

namespace daybook {

struct Rational::Private
{
    using Integer = boost::multiprecision::number<boost::multiprecision::cpp_int_backend<>,
                                                  boost::multiprecision::et_off>;

    Integer numerator = 0;
    Integer denominator = 1; ///< positive

    /// Returns the magnitude multiplied by \p factor and rounded half up.
    Integer roundedMagnitude(const Integer &factor) const
    {
        return (boost::multiprecision::abs(numerator) * factor * 2 + denominator) / (denominator * 2);
    }
};

Rational::Rational(qint64 numerator, qint64 denominator)
    : d(std::make_shared<const Private>(Private{numerator, denominator}))
{
    Q_ASSERT(denominator > 0);
}

/// Reduces the fraction, so that the denominator of a long sum stays small.
Rational::Rational(Private value)
{
    const Private::Integer divisor = gcd(value.numerator, value.denominator) * value.denominator.sign();
    value.numerator /= divisor;
    value.denominator /= divisor;
    d = std::make_shared<const Private>(std::move(value));
}

std::optional<Rational> Rational::fromUserText(const QString &text, const QLocale &locale)
{
    if (const auto number = Decimal::fromUserText(text, locale))
        return Rational(*number);
    // Four or more digits cannot be a group.
    static const QRegularExpression pattern(QStringLiteral(R"(\A\s*(-?[0-9]{1,9})([.,])([0-9]{4,6})\s*\z)"));
    const QRegularExpressionMatch match = pattern.match(text);
    if (!match.hasMatch() || (match.captured(2) != u"." && match.captured(2) != locale.decimalPoint()))
        return {};
    return Rational((match.captured(1) + match.captured(3).leftJustified(6, u'0')).toLongLong(), 1'000'000);
}

const Rational::Private &Rational::data() const
{
    static const Private zero;
    return d ? *d : zero;
}

int Rational::sign() const { return data().numerator.sign(); }

Rational Rational::rounded() const { return Rational(Private{data().roundedMagnitude(1) * sign(), 1}); }

double Rational::toDouble() const
{
    return data().numerator.convert_to<double>() / data().denominator.convert_to<double>();
}

QString Rational::toString(int maxDecimals, int minDecimals) const
{
    Private::Integer factor = 1;
    for (int digit = 0; digit < maxDecimals; ++digit)
        factor *= 10;
    const Private::Integer magnitude = data().roundedMagnitude(factor);
    QString text = QString::fromStdString(magnitude.str()).rightJustified(maxDecimals + 1, u'0');
    int decimals = maxDecimals;
    for (; decimals > minDecimals && text.endsWith(u'0'); --decimals)
        text.chop(1);
    if (decimals > 0)
        text.insert(text.size() - decimals, u'.');
    if (sign() < 0 && magnitude != 0)
        text.prepend(u'-');
    return text;
}

Rational Rational::operator+(const Rational &other) const
{
    const Private &a = data();
    const Private &b = other.data();
    return Rational(
        Private{a.numerator * b.denominator + b.numerator * a.denominator, a.denominator * b.denominator});
}

Rational Rational::operator-(const Rational &other) const
{
    const Private &a = data();
    const Private &b = other.data();
    return Rational(
        Private{a.numerator * b.denominator - b.numerator * a.denominator, a.denominator * b.denominator});
}

Rational Rational::operator*(const Rational &other) const
{
    return Rational(
        Private{data().numerator * other.data().numerator, data().denominator * other.data().denominator});
}

Rational Rational::operator/(const Rational &divisor) const
{
    Q_ASSERT(divisor.sign() != 0);
    return Rational(Private{data().numerator * divisor.data().denominator,
                            data().denominator * divisor.data().numerator});
}

std::strong_ordering Rational::operator<=>(const Rational &other) const
{
    return (data().numerator * other.data().denominator)
               .compare(other.data().numerator * data().denominator) <=> 0;
}

} // namespace daybook
