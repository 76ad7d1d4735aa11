#include "models/tracker/trackerdisplay.h"

#include "models/entry/entryscan.h"
#include "models/entry/fieldtext.h"
#include "models/entry/paymentshares.h"
#include "models/tracker/valuetext.h"
#include "sync/internal/textsearch.h"

#include <QRegularExpression>

#include <cmath>
#include <map>
#include <mutex>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Converts stored values to their display units in floating point. It is thread-safe.
class DisplayConverter
{
public:
    /// Applies to the values of one field in one unit. The default keeps a number as it is.
    struct Conversion
    {
        TrackerField field = {};
        bool isFirstField = false;
        double factor = 1;
        double offset = 0;

        double operator()(const ValueIterator &value) const
        {
            return double(value.thousandths()) / 1000 * factor + offset;
        }
    };

    explicit DisplayConverter(QHash<QString, QList<TrackerField>> fields) : m_fields(std::move(fields)) {}

    /// The result is valid as long as this object.
    const Conversion &conversionFor(const QString &trackerId, const ValueIterator &value)
    {
        const std::scoped_lock lock(m_mutex);
        const auto [position, isNew] =
            m_conversions.try_emplace({std::string(value.key()), std::string(value.unit()), trackerId});
        const auto &[key, unit, tracker] = position->first;
        if (isNew)
            position->second =
                create(m_fields.value(tracker), QString::fromStdString(key), QString::fromStdString(unit));
        return position->second;
    }

private:
    static Conversion create(const QList<TrackerField> &fields, const QString &key, const QString &unit)
    {
        const auto field = std::ranges::find(fields, key, &TrackerField::key);
        const bool isFirstField = field == fields.begin(); // This is also true for an unknown tracker.
        if (field == fields.end() || !field->accepts(unit))
            return {.isFirstField = isFirstField};
        const UnitConversion exact = conversionBetween(unit, field->displayUnit()).value_or(UnitConversion());
        return {*field, isFirstField, exact.factor.toDouble(), exact.offset.toDouble()};
    }

    QHash<QString, QList<TrackerField>> m_fields;
    std::mutex m_mutex;
    std::map<std::tuple<std::string, std::string, QString>, Conversion> m_conversions;
};

/// One meaning of a search word as a number without a sign.
struct SearchedNumber
{
    QString word;
    double magnitude = 0;
    bool isDuration = false;

    bool matches(const DisplayConverter::Conversion &conversion, const ValueIterator &value) const
    {
        const double shown = std::abs(conversion(value));
        if (std::abs(shown - magnitude) >= 1)
            return false;
        if (isDuration)
            return conversion.field.isDuration() && std::round(shown * 3600) == std::round(magnitude * 3600);
        // A list rounds a converted value to fewer digits.
        const Rational millionths(std::llround(shown * 1e6), 1'000'000);
        const bool isRounded = conversion.factor != 1 && !conversion.field.isDuration();
        const int decimals = isRounded ? shownDecimals(conversion.field, millionths) : 3;
        const double rounded = millionths.toString(decimals).toDouble();
        return rounded == magnitude || std::floor(rounded) == magnitude;
    }
};

QList<SearchedNumber> searchedNumbers(const QString &search)
{
    static const QRegularExpression duration(uR"(\A(\d+):(\d\d)(?::(\d\d))?\z)"_s);
    QList<SearchedNumber> numbers;
    for (const QStringList words = search.simplified().split(u' '); const QString &word : words) {
        if (const QRegularExpressionMatch match = duration.match(word); match.hasMatch()) {
            const auto part = [&match](int index) { return match.captured(index).toDouble(); };
            numbers.append({word, part(1) + part(2) / 60 + part(3) / 3600, true});
        }
        for (const Decimal number : Decimal::parseCandidates(word, QLocale()))
            numbers.append({word, double(std::abs(number.thousandths())) / 1000});
    }
    return numbers;
}

