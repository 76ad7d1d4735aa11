#include "models/tracker/calculator.h"
#include "models/units/height.h"

#include <QRegularExpression>

#include <cmath>
#include <deque>
#include <muParser.h>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Results must be smaller, so that their millionths fit into 64 bits.
constexpr double resultLimit = 1e12;

/// A field in a stored formula, which has the form `{KEY@UNIT}`.
struct Reference
{
    QString text;
    QString key;
    QString unit;
};

QList<Reference> referencesIn(const QString &formula)
{
    static const QRegularExpression pattern(uR"(\{([^{}@]*)@([^{}]*)\})"_s);
    QList<Reference> references;
    for (const QRegularExpressionMatch &match : pattern.globalMatch(formula)) {
        if (std::ranges::find(references, match.captured(), &Reference::text) == references.end())
            references.append({match.captured(), match.captured(1), match.captured(2)});
    }
    return references;
}

/// Returns the fields to which a formula can refer, visible ones first.
QList<TrackerField> namedFields(const Tracker &tracker)
{
    QList<TrackerField> fields;
    for (const CalculatedField &calculated : tracker.calculatedFields)
        fields += calculated.toField();
    fields += tracker.fields;
    std::ranges::stable_sort(fields, {}, &TrackerField::isHidden);
    return fields;
}

std::optional<TrackerField> namedField(const Tracker &tracker, const QString &key)
{
    const QList<TrackerField> fields = namedFields(tracker);
    const auto found = std::ranges::find(fields, key, &TrackerField::key);
    return found == fields.end() ? std::nullopt : std::optional(*found);
}

/// Returns \p value in the unit of the constant \p field, or no value if it cannot be converted.
std::optional<Rational> inCurrentUnit(const CalculatedField &field, const ConstantValue &value)
{
    const auto conversion = conversionBetween(value.unit, field.unit);
    return conversion ? std::optional((*conversion)(value.number)) : std::nullopt;
}

/// Returns the conversion from \p source to the unit of \p reference. A reference without a unit uses the
/// display unit.
std::optional<UnitConversion> conversionFor(const Reference &reference, const TrackerField &source)
{
    const QString unit = reference.unit.isEmpty() ? source.displayUnit() : reference.unit;
    return conversionBetween(source.displayUnit(), unit);
}

void setConstant(CalculatedField &field, const Rational &number, QDate from)
{
    if (field.constants.isEmpty())
        from = {};
    else if (from.isNull())
        from = field.constants.last().from;
    field.formula.clear();
    insertSetting(field.constants, {from, number, field.unit});
}

bool isOdometer(const Tracker &tracker, const TrackerField &field)
{
    return field.key == Calculator::odometerKey && tracker.aggregationOf(field) == TrackerKind::Meter &&
           tracker.field(Calculator::fuelKey);
}

/// Returns true if the stored \p formula has no operator other than `+`, and no function.
bool onlyAdds(const QString &formula)
{
    static const QRegularExpression pattern(uR"(^(\{[^{}]*\}|[\d.+() ])*$)"_s);
    return formula.contains(pattern);
}

/// Decides Calculator::isRatio() at the first sample where an amount affects the result. At other samples, a
/// formula such as `max(0; Hours - 8)` is flat, and would look like a ratio. \p amounts has indexes of
/// inputs.
bool dependsOnlyOnProportions(const Calculator &calculator, const QList<qsizetype> &amounts)
{
    constexpr int maxSamples = 100;
    QList<double> sample(calculator.inputs().size());
    for (int round = 0; round < maxSamples && !amounts.isEmpty(); ++round) {
        // Irrational numbers avoid special cases. Later rounds spread them over eight orders of magnitude.
        for (qsizetype i = 0; i < sample.size(); ++i) {
            const double seed = std::sqrt(double(i) * 10 + 7);
            sample[i] = seed * std::pow(10, std::fmod(seed * round * 8 + 3, 8) - 3);
        }
        const std::optional<double> result = calculator.evaluate(sample, {});
        const auto keepsResult = [&](const QList<qsizetype> &scaledInputs, double factor) {
            QList<double> scaled = sample;
            for (const qsizetype index : scaledInputs)
                scaled[index] *= factor;
            const std::optional<double> other = calculator.evaluate(scaled, {});
            return result && other && qFuzzyCompare(*result, *other);
        };
        const auto hasEffect = [&keepsResult](qsizetype index) { return !keepsResult({index}, 1.001); };
        if (result && std::ranges::any_of(amounts, hasEffect))
            return keepsResult(amounts, 2);
    }
    return false;
}

