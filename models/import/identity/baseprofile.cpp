#include "models/import/identity/baseprofile.h"

#include "models/entry/fieldtext.h"
#include "models/import/parsers/numberparser.h"
#include "models/import/parsers/unitspelling.h"
#include "models/import/read/table.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

Decimal wholeNumber(int number) { return *Decimal::fromThousandths(number * 1000LL); }

bool isVitalSign(const ColumnSummary &column)
{
    return column.isNamed({Term::Weight, Term::Systolic, Term::Glucose});
}

bool isPressure(const ColumnSummary &column)
{
    if (column.numbersPerCell == 1)
        return QStringList{u"systolic"_s, u"diastolic"_s}.contains(standardFieldKey(column.name.name));
    return column.isNamed({Term::Pressure, Term::Systolic}) || column.name.name.isEmpty() ||
           isSameUnit(column.unit, u"mmHg"_s);
}

/// Returns true if cells such as `25:30` are minutes and seconds.
bool isInMinutes(const QString &header, const ColumnSummary &column, bool isOwnLayout)
{
    static const QRegularExpression minutesFirst(uR"(\bpace\b|(?<![h:])\b(mm?|min):(ss?|se[ck])\b)"_s,
                                                 QRegularExpression::CaseInsensitiveOption);
    if (header.contains(minutesFirst) || isSameUnit(column.name.unit.section(u'/', 0, 0), u"min"_s))
        return true;
    const qint64 otherCount = column.durations - column.secondDurations;
    if (isOwnLayout || column.secondDurations == 0 || otherCount == 0)
        return false;
    // The reading that is nearer to cells such as 1:55:00 applies. Both are equally near at the root of 60.
    constexpr double evenRatio = 7.75;
    return column.otherDurationHours / double(otherCount) >
           column.secondDurationHours / double(column.secondDurations) * evenRatio;
}

void describeDurations(ColumnRule &rule, const ColumnSummary &column, bool inMinutes)
{
    rule.durationUnit = inMinutes ? u"min"_s : u"h"_s;
    rule.unit = inMinutes ? column.name.unit : QString();
    if (rule.unit->isEmpty() && column.durations == column.filled && (inMinutes || column.hasSeconds)) {
        rule.unit = u"s"_s; // Thousandths of an hour cannot hold seconds.
        rule.format = u"duration"_s;
    } else if (inMinutes && rule.unit->isEmpty()) {
        rule.unit = u"min"_s;
    }
}

void describeAmount(ColumnRule &rule, const ColumnSummary &column)
{
    rule.kind = TrackerKind::Amount;
    rule.format = column.fractions > 0 ? u"2"_s : QString();
}

WordMap directionWords(const ColumnSummary &column)
{
    WordMap words;
    QStringList texts = column.texts.keys();
    texts += column.missingTexts;
    for (const QString &text : std::as_const(texts)) {
        if (Phrase(text).has(Term::Neutral))
            words[text] = std::nullopt;
        else if (directionOf(text) != 0)
            words[text] = wholeNumber(directionOf(text));
    }
    // Some statements mark only the credits.
    if (words.size() == 1 && column.texts.size() == 1 && column.filled < column.rowCount &&
        words.first() == wholeNumber(1))
        words[{}] = wholeNumber(-1);
    return words;
}

