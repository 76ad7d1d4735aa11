#include "models/tracker/valuetext.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

QString formatDuration(Decimal hours, const QLocale &locale)
{
    const qint64 minutes = (std::abs(hours.thousandths()) * 60 + 500) / 1000;
    QLocale digits = locale;
    digits.setNumberOptions(QLocale::OmitGroupSeparator);
    return (hours.thousandths() < 0 && minutes > 0 ? locale.negativeSign() : QString()) +
           digits.toString(minutes / 60) + u':' + digits.toString(minutes % 60 / 10) +
           digits.toString(minutes % 10);
}

Result<Decimal> parseDuration(const QString &text, const QLocale &locale)
{
    const QStringList parts = text.split(u':');
    const auto hours = Decimal::fromUserText(parts.first(), locale);
    const auto minutes = Decimal::fromUserText(parts.last(), locale);
    if (parts.size() != 2 || !hours || hours->thousandths() % 1000 != 0 || !minutes ||
        parts.last().size() != 2 ||
        !std::ranges::all_of(parts.last(), [](QChar digit) { return digit.isDigit(); }) ||
        minutes->thousandths() >= 60'000)
        return Error{ErrorKind::InvalidValue, u"a duration must be hours and minutes, such as 7:30"_s};
    // The sign of "-0:30" is lost in the hours, so append a digit to find it.
    const auto signedHours = Decimal::fromUserText(parts.first() + u'1', locale);
    const int sign = signedHours && signedHours->thousandths() < 0 ? -1 : 1;
    return Decimal::fromThousandths(hours->thousandths() + sign * ((minutes->thousandths() + 30) / 60));
}

} // namespace

QString formatValue(const TrackerField &field, Decimal value, const QLocale &locale)
{
    if (field.isDuration)
        return formatDuration(value, locale);
    QString text = value.toUserText(locale);
    int digitCount = 3;
    for (qint64 rest = value.thousandths(); digitCount > 0 && rest % 10 == 0; rest /= 10)
        --digitCount;
    if (digitCount == 0 && field.decimals > 0)
        text += locale.decimalPoint();
    return text + locale.zeroDigit().repeated(field.decimals.value_or(0) - digitCount);
}

QString withUnit(const QString &number, const QString &unit, const QLocale &locale)
{
    if (unit.isEmpty())
        return number;
    const bool isCurrency =
        std::ranges::any_of(unit, [](QChar c) { return c.category() == QChar::Symbol_Currency; });
    if (!isCurrency || !locale.toCurrencyString(1, unit).startsWith(unit))
        return number + u' ' + unit;
    const qsizetype signLength = !number.isEmpty() && u"+-−"_s.contains(number.front()) ? 1 : 0;
    return QString(number).insert(signLength, unit);
}

QString joinValues(const QList<TrackerField> &fields, const QStringList &numbers, const QLocale &locale)
{
    QStringList groups;
    QStringList group;
    for (qsizetype i = 0; i < fields.size(); ++i) {
        if (!numbers.at(i).isEmpty())
            group += numbers.at(i);
        if (!group.isEmpty() && (i + 1 == fields.size() || fields.at(i + 1).unit != fields.at(i).unit))
            groups += withUnit(std::exchange(group, {}).join(u'/'), fields.at(i).unit, locale);
    }
    return groups.join(u", "_s);
}

QString formatValues(const Tracker &tracker, const EntryFields &entry, const QLocale &locale)
{
    const QList<TrackerField> fields = tracker.visibleFields();
    QStringList numbers;
    for (const TrackerField &field : fields) {
        const auto value = tracker.valueOf(entry, field.key);
        numbers += value ? formatValue(field, *value, locale) : QString();
    }
    return joinValues(fields, numbers, locale);
}

bool mayBeHoursAndMinutes(const QString &text, const QLocale &locale)
{
    static const QRegularExpression pattern(uR"(^\s*\d+\.(?!00)[0-5]\d\s*$)"_s);
    return locale.decimalPoint() != u'.' && text.contains(pattern);
}

Result<Decimal> parseValue(const TrackerField &field, const QString &text, const QLocale &locale)
{
    if (field.isDuration && mayBeHoursAndMinutes(text, locale))
        return Error{ErrorKind::InvalidValue, u"write a duration with a colon or a decimal separator"_s};
    return field.isDuration && text.contains(u':') ? parseDuration(text.trimmed(), locale)
                                                   : Decimal::fromUserText(text, locale);
}

QStringList splitValues(const QString &text)
{
    static const QRegularExpression separator(uR"(\s*[/;]\s*|\s+)"_s);
    return text.trimmed().split(separator);
}

bool mayGroupDigits(const QString &text, const QLocale &locale)
{
    return text.contains(u' ') && locale.groupSeparator().trimmed().isEmpty();
}

QStringList possibleMeanings(const QString &text, qsizetype fieldCount, const QLocale &locale)
{
    static const QRegularExpression groupSpace(uR"((?<![\d.,:])(\d{1,3}) (?=\d{3}(?![\d:])))"_s);
    if (!mayGroupDigits(text, locale) || !text.contains(groupSpace))
        return {text};
    const QString grouped = QString(text).replace(groupSpace, u"\\1"_s);
    const QString separate = QString(text).replace(groupSpace, u"\\1/"_s);
    return splitValues(separate).size() > fieldCount ? QStringList{grouped} : QStringList{grouped, separate};
}

Result<void> parseValues(const Tracker &tracker, const QString &text, EntryFields &entry,
                         const QLocale &locale)
{
    const QList<TrackerField> fields = tracker.visibleFields();
    const QStringList meanings = possibleMeanings(text, fields.size(), locale);
    if (meanings.size() > 1)
        return Error{ErrorKind::InvalidValue, u"write either %1"_s.arg(meanings.join(" or "_L1))};
    // With one field, a space can be a group separator in any locale.
    const QStringList texts =
        fields.size() == 1 && !text.contains(u'/') ? QStringList{text} : splitValues(meanings.first());
    if (texts.size() > fields.size())
        return Error{
            ErrorKind::InvalidValue,
            u"%1 values were given, but the tracker has only %2"_s.arg(texts.size()).arg(fields.size())};
    EntryFields parsed = entry;
    for (qsizetype i = 0; i < fields.size(); ++i) {
        std::optional<Decimal> value;
        if (i == 0 || !texts.value(i).isEmpty()) {
            TRY_ASSIGN(value, parseValue(fields.at(i), texts.at(i), locale));
        }
        tracker.setValue(parsed, fields.at(i).key, value);
    }
    entry = parsed;
    return {};
}

} // namespace daybook