/// Returns the unit that the name of \p source means in a new formula for \p edited. A BMI is defined in
/// fixed units, so it keeps those of its current formula.
QString impliedUnit(const CalculatedField &edited, const TrackerField &source)
{
    QStringList units;
    if (edited.key == u"bmi" || edited.name.compare(u"BMI", Qt::CaseInsensitive) == 0) {
        for (const Reference &reference : referencesIn(edited.formula)) {
            if (reference.key == source.key && !reference.unit.isEmpty() && conversionFor(reference, source))
                units += reference.unit;
        }
    }
    return units.size() == 1 ? units.first() : source.displayUnit();
}

/// Removes a unit in brackets from the start of \p text, and returns it. Returns impliedUnit() if there is
/// none.
Result<QString> takeUnit(QString &text, const CalculatedField &edited, const TrackerField &field)
{
    static const QRegularExpression pattern(uR"(^ ?\[([^\]]*)\])"_s);
    const QRegularExpressionMatch match = pattern.match(text);
    if (!match.hasMatch())
        return impliedUnit(edited, field);
    const QString unit = canonicalUnit(match.captured(1).trimmed());
    if (!conversionBetween(field.displayUnit(), unit))
        return Error{ErrorKind::InvalidValue,
                     Calculator::tr("“%1” cannot be converted to “%2”. Use another unit, or omit it.")
                         .arg(field.name, unit)};
    text.remove(0, match.capturedLength());
    return unit;
}

mu::string_type toParserText(const QString &text)
{
    const QByteArray ascii = text.toLatin1();
    return {ascii.begin(), ascii.end()};
}

} // namespace

struct Calculator::Private
{
    /// A variable of a parser.
    struct Variable
    {
        const double *source; ///< in `values`
        double factor;
        double offset;
        double value = 0;
    };
    /// The value of a constant from a certain day.
    struct DatedNumber
    {
        QDate from;
        double number;
    };
    /// Computes one calculated field.
    struct Step
    {
        double *result = nullptr; ///< in `values`
        std::deque<Variable> variables;
        mu::Parser parser;
        QList<DatedNumber> constants; ///< replace the parser; the first has no date
    };

    Tracker tracker;
    int decimals = 0;
    std::map<QString, double> values;         ///< by field key
    std::vector<std::unique_ptr<Step>> steps; ///< each follows the steps on which it depends
    QList<TrackerField> inputs;
    QString problem;
    QList<qsizetype> amounts; ///< the indexes in `inputs` of the amounts and the odometer
    bool isRatio = false;
    bool isPureSum = true; ///< all steps only add, and all inputs are amounts

    void addStep(const CalculatedField &field, QStringList dependents);
};