/// Finds columns that are named after a time of day, and sets of columns that repeat side by side.
void groupRepeatedColumns(const QStringList &header, QList<ColumnSummary> &columns)
{
    const auto isRepeated = [&header](qsizetype i) {
        return !header[i].isEmpty() && header.count(header[i]) > 1;
    };
    const auto isClock = [](const QString &name) {
        return ParsedDateTime::parse(name) && !ParsedDateTime::parse(name)->hasDate;
    };
    const bool hasIntervals = std::ranges::count_if(header, isClock) > 1 &&
                              std::ranges::none_of(columns, &ColumnSummary::timedDates);
    bool repeatsDate = false;
    bool repeatsAllNumbers = true;
    for (qsizetype i = 0; i < header.size(); ++i) {
        repeatsDate |= isRepeated(i) && columns[i].dates > 0;
        repeatsAllNumbers &= isRepeated(i) || !columns[i].isNumeric();
    }
    for (int i = 0, start = 0, number = 1; i < header.size(); ++i) {
        if (isRepeated(i) && header.indexOf(header[i], start) < i) {
            start = i;
            ++number;
        }
        if (hasIntervals && isClock(header[i])) {
            columns[i].group = header[i];
            columns[i].name = ColumnName::parse({});
        } else if (repeatsDate || (repeatsAllNumbers && isRepeated(i) && !columns[i].isText())) {
            columns[i].group = QString::number(number);
        }
    }
}

/// Builds the profile for the roles that a RoleDetector has found.
class ProfileSuggester
{
    Q_DECLARE_TR_FUNCTIONS(ProfileSuggester)

public:
    ProfileSuggester(const Table &table, const QList<ColumnSummary> &columns)
        : m_table(table),
          m_columns(columns),
          m_detector(table, columns),
          m_values(m_detector.valueColumns())
    {
    }

    BaseProfile suggest(bool usesTableName)
    {
        for (const int column : m_values)
            addValue(column);
        nameSeries(usesTableName);
        addOtherColumns();
        suggestSigns(m_table, m_columns, m_profile);
        m_profile.importsNotes = namesTrackers(m_columns);
        return {m_profile, m_detector.doubts()};
    }

private:
    /// Values that are recorded together share a series.
    enum Topic { Pressure, Weight, Glucose, Sums, Others, FirstHabit };

    int topicOf(int index) const
    {
        const ColumnSummary &column = m_columns[index];
        const QString key = standardFieldKey(column.name.name);
        if (isPressure(column) || (key == u"pulse" && m_series.contains(Pressure)))
            return Pressure;
        if (key == u"weight" || key == u"glucose")
            return key == u"weight" ? Weight : Glucose;
        if (column.hasTicks() && !m_series.contains(Pressure))
            return FirstHabit + index;
        const auto isMeter = [this](int i) {
            return m_columns[i].isNamed({Term::Meter, Term::Price}) && !m_columns[i].isNamed({Term::Body});
        };
        if (m_hasMoney || std::ranges::any_of(m_values, isMeter))
            return Others;
        if (column.isNamed({Term::Sum, Term::Score, Term::Duration, Term::Pulse}))
            return column.isNamed({Term::Sum}) ? Sums : Others;
        return m_series.contains(Weight) ? Weight : m_series.contains(Pressure) ? Pressure : Others;
    }

    QString seriesOf(int column, QString field)
    {
        const int topic = topicOf(column);
        const QString current = m_series.value(topic);
        QSet<QString> fields;
        bool hasOtherSeries = false;
        for (const ColumnRule &rule : std::as_const(m_profile.columns)) {
            if (rule.series == current)
                fields += rule.field;
            else
                hasOtherSeries = true;
        }
        if (!m_series.contains(topic) || fields.size() + (hasOtherSeries ? 1 : 0) >= maximumTrackerFields) {
            field.replace(u'_', u' ');
            field.front() = field.isLower() ? field.front().toUpper() : field.front();
            m_series[topic] = topic == Pressure ? tr("Blood Pressure") : field;
        }
        return m_series[topic];
    }

    void addValue(int column)
    {
        const ColumnRole role = *m_detector.roles()[column];
        const bool isFirst = column == m_values.first();
        QList<ColumnRule> rules = suggestRules(m_table, m_columns, column, role);
        if (isFirst && role == ColumnRole::Value && m_detector.isStatement()) {
            describeAmount(rules.first(), m_columns[column]);
            rules.first().field = m_columns[column].name.name.isEmpty() ? tr("Amount") : rules.first().field;
        }
        const QString &name = m_columns[column].name.name;
        const QString series =
            seriesOf(column, role != ColumnRole::Value || name.isEmpty() ? rules.first().field : name);
        for (ColumnRule &rule : rules) {
            rule.series = role != ColumnRole::Value && !isFirst ? m_profile.columns.first().series : series;
            if (isFirst && rule.unit->isEmpty() && rule.durationUnit.isEmpty())
                rule.unit = m_table.unit;
            if (role == ColumnRole::Value)
                makeFieldUnique(rule, m_profile);
            m_profile.columns += rule;
        }
    }