/// Returns true if the entry with these stored fields has a share whose foldCase() label is \p folded.
bool hasShare(const FieldValue &label, const FieldValue &parts, const FieldValue &values,
              const QString &folded)
{
    if (!std::holds_alternative<JsonText>(parts))
        return foldCase(storedTextOf(label)) == folded;
    qint64 amount = 0;
    for (ValueIterator value(values); amount == 0 && value.next();)
        amount = value.thousandths();
    return std::ranges::any_of(
        sharesOf(amount, decodeParts(parts), storedTextOf(label)),
        [&folded](const PaymentShare &share) { return foldCase(share.label) == folded; });
}

} // namespace

TrackerDisplay::TrackerDisplay(const TrackerList &trackers)
{
    for (const Tracker &tracker : trackers.all()) {
        const QString id = tracker.id.toString();
        m_titles.insert(id, tracker.title());
        m_fields.insert(id, tracker.visibleFields());
    }
}

Query TrackerDisplay::search(const Query &query, const QString &words,
                             const std::optional<QString> &label) const
{
    if (words.isEmpty() && !label)
        return query;
    // SQLite cannot look into the parts, so the search also selects the label.
    const auto hasLabel = [folded = foldCase(label.value_or(QString()))](Query::Values values) {
        return hasShare(values[0], values[1], values[2], folded);
    };
    const QStringList labelFields{u"label"_s, u"parts"_s, u"values"_s};
    if (TextSearch(words).isEmpty() && label) {
        return query.search(u"yes"_s, labelFields, [hasLabel](Query::Values values) {
            return hasLabel(values) ? u"yes"_s : QString();
        });
    }

    QStringList fields{u"tracker"_s, u"parts"_s, u"note"_s};
    for (const Field &field : additionalEntryFields())
        fields += field.name;
    const QList<SearchedNumber> numbers = searchedNumbers(words);
    if (!numbers.isEmpty())
        fields << u"values"_s << u"replacedReadings"_s;
    const auto textOf = [titles = m_titles, numbers,
                         converter = std::make_shared<DisplayConverter>(m_fields)](Query::Values values) {
        constexpr qsizetype usualLength = 100;
        const QString trackerId = storedTextOf(values.front());
        QString text;
        text.reserve(usualLength);
        text += QStringView(titles.value(trackerId));
        if (std::holds_alternative<JsonText>(values[1]))
            text.append(u' ').append(decodeParts(values[1]).keys().join(u' '));
        for (const FieldValue &stored : values.subspan(2)) {
            text.append(u' ').append(storedTextOf(stored));
            for (ValueIterator value(stored); value.next();) {
                const auto &conversion = converter->conversionFor(trackerId, value);
                for (const SearchedNumber &number : numbers) {
                    if (number.matches(conversion, value))
                        text.append(number.word).append(u' ');
                }
            }
        }
        return text;
    };
    if (!label)
        return query.search(words, fields, textOf);
    return query.search(words, labelFields + fields, [=](Query::Values values) {
        return hasLabel(values) ? textOf(values.subspan(size_t(labelFields.size()))) : QString();
    });
}

Query TrackerDisplay::orderByTitle(const Query &query, Qt::SortOrder direction) const
{
    return query.orderBy({u"tracker"_s}, direction, [titles = m_titles](Query::Values values) {
        return FieldValue(titles.value(storedTextOf(values.front())));
    });
}

Query TrackerDisplay::orderByValue(const Query &query, const QString &fieldKey, Qt::SortOrder direction) const
{
    const auto numberOf = [key = fieldKey.toStdString(), converter = std::make_shared<DisplayConverter>(
                                                             m_fields)](Query::Values values) -> FieldValue {
        constexpr int digits = 15; // Hides the binary error, so that 100 g equals 0.1 kg.
        for (ValueIterator value(values.back()); value.next();) {
            const auto &conversion = converter->conversionFor(storedTextOf(values.front()), value);
            const bool isSortField = key.empty() ? conversion.isFirstField : value.key() == key;
            if (isSortField)
                return JsonText{QByteArray::number(conversion(value), 'g', digits)};
        }
        return {};
    };
    return query.orderBy({u"tracker"_s, u"values"_s}, direction, numberOf);
}

} // namespace daybook