/// \p dependents are the keys of the fields that wait for the result of \p field.
void Calculator::Private::addStep(const CalculatedField &field, QStringList dependents)
{
    dependents += field.key;
    auto step = std::make_unique<Step>();
    isPureSum = isPureSum && onlyAdds(field.formula);
    if (field.isConstant() && !field.constants.isEmpty()) {
        for (const ConstantValue &constant : field.constants) {
            const auto converted = inCurrentUnit(field, constant);
            const double number = converted ? converted->toDouble() : qQNaN();
            step->constants.append({constant.from, number});
        }
        step->constants.first().from = {};
        step->result = &values[field.key];
        return steps.push_back(std::move(step));
    }
    QString expression = field.formula;
    for (const Reference &reference : referencesIn(field.formula)) {
        const auto source = namedField(tracker, reference.key);
        const CalculatedField *calculated = tracker.calculatedField(reference.key);
        const auto conversion = source ? conversionFor(reference, *source) : std::nullopt;
        if (!source)
            problem =
                tr("The formula of “%1” uses a field that was removed. Correct the formula.").arg(field.name);
        else if (dependents.contains(reference.key))
            problem = tr("The formula of “%1” refers to itself. Use other fields.").arg(source->name);
        else if (!conversion)
            problem = tr("The formula of “%1” expects “%2” in %3. Check that the formula and its unit suit "
                         "the new unit.")
                          .arg(field.name, source->name, reference.unit);
        else if (!calculated && tracker.aggregationOf(*source) == TrackerKind::Meter &&
                 !isOdometer(tracker, *source))
            problem =
                tr("A formula cannot use the meter “%1”. Add a field for the amount since the last entry.")
                    .arg(source->name);
        else if (calculated && !values.contains(reference.key))
            addStep(*calculated, dependents);
        if (!problem.isEmpty())
            return;
        const QString name = u"v%1"_s.arg(step->variables.size());
        step->variables.push_back(
            {&values[reference.key], conversion->factor.toDouble(), conversion->offset.toDouble()});
        step->parser.DefineVar(toParserText(name), &step->variables.back().value);
        expression.replace(reference.text, u' ' + name + u' ');
    }
    step->result = &values[field.key];
    try {
        step->parser.SetExpr(toParserText(expression.replace(u';', u',')));
        step->parser.Eval();
        if (step->parser.GetNumResults() == 1)
            return steps.push_back(std::move(step));
    } catch (const mu::Parser::exception_type &error) {
        if (error.GetCode() == mu::ecMISSING_PARENS || error.GetCode() == mu::ecUNEXPECTED_PARENS) {
            problem =
                tr("The parentheses in the formula of “%1” do not match. Correct them.").arg(field.name);
            return;
        }
    }
    if (expression.isEmpty())
        problem = tr("Enter a number or a formula for “%1”.").arg(field.name);
    else
        problem = tr("The formula of “%1” is incomplete. Put +, -, *, / or ^ between each two values.")
                      .arg(field.name);
}

Calculator::Calculator(const Tracker &tracker, const QString &fieldKey) : d(std::make_shared<Private>())
{
    d->tracker = tracker;
    d->decimals = tracker.calculatedField(fieldKey)->decimals;
    d->addStep(*tracker.calculatedField(fieldKey), {});
    for (const TrackerField &field : tracker.fields) {
        if (!d->values.contains(field.key) || tracker.calculatedField(field.key))
            continue;
        if (tracker.aggregationOf(field) == TrackerKind::Amount || isOdometer(tracker, field))
            d->amounts += d->inputs.size();
        d->isPureSum = d->isPureSum && tracker.aggregationOf(field) == TrackerKind::Amount;
        d->inputs += field;
    }
    d->isRatio = dependsOnlyOnProportions(*this, d->amounts);
}

QString Calculator::problem() const { return d->problem; }

QList<TrackerField> Calculator::inputs() const { return d->inputs; }

bool Calculator::usesOdometer() const
{
    return std::ranges::any_of(d->inputs, std::bind_front(isOdometer, std::cref(d->tracker)));
}

bool Calculator::isRatio() const { return d->isRatio; }

TrackerKind Calculator::kind() const
{
    const bool isSummed = !d->amounts.isEmpty() && !d->isRatio;
    return isSummed ? TrackerKind::Amount : TrackerKind::Measurement;
}

std::optional<QList<double>> Calculator::completed(const QList<std::optional<double>> &values) const
{
    const qsizetype emptyCount = values.count(std::nullopt);
    if (emptyCount > 0 && (!d->isPureSum || emptyCount == values.size()))
        return {};
    QList<double> numbers;
    for (const std::optional<double> &value : values)
        numbers += value.value_or(0);
    return numbers;
}