    /// Replaces the names of series that say nothing, and adds the text of a Tracker column.
    void nameSeries(bool usesTableName)
    {
        if (m_values.isEmpty())
            return;
        const ColumnSummary &first = m_columns[m_values.first()];
        const bool hasTracker = m_detector.roles().contains(ColumnRole::Tracker);
        const bool isBareNumber = m_profile.columns.size() == 1 && first.unit.isEmpty() &&
                                  first.durations == 0 && !m_detector.roles().contains(ColumnRole::Unit);
        for (ColumnRule &rule : m_profile.columns) {
            if (hasTracker && (namesTrackers(m_columns) || isGenericFieldName(first.name.name)))
                rule.series = trackerPlaceholder;
            else if (hasTracker)
                rule.series = u"%1 (%2)"_s.arg(rule.series, trackerPlaceholder);
            else if (usesTableName && Phrase(rule.series).has(Term::Value))
                rule.series = tablePlaceholder;
            else if (isBareNumber && rule.series == fieldTitle(u"values"_s))
                rule.series.clear();
        }
    }

    void addOtherColumns()
    {
        for (int i = 0; i < m_columns.size(); ++i) {
            const ColumnSummary &column = m_columns[i];
            const auto role = m_detector.roles()[i];
            // An unused column gets no rule, so that the user is asked when a later file uses it.
            if (std::ranges::count(m_profile.columns, i, &ColumnRule::column) > 0 ||
                (!role && column.isUnused()))
                continue;
            ColumnRule rule =
                suggestRules(m_table, m_columns, i, role.value_or(ColumnRole::Ignored)).constFirst();
            if (std::ranges::none_of(m_values,
                                     [&](int value) { return m_columns[value].group == column.group; }))
                rule.group.clear();
            if (role == ColumnRole::Unit && !m_values.isEmpty())
                rule.field = fieldOfUnit(i);
            m_profile.columns += rule;
        }
    }

    /// A unit belongs to the adjacent value. The only currency of several amounts belongs to all of them.
    QString fieldOfUnit(int column) const
    {
        if (m_detector.columnsWith(ColumnRole::Unit).size() == 1 &&
            m_columns[column].allTextsMatch(isCurrency) &&
            std::ranges::all_of(m_values, [this](int value) { return m_columns[value].canBeMoney(); }))
            return {};
        int owner = m_values.contains(column + 1) ? column + 1 : m_values.first();
        if (m_values.contains(column - 1) &&
            (isGenericFieldName(m_columns[column - 1].name.name) || !m_columns[m_values.first()].isMoney()))
            owner = column - 1;
        return std::ranges::find(m_profile.columns, owner, &ColumnRule::column)->field;
    }

    const Table &m_table;
    const QList<ColumnSummary> &m_columns;
    const RoleDetector m_detector;
    const QList<int> m_values;
    const bool m_hasMoney = m_detector.hasMoney();
    QHash<int, QString> m_series; ///< by topic
    ImportProfile m_profile;
};

} // namespace

BaseProfile baseProfile(const Table &table, QList<ColumnSummary> &columns, bool usesTableName)
{
    groupRepeatedColumns(table.header, columns);
    return ProfileSuggester(table, columns).suggest(usesTableName);
}