std::optional<double> Calculator::evaluate(const QList<double> &values, QDate day) const
{
    if (!d->problem.isEmpty() || values.size() != d->inputs.size())
        return {};
    for (qsizetype i = 0; i < values.size(); ++i)
        d->values[d->inputs.at(i).key] = values[i];
    for (const auto &step : d->steps) {
        for (Private::Variable &variable : step->variables)
            variable.value = *variable.source * variable.factor + variable.offset;
        // The first evaluation has found all syntax errors.
        *step->result =
            step->constants.isEmpty() ? step->parser.Eval() : settingOn(step->constants, day)->number;
        if (!std::isfinite(*step->result) || std::abs(*step->result) >= resultLimit)
            return {};
    }
    return *d->steps.back()->result;
}

std::optional<Rational> Calculator::valueOf(const EntryFields &entry) const
{
    if (usesOdometer())
        return {};
    QList<std::optional<double>> values;
    for (const TrackerField &field : std::as_const(d->inputs)) {
        const auto value = field.toDisplay(entry.value(field.key));
        if (!value && entry.values.contains(field.key))
            return {};
        values += value ? std::optional(value->toDouble()) : std::nullopt;
    }
    const auto numbers = completed(values);
    const auto result = numbers ? evaluate(*numbers, entry.recordedAt.date()) : std::nullopt;
    if (!result)
        return {};
    // Millionths remove the binary error, which could round 1.005 down.
    const Rational factor(std::llround(std::pow(10, d->decimals)));
    return (Rational(std::llround(*result * 1e6), 1'000'000) * factor).rounded() / factor;
}

Result<QString> Calculator::parseFormula(const Tracker &tracker, const QString &fieldKey, const QString &text,
                                         const QLocale &locale)
{
    static const QRegularExpression tokenPattern(
        uR"((?<number>\d(?:[\d.,]*\d)?)|[\p{L}\p{M}_][\p{L}\p{M}\p{Nd}_]*|.)"_s);
    static const QMap<QString, QString> synonyms{{u"×"_s, u"*"_s},  {u"÷"_s, u"/"_s},  {u"−"_s, u"-"_s},
                                                 {u"²"_s, u"^2"_s}, {u"³"_s, u"^3"_s}, {u","_s, u";"_s}};
    static const QStringList symbols = u" |+|-|*|/|^|(|)|;|abs|min|max|sqrt|ln|log10|exp"_s.split(u'|');
    if (text.size() > maxFormulaLength)
        return Error{ErrorKind::InvalidValue,
                     tr("The formula is too long. Shorten it to %1 characters.").arg(maxFormulaLength)};
    QList<TrackerField> fields = namedFields(tracker);
    std::ranges::stable_sort(fields, std::greater(),
                             [](const TrackerField &field) { return field.name.size(); });

    QString formula;
    for (QString rest = text.simplified(); !rest.isEmpty();) {
        const QRegularExpressionMatch token = tokenPattern.match(rest);
        const auto field = std::ranges::find_if(fields, [&](const TrackerField &candidate) {
            return candidate.name.size() >= token.capturedLength() &&
                   rest.startsWith(candidate.name, Qt::CaseInsensitive);
        });
        const QString word = token.captured().toLower();
        const auto number =
            token.hasCaptured(u"number"_s) ? Rational::fromUserText(word, locale) : std::nullopt;
        rest.remove(0, field != fields.end() ? field->name.size() : token.capturedLength());
        if (field != fields.end()) {
            TRY_ASSIGN(const QString unit, takeUnit(rest, *tracker.calculatedField(fieldKey), *field));
            formula += u'{' + field->key + u'@' + unit + u'}';
        } else if (number) {
            formula += number->toString(6);
        } else if (symbols.contains(word) || synonyms.contains(word)) {
            formula += synonyms.value(word, word);
        } else if (token.hasCaptured(u"number"_s)) {
            return Error{ErrorKind::InvalidValue,
                         tr("“%1” is not a clear number. Write it like %2, without group separators.")
                             .arg(word, locale.toString(1.75))};
        } else {
            QStringList names;
            for (const TrackerField &known : namedFields(tracker)) {
                if (!known.isHidden && known.key != fieldKey)
                    names += known.name;
            }
            return Error{ErrorKind::InvalidValue,
                         tr("“%1” is not a field. Use numbers, + - * / ^ and these names: %2.")
                             .arg(token.captured(), names.join(u", "_s))};
        }
    }
    return formula;
}

Result<void> Calculator::setFormula(Tracker &tracker, const QString &fieldKey, const QString &text,
                                    const QLocale &locale, QDate from, const QString &heightKey)
{
    CalculatedField &field = *std::ranges::find(tracker.calculatedFields, fieldKey, &CalculatedField::key);
    if (const auto fromMeters = conversionBetween(u"m"_s, field.unit); fromMeters && fieldKey == heightKey) {
        if (from.isNull() && !field.constants.isEmpty() &&
            text.simplified() == formulaText(tracker, field, locale))
            return {};
        const std::optional<Rational> meters = parseHeight(text, locale);
        if (!meters)
            return Error{ErrorKind::InvalidValue,
                         tr("“%1” is not a height. Enter it like 175 cm or 5'9\".").arg(text.left(40))};
        setConstant(field, (*fromMeters)(*meters), from);
        return {};
    }
    TRY_ASSIGN(const QString formula, parseFormula(tracker, fieldKey, text, locale));
    if (formula.isEmpty() || !referencesIn(formula).isEmpty()) {
        field.formula = formula;
        field.constants.clear();
        return {};
    }
    if (field.isConstant() && from.isNull() && text.simplified() == formulaText(tracker, field, locale))
        return {}; // The text can be the rounded result of a conversion.
    const Calculator calculator(
        {.calculatedFields = {{.key = fieldKey, .name = field.name, .formula = formula}}}, fieldKey);
    if (!calculator.problem().isEmpty())
        return Error{ErrorKind::InvalidValue, calculator.problem()};
    const auto number = calculator.evaluate({}, {});
    if (!number || std::abs(*number) >= 1e9) // See Rational::fromUserText().
        return Error{ErrorKind::InvalidValue, tr("Enter a number or a formula for “%1”.").arg(field.name)};
    setConstant(field, Rational(std::llround(*number * 1e6), 1'000'000), from);
    return {};
}

QString Calculator::formulaText(const Tracker &tracker, const CalculatedField &field, const QLocale &locale)
{
    QString formula = field.formula;
    if (field.isConstant() && !field.constants.isEmpty()) {
        if (const auto number = inCurrentUnit(field, field.constants.last()))
            formula = number->toString(6);
    }
    static const QRegularExpression partPattern(uR"(\{([^{}@]*)@([^{}]*)\}|.)"_s);
    QString text;
    for (const QRegularExpressionMatch &part : partPattern.globalMatch(formula)) {
        if (!part.hasCaptured(1)) {
            text += part.captured() == u"." ? locale.decimalPoint() : part.captured();
            continue;
        }
        const TrackerField source = namedField(tracker, part.captured(1)).value_or(TrackerField{{}, u"?"_s});
        text += source.name;
        const auto conversion = conversionBetween(source.displayUnit(), part.captured(2));
        if (conversion && !conversion->isIdentity())
            text += u'[' + part.captured(2) + u']';
    }
    return text;
}

QString Calculator::plainFormulaText(const Tracker &tracker, CalculatedField field, const QLocale &locale)
{
    const CalculatedField stored = field;
    for (const Reference &reference : referencesIn(stored.formula)) {
        const auto source = namedField(tracker, reference.key);
        if (source && reference.unit == impliedUnit(stored, *source))
            field.formula.replace(reference.text, u'{' + reference.key + u"@}"_s);
    }
    return formulaText(tracker, field, locale);
}

QString Calculator::unitsText(const Tracker &tracker, const QString &formula)
{
    QStringList parts;
    for (const Reference &reference : referencesIn(formula)) {
        if (const auto field = namedField(tracker, reference.key); field && !reference.unit.isEmpty())
            //: A field and a unit, such as "Weight in kg"
            parts += tr("%1 in %2").arg(field->name, reference.unit);
    }
    return parts.join(u", "_s);
}

} // namespace daybook