QList<ColumnRule> suggestRules(const Table &table, const QList<ColumnSummary> &columns, int column,
                               ColumnRole role)
{
    const ColumnSummary &cells = columns[column];
    ColumnRule rule{{table.header[column]}, column, role, cells.group};
    if (role == ColumnRole::Direction)
        rule.words = directionWords(cells);
    if (!isValueRole(role))
        return {rule};

    rule.field = cells.name.name.isEmpty() ? fieldTitle(u"values"_s) : cells.name.name;
    rule.unit = cells.unit;
    rule.hasWords = cells.isText() && cells.unreadableNumbers == 0;
    if (role != ColumnRole::Value) {
        rule.field = ProfileSuggester::tr("Amount");
        describeAmount(rule, cells);
    } else if (cells.isMoney() && !cells.isNamed({Term::Balance, Term::Price, Term::Statistic})) {
        describeAmount(rule, cells);
    }
    // Some banks write debits as negative numbers. In other files, a negative debit is a reversal.
    if (role == ColumnRole::Debit && cells.negatives * 2 <= cells.numbers - cells.zeros)
        rule.scale = wholeNumber(-1);
    if (cells.durations > 0)
        describeDurations(rule, cells, isInMinutes(table.header[column], cells, namesTrackers(columns)));
    rule.key = standardFieldKey(rule.field);
    if (cells.hasTicks()) {
        rule.format = u"check"_s;
        rule.kind = TrackerKind::Amount;
        for (auto text = cells.texts.keyBegin(); text != cells.texts.keyEnd(); ++text)
            rule.words[*text] = wholeNumber(tickOf(*text) == true ? 1 : 0);
    } else if (std::ranges::any_of(columns, isVitalSign) &&
               (!rule.key.isEmpty() || cells.isNamed({Term::Body})) && cells.negatives * 2 <= cells.filled) {
        // Scales and monitors write 0 or -1 for a value that they did not measure.
        rule.words = {{u"0"_s, std::nullopt}, {u"-1"_s, std::nullopt}};
    }
    if (cells.numbersPerCell == 1)
        return {rule};

    const QStringList pressureNames = {ProfileSuggester::tr("Systolic"), ProfileSuggester::tr("Diastolic"),
                                       ProfileSuggester::tr("Pulse")};
    const QStringList pressureKeys = {u"systolic"_s, u"diastolic"_s, u"pulse"_s};
    QList<ColumnRule> parts(cells.numbersPerCell, rule);
    for (int i = 0; i < parts.size(); ++i) {
        parts[i].part = i + 1;
        parts[i].field = isPressure(cells) ? pressureNames[i] : u"%1 %2"_s.arg(rule.field).arg(i + 1);
        parts[i].key = isPressure(cells) ? pressureKeys[i] : QString();
        parts[i].unit = parts[i].key == u"pulse" ? QString() : rule.unit;
    }
    return parts;
}

void suggestSigns(const Table &table, const QList<ColumnSummary> &columns, ImportProfile &profile)
{
    using Signs = ImportProfile::Signs;
    profile.signs = Signs::Written;
    profile.spendingSign = 0;
    const auto first = std::ranges::find_if(profile.columns, isValueRole, &ColumnRule::role);
    if (first == profile.columns.end())
        return;
    if (first->role != ColumnRole::Value || profile.find(ColumnRole::Direction)) {
        profile.spendingSign = -1;
        return;
    }
    const ColumnSummary &amount = columns[first->column];
    const ColumnRule *balance = profile.find(ColumnRole::Balance);
    // Each tracker in Daybook's own layout has its own convention.
    if ((!amount.isMoney() && !balance) || namesTrackers(columns))
        return;
    const bool lowersBalance =
        balance && balanceSigns(table, columns, first->column, balance->column).contains(-1);
    if (amount.negatives == 0 && amount.creditMarks > 0)
        profile.signs = Signs::CreditMarks;
    else if (amount.negatives == 0 && lowersBalance)
        profile.signs = Signs::Balance;
    if (profile.signs != Signs::Written || lowersBalance || amount.negatives * 2 > amount.numbers)
        profile.spendingSign = -1;
}

} // namespace daybook
