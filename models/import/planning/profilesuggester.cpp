#include "models/import/planning/profilesuggester.h"

#include "models/entry/fieldtext.h"
#include "models/import/parsers/numberparser.h"
#include "models/import/profile/profilereader.h"
#include "models/tracker/trackerlist.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

constexpr qsizetype maxSuggestedFilters = 100;

Decimal wholeNumber(int number) { return *Decimal::fromThousandths(number * 1000LL); }

/// Returns the zone in a column name such as `Time (UTC+2)` or `timestamp_utc`, or an empty string.
QString zoneInColumnName(const QString &name)
{
    static const QRegularExpression pattern(
        uR"((?:UTC|GMT|Utc|(?<![a-z])(?:utc|gmt))(?![a-z])(?:\s*[+-]\d+(?::\d\d)?)?|[A-Z][a-z]+/[\w+/-]+|(?<![A-Z])[A-Z]{3,4}(?![A-Z]))"_s);
    for (const QRegularExpressionMatch &match : pattern.globalMatch(name)) {
        if (parseTimeZoneName(match.capturedView()).isValid())
            return match.captured();
    }
    return {};
}

/// Returns true if the second day of \p table is before the first.
bool isNewestFirst(const Table &table, const ImportProfile &profile)
{
    TimeReader reader(profile, {});
    QDate first;
    for (qsizetype i = 0; i < table.rowCount(); ++i) {
        const auto time = reader.read(table.row(i));
        const QDate day = time ? EntryTime(time->recordedAt).date() : first;
        if (first.isValid() && day != first)
            return day < first;
        first = day;
    }
    return false;
}

} // namespace

TrackerKind suggestKind(const QString &name, const SeriesField &values)
{
    using enum Term;
    const Phrase phrase(name);
    const auto hasUnit = [&values](const QString &units) {
        return std::ranges::any_of(units.split(u' '),
                                   [&](const QString &unit) { return isSameUnit(unit, values.unit); });
    };
    const bool isConsumption = hasUnit(u"Wh kWh MWh m³ ft³ ccf therm gal L mL km mi steps"_s);
    if (phrase.hasAny({Balance, Price, Statistic, Weight, Systolic, Diastolic, Pulse, Glucose, Score}))
        return TrackerKind::Measurement;
    const bool isCounter =
        values.unit.isEmpty() && !phrase.has(Sum) && values.minimum >= 1'000'000 && values.rises > 1;
    if (values.canBeMeter() && !phrase.has(Steps) && !hasUnit(u"mL steps"_s) &&
        (isCounter || (isConsumption && values.rises > 0) ||
         (phrase.has(Meter) && (isConsumption || values.unit.isEmpty()))))
        return TrackerKind::Meter;
    return isConsumption || isCurrency(values.unit) || phrase.has(Sum) ? TrackerKind::Amount
                                                                       : TrackerKind::Measurement;
}

ProfileSuggester::ProfileSuggester(const Table &table, int index, const ImportOptions &options,
                                   const TrackerList &trackers)
    : m_table(table),
      m_index(index),
      m_options(options),
      m_trackers(trackers),
      m_detector(table, index, options),
      m_columns(m_detector.columns()),
      m_roles(m_detector.roles())
{
}

ProfileSuggester::Suggestion ProfileSuggester::suggest(ImportProfile base, bool usesTableName, QDate today)
{
    // A unit in the cells or above the header is no guess.
    for (bool isFirst = true; ColumnRule & rule : base.columns) {
        const QString &own = m_columns[rule.column].unit;
        if (const QString unit =
                isValueRole(rule.role) && std::exchange(isFirst, false) && own.isEmpty() ? m_table.unit : own;
            isValueRole(rule.role) && !rule.unit && !unit.isEmpty())
            rule.unit = unit;
    }

    m_profile = base;
    m_detector.detect(m_profile.columns);
    m_result.question = m_detector.question();
    m_result.unassignedNumbers = m_detector.unassignedNumbers();
    const bool hadValues = std::ranges::any_of(m_profile.columns, isValueRole, &ColumnRule::role);
    addRules(usesTableName);
    if (!m_detector.valueColumns().isEmpty() &&
        (!hadValues || m_profile.roles(m_roles.size()) != base.roles(m_roles.size())))
        suggestSigns();
    reviewSigns();

    suggestFilters();

    suggestFormat(base, today);
    if (m_profile.inheritsDate && !base.inheritsDate)
        m_profile.passesMidnight = !isNewestFirst(m_table, m_profile);
    applyChosenFields();
    m_result.isChanged = m_profile != base;
    return m_result;
}

void ProfileSuggester::addRules(bool usesTableName)
{
    const auto hasRule = [this](int i) {
        return std::ranges::count(m_profile.columns, i, &ColumnRule::column) > 0;
    };
    const QList<int> values = m_detector.valueColumns();
    const int tracker = int(m_roles.indexOf(ColumnRole::Tracker));
    const bool hasWholeNames =
        tracker >= 0 && !values.isEmpty() &&
        (m_detector.namesTrackers() || isGenericFieldName(m_columns[values[0]].name.name));
    m_profile.importsNotes |= m_detector.namesTrackers() && !hasRule(tracker);
    QHash<int, QString> seriesNames;
    for (const int i : values) {
        QString series = seriesFor(i, seriesNames);
        const auto sibling = std::ranges::find_if(m_profile.columns, isValueRole, &ColumnRule::role);
        if (usesTableName && Phrase(series).has(Term::Value))
            series = tablePlaceholder;
        else if (series == fieldTitle(u"values"_s) && values.size() == 1 && m_columns[i].unit.isEmpty() &&
                 m_columns[i].durations == 0 && m_columns[i].numbersPerCell == 1 &&
                 !m_roles.contains(ColumnRole::Unit))
            series.clear();
        // The values of a named series and the two sides of an amount stay together.
        if (!hasRule(i))
            addValueRules(i, sibling != m_profile.columns.end() &&
                                     (hasWholeNames || m_roles[i] != ColumnRole::Value)
                                 ? sibling->series
                                 : series);
    }
    for (ColumnRule &rule : m_profile.columns) {
        if (isValueRole(rule.role) && tracker >= 0 && !hasRule(tracker))
            rule.series =
                hasWholeNames ? trackerPlaceholder : u"%1 (%2)"_s.arg(rule.series, trackerPlaceholder);
    }
    QStringList ignored;
    for (int i = 0; i < m_columns.size(); ++i) {
        const ColumnSummary &column = m_columns[i];
        const ColumnRole role = m_roles[i].value_or(ColumnRole::Ignored);
        if ((role == ColumnRole::Ignored || role == ColumnRole::Balance) && column.filled > 0)
            ignored +=
                m_table.header[i].isEmpty() ? tr("column %1").arg(i + 1) : u"“%1”"_s.arg(m_table.header[i]);
        // An unused column gets no rule, so that the user is asked again when a later file uses it.
        if (hasRule(i) || (!m_roles[i] && (column.zeros == column.filled || column.namesUser())))
            continue;
        const bool hasGroup =
            std::ranges::any_of(values, [&](int other) { return m_columns[other].group == column.group; });
        ColumnRule rule{{m_table.header[i]}, i, role, hasGroup ? column.group : QString()};
        // A unit belongs to the adjacent value, unless it is the only currency of several amounts.
        if (role == ColumnRole::Unit && !values.isEmpty() &&
            (m_detector.columnsWith(role).size() > 1 ||
             !std::ranges::all_of(values, [this](int value) { return m_columns[value].canBeMoney(); }) ||
             !column.allTextsMatch(isCurrency))) {
            const int owner = values.contains(i - 1) && (isGenericFieldName(m_columns[i - 1].name.name) ||
                                                         !m_columns[values[0]].isMoney())
                                  ? i - 1
                              : values.contains(i + 1) ? i + 1
                                                       : values[0];
            rule.field = std::ranges::find(m_profile.columns, owner, &ColumnRule::column)->field;
        }
        const QStringList texts = column.texts.keys();
        for (const QString &text :
             role == ColumnRole::Direction ? texts + column.missingTexts : QStringList()) {
            if (Phrase(text).has(Term::Neutral))
                rule.words[text] = std::nullopt;
            else if (directionOf(text) != 0)
                rule.words[text] = wholeNumber(directionOf(text));
        }
        // Some statements mark only the credits.
        if (rule.words.size() == 1 && column.texts.size() == 1 && column.filled < column.rowCount &&
            rule.words.first() == wholeNumber(1))
            rule.words[{}] = wholeNumber(-1);
        m_profile.columns += rule;
    }
    constexpr qsizetype maxListedColumns = 20;
    if (!ignored.isEmpty())
        m_result.notices +=
            tr("These columns are not imported: %1.")
                .arg((ignored.size() > maxListedColumns ? ignored.first(maxListedColumns) << u"…"_s : ignored)
                         .join(", "_L1));
}

/// Values that are recorded together share a series. \p seriesNames has the series so far, by their topic.
QString ProfileSuggester::seriesFor(int index, QHash<int, QString> &seriesNames) const
{
    enum Topic { Pressure, Weight, Sums, Others, Count };
    const ColumnSummary &column = m_columns[index];
    QString name = m_roles[index] != ColumnRole::Value ? tr("Amount")
                   : column.name.name.isEmpty()        ? fieldTitle(u"values"_s)
                                                       : column.name.name;
    name.replace(u'_', u' ');
    name.front() = name.isLower() ? name.front().toUpper() : name.front();
    const QString key = standardFieldKey(name);
    const bool isLedger = std::ranges::any_of(m_detector.valueColumns(), [this](int i) {
        return m_columns[i].isMoney() ||
               (m_columns[i].isNamed({Term::Meter, Term::Price}) && !m_columns[i].isNamed({Term::Body}));
    });
    int topic = column.isNamed({Term::Sum}) && !isLedger ? Sums : Others;
    if (key == u"systolic" || key == u"diastolic" || (key == u"pulse" && seriesNames.contains(Pressure)) ||
        (column.numbersPerCell > 1 && (column.isNamed({Term::Pressure}) || column.name.name.isEmpty() ||
                                       isSameUnit(column.unit, u"mmHg"_s)))) {
        topic = Pressure;
        name = tr("Blood Pressure");
    } else if (key == u"weight") {
        topic = Weight;
    } else if (key == u"glucose" || m_trackers.findByTitle(name) ||
               (column.hasTicks() && !seriesNames.contains(Pressure))) {
        topic = key == u"glucose"                                                       ? -1
                : index == m_detector.valueColumns().constFirst() && !column.hasTicks() ? topic
                                                                                        : Count + index;
    } else if (topic == Others && !isLedger && !column.isNamed({Term::Score, Term::Duration, Term::Pulse})) {
        topic = seriesNames.contains(Weight) ? Weight : seriesNames.contains(Pressure) ? Pressure : Others;
    }
    const auto isFull = [this](const QString &series) {
        QSet<QString> fields;
        for (const ColumnRule &rule : m_profile.columns)
            fields += rule.series == series ? rule.field : QString();
        return fields.size() >= maximumTrackerFields;
    };
    if (!seriesNames.contains(topic) || isFull(seriesNames[topic])) {
        const auto known = std::ranges::find(m_profile.columns, index, &ColumnRule::column);
        seriesNames[topic] = known != m_profile.columns.end() ? known->series : name;
    }
    return seriesNames[topic];
}

void ProfileSuggester::addValueRules(int index, const QString &series)
{
    const ColumnSummary &column = m_columns[index];
    const bool isSide = m_roles[index] != ColumnRole::Value;
    const bool isFirst = index == m_detector.valueColumns().constFirst();
    ColumnRule rule{.headers = {m_table.header[index]},
                    .column = index,
                    .role = *m_roles[index],
                    .group = column.group,
                    .field = isSide                       ? tr("Amount")
                             : column.name.name.isEmpty() ? fieldTitle(u"values"_s)
                                                          : column.name.name,
                    .series = series,
                    .unit = column.unit.isEmpty() && isFirst ? m_table.unit : column.unit};
    if (!isSide && std::ranges::any_of(m_profile.columns, [&rule](const ColumnRule &other) {
            return other.field == rule.field && other.group == rule.group;
        }))
        rule.field += u" %1"_s.arg(index + 1);
    for (const int other :
         isSide ? m_detector.columnsWith(ColumnRole::Debit) + m_detector.columnsWith(ColumnRole::Credit)
                : QList<int>())
        rule.unit = rule.unit->isEmpty() ? m_columns[other].unit : rule.unit;
    // Some banks write debits as negative numbers. In other files, a negative debit is a reversal.
    if (rule.role == ColumnRole::Debit && column.negatives * 2 <= column.numbers - column.zeros)
        rule.scale = wholeNumber(-1);
    if (isSide || (column.isMoney() && !column.isNamed({Term::Balance, Term::Price, Term::Statistic})) ||
        (isFirst && (m_roles.contains(ColumnRole::Balance) || m_roles.contains(ColumnRole::Direction)))) {
        rule.kind = TrackerKind::Amount;
        rule.format = column.fractions > 0 ? u"2"_s : QString();
    }
    if (column.durations > 0) {
        static const QRegularExpression minutesFirst(uR"(\bpace\b|(?<![h:])\b(mm?|min):(ss?|se[ck])\b)"_s,
                                                     QRegularExpression::CaseInsensitiveOption);
        // In a column that also contains 1:55:00, 25:30 means minutes and seconds.
        const bool isInMinutes = m_table.header[index].contains(minutesFirst) ||
                                 isSameUnit(column.name.unit.section(u'/', 0, 0), u"min"_s) ||
                                 (column.secondDurations > 0 && column.secondDurations < column.durations);
        rule.durationUnit = isInMinutes ? u"min"_s : u"h"_s;
        rule.unit = isInMinutes ? column.name.unit : QString();
        if (rule.unit->isEmpty() && column.durations == column.filled && (isInMinutes || column.hasSeconds)) {
            rule.unit = u"s"_s; // Thousandths of an hour cannot hold seconds.
            rule.format = u"duration"_s;
        } else if (isInMinutes && rule.unit->isEmpty()) {
            rule.unit = u"min"_s;
        }
    }
    rule.hasWords = column.isText() && column.unreadableNumbers == 0;
    if (column.hasTicks()) {
        rule.format = u"check"_s;
        rule.kind = TrackerKind::Amount;
        for (auto text = column.texts.keyBegin(); text != column.texts.keyEnd(); ++text)
            rule.words[*text] = wholeNumber(tickOf(*text) == true ? 1 : 0);
    }
    // Scales and monitors write 0 or -1 for a value that they did not measure.
    const bool isHealthData = std::ranges::any_of(m_columns, [](const ColumnSummary &other) {
        return other.isNamed({Term::Weight, Term::Systolic, Term::Glucose});
    });
    if (isHealthData && (!standardFieldKey(rule.field).isEmpty() || column.isNamed({Term::Body})) &&
        column.negatives * 2 <= column.filled)
        rule.words = {{u"0"_s, std::nullopt}, {u"-1"_s, std::nullopt}};
    rule.key = standardFieldKey(rule.field);
    const QStringList pressureNames = {tr("Systolic"), tr("Diastolic"), tr("Pulse")};
    const QStringList pressureKeys = {u"systolic"_s, u"diastolic"_s, u"pulse"_s};
    for (int part = 0; part < column.numbersPerCell; ++part) {
        ColumnRule &added = m_profile.columns.emplaceBack(rule);
        const bool isPressure = rule.series == tr("Blood Pressure");
        if (column.numbersPerCell > 1) {
            added.part = part + 1;
            added.field = isPressure ? pressureNames[part] : u"%1 %2"_s.arg(rule.field).arg(part + 1);
            added.key = isPressure ? pressureKeys[part] : QString();
            added.unit = isPressure && part == 2 ? QString() : rule.unit;
        }
    }
}

void ProfileSuggester::suggestSigns()
{
    using Signs = ImportProfile::Signs;
    const int first = m_detector.valueColumns().constFirst();
    const ColumnSummary &amount = m_columns[first];
    const int balance = int(m_roles.indexOf(ColumnRole::Balance));
    const bool hasDirection = m_roles.contains(ColumnRole::Direction) || m_roles[first] != ColumnRole::Value;
    const bool isMoney = amount.isMoney() || balance >= 0;
    m_profile.signs = hasDirection || !isMoney || amount.negatives > 0 ? Signs::Written
                      : amount.creditMarks > 0                         ? Signs::CreditMarks
                      : balance >= 0 && m_detector.signsBetween(first, balance).contains(-1) ? Signs::Balance
                                                                                             : Signs::Written;
    // Each tracker in a file has its own convention, so the majority of the rows proves nothing.
    if (hasDirection || m_profile.signs != Signs::Written ||
        (isMoney && !m_detector.namesTrackers() &&
         (amount.negatives * 2 > amount.numbers ||
          (balance >= 0 && amount.negatives > 0 && m_detector.signsBetween(first, balance).contains(-1)))))
        m_profile.spendingSign = -1;
}

/// Two banks can use one header with opposite signs, so a convention holds only while most amounts follow it.
void ProfileSuggester::reviewSigns()
{
    const int first = m_detector.valueColumns().value(0, -1);
    if (first < 0 || m_roles[first] != ColumnRole::Value || !m_columns[first].isMoney() ||
        !m_profile.name.isEmpty() || m_profile.signs != ImportProfile::Signs::Written ||
        m_profile.find(ColumnRole::Direction) || m_profile.find(ColumnRole::Balance))
        return;
    const ColumnSummary &amount = m_columns[first];
    const bool isReversed =
        std::ranges::find(m_profile.columns, first, &ColumnRule::column)->scale.value_or(Decimal()) <
        Decimal();
    const int majority = (amount.negatives * 2 > amount.numbers) != isReversed ? -1 : 1;
    if (majority * m_profile.spendingSign < 0 && amount.numbers >= 3) {
        m_profile.spendingSign = 0;
        m_profile.invertsSigns.reset();
    }
    if (m_options.invertsSigns && m_profile.spendingSign == 0)
        m_profile.spendingSign = majority;
}

/// Excludes totals, carried balances and failed payments, and finds out whether rows inherit their date.
void ProfileSuggester::suggestFilters()
{
    const int value = m_detector.valueColumns().value(0, -1);
    const qsizetype time =
        m_roles.indexOf(m_roles.contains(ColumnRole::Time) ? ColumnRole::Time : ColumnRole::Year);
    if (value < 0 || time < 0)
        return;
    const auto add = [this](const RowFilter &filter) {
        if (!m_profile.filters.contains(filter) && m_profile.filters.size() < maxSuggestedFilters)
            m_profile.filters += filter;
    };
    const bool isMoney = m_columns[value].isMoney() || m_profile.spendingSign != 0;
    QSet<QString> seenStates;
    qsizetype status = -1;
    for (int i = 0; i < m_columns.size() && isMoney; ++i)
        status = m_columns[i].isNamed({Term::Status}) ? i : status;
    const QChar point = allDecimalPoints[m_columns[value].numberFormats.best().value_or(0)];
    double subtotal = 0;
    qint64 subtotalRows = 0;
    qint64 undatedCount = 0;
    bool hasDate = false;
    for (qsizetype index = 0; index < m_table.rowCount(); ++index) {
        const CsvRow row = m_table.row(index);
        if (const QString state = row.cell(status).toString();
            !seenStates.contains(state) && Phrase(*seenStates.insert(state)).has(Term::Failed))
            add({m_table.header[status], state, SkippedRow::Reason::FailedPayment});
        const auto number =
            double(parseQuantity(row.cell(value), point).value_or(NumberCell()).value.thousandths());
        const bool isSum = subtotalRows > 1 && number == subtotal && number != 0;
        const bool isUndated = !row.isDated && m_table.hasDatedRows();
        const auto named = std::ranges::find_if(row.cells, [&](QStringView cell) {
            return (isUndated && Phrase(cell).hasAny(
                                     {Term::Total, Term::Statistic, Term::Balance, Term::CarriedBalance})) ||
                   (isSum && Phrase(cell).has(Term::Total)) ||
                   (isMoney && !m_table.isBetweenDatedRows(index) && Phrase(cell).has(Term::CarriedBalance));
        });
        // In an unknown language, a total is recognized by its value.
        const bool isTotal = (named != row.cells.end() && std::ranges::any_of(row.cells, isNumberText)) ||
                             (isUndated && isSum && (subtotalRows > 2 || index + 1 == m_table.rowCount()));
        const QString header =
            named == row.cells.end() ? QString() : m_table.header.value(named - row.cells.begin());
        // A payee can be named "Total".
        if (isTotal && isUndated && !header.isEmpty() && named - row.cells.begin() == time)
            add({header, named->trimmed().toString(), SkippedRow::Reason::Summary});
        else if (isTotal)
            add({{}, row.excerpt(m_table.separator), SkippedRow::Reason::Summary});
        hasDate |= row.isDated;
        subtotal = isTotal ? 0 : subtotal + number;
        subtotalRows = isTotal ? 0 : subtotalRows + 1;
        undatedCount +=
            !isTotal && row.cell(time).isEmpty() && !row.cell(value).isEmpty() &&
                    (row.isDated || !m_table.hasDatedRows() || (hasDate && index + 1 < m_table.rowCount()))
                ? 1
                : 0;
    }
    m_profile.inheritsDate |= undatedCount * 10 >= m_table.rowCount() || m_columns[time].timesOfDay > 0;
    if (m_profile.inheritsDate)
        m_result.notices += tr("A row without a date gets the date of the row above.");
}

/// Detects one decimal point and one date order for the table (R-30). \p base receives those that it lacks,
/// because the cells prove them.
void ProfileSuggester::suggestFormat(ImportProfile &base, QDate today)
{
    CsvFormat &format = m_profile.format;
    NumberFormats numbers;
    for (int i = 0; i < m_columns.size(); ++i) {
        if (isValueRole(m_roles[i].value_or(ColumnRole::Ignored)) || m_roles[i] == ColumnRole::Balance)
            numbers.merge(m_columns[i].numberFormats);
        if (m_roles[i] > ColumnRole::Ignored && m_roles[i] != ColumnRole::Direction)
            m_profile.missing += m_columns[i].missingTexts;
    }
    m_profile.missing.removeDuplicates();
    base.missing = m_profile.missing;
    const auto complete = [this](auto &member, auto &baseMember, const auto &chosen, const auto &detected,
                                 const ImportQuestion &question) {
        baseMember = baseMember ? baseMember : detected;
        member = chosen ? chosen : detected ? detected : member;
        if (!member)
            ask(question);
    };
    if (numbers.parsedCount[0] != numbers.parsedCount[1] || !numbers.best() ||
        m_options.format.decimalPoint) {
        // Where commas separate the cells, a point does not separate groups of digits.
        const bool impliesPoint =
            !format.decimalPoint && m_table.separator == u',' && numbers.ambiguousExample.contains(u'.');
        const auto best = numbers.parsedCount[0] != numbers.parsedCount[1] ? numbers.best()
                          : impliesPoint                                   ? std::optional<size_t>(0)
                                                                           : std::nullopt;
        complete(format.decimalPoint, base.format.decimalPoint, m_options.format.decimalPoint,
                 best ? std::optional(allDecimalPoints[*best]) : std::nullopt,
                 {ImportQuestion::Topic::DecimalPoint,
                  tr("The number “%1” is ambiguous.").arg(numbers.ambiguousExample),
                  {{tr("1,234.5"), u"decimal"_s, u"point"_s}, {tr("1.234,5"), u"decimal"_s, u"comma"_s}}});
    }
    const qsizetype time = m_roles.indexOf(ColumnRole::Time);
    const ColumnSummary dates = m_columns.value(time);
    base.year = m_profile.year = dates.yearlessDates > 0 ? m_options.year : 0;
    if (dates.isMostly(dates.yearlessDates) && m_options.year == 0) {
        ImportQuestion question{ImportQuestion::Topic::Year,
                                tr("The dates have no year. In which year is the first row?")};
        for (int year = today.year(); year > today.year() - 6; --year)
            question.answers.append({QString::number(year), u"year"_s, QString::number(year)});
        ask(question);
    }
    if (dates.isoDates < dates.dates) {
        // A known order stays, unless another one reads more dates.
        const auto &counts = dates.dateFormats.parsedCount;
        const bool staysValid =
            format.dateOrder && counts[size_t(*format.dateOrder)] == std::ranges::max(counts);
        complete(format.dateOrder, base.format.dateOrder, m_options.format.dateOrder,
                 staysValid ? std::nullopt : detectDateOrder(dates, today),
                 {ImportQuestion::Topic::DateOrder,
                  tr("The date “%1” is ambiguous.").arg(dates.dateFormats.ambiguousExample),
                  {{tr("Day, Month, Year"), u"dates"_s, u"day-first"_s},
                   {tr("Month, Day, Year"), u"dates"_s, u"month-first"_s},
                   {tr("Year, Month, Day"), u"dates"_s, u"year-first"_s}}});
    }
    for (const QString &zone :
         {m_options.format.timeZone,
          zoneInColumnName(m_table.header.value(m_roles.indexOf(ColumnRole::TimeOfDay))),
          zoneInColumnName(m_table.header.value(time)),
          m_roles.contains(ColumnRole::Zone) ? QString() : m_table.zone, QString(format.timeZone)}) {
        if (!zone.isEmpty()) {
            format.timeZone = zone;
            break;
        }
    }
    if (format.timeZone.isEmpty() && m_roles.contains(ColumnRole::Zone) && !base.find(ColumnRole::Zone))
        m_result.notices +=
            tr("The times are read as clock times in the zone of the column “%1”. If the application "
               "writes UTC, set the time zone to UTC.")
                .arg(m_table.titleOf(int(m_roles.indexOf(ColumnRole::Zone))));
}

void ProfileSuggester::applyChosenFields()
{
    m_profile.invertsSigns = m_options.invertsSigns ? m_options.invertsSigns : m_profile.invertsSigns;
    const QList<ColumnRule> before = m_profile.columns;
    QHash<QString, QString> movedSeries; // By tracker. A profile must not name its destination.
    const auto first = std::ranges::find_if(before, isValueRole, &ColumnRule::role);
    const QString firstSeries = first == before.end() ? QString() : first->series;
    for (ColumnRule &rule : m_profile.columns) {
        if (rule.role == ColumnRole::Direction)
            rule.words.insert(m_options.directions);
        if (!isValueRole(rule.role))
            continue;
        rule.words.insert(m_options.fields.value({m_index, rule.column}).words);
        rule.series = m_options.tracker.isEmpty() ? rule.series : firstSeries;
        // A choice applies to all columns of a field, such as those for the morning and the evening.
        const ColumnRule &original = before[&rule - m_profile.columns.data()];
        for (const ColumnRule &sibling : before) {
            if (!isValueRole(sibling.role) || sibling.field != original.field ||
                sibling.series != original.series)
                continue;
            const FieldChoice choice = m_options.fields.value({m_index, sibling.column});
            if (const QString name = sibling.part > 0
                                         ? choice.name.section(u'/', sibling.part - 1, sibling.part - 1)
                                         : choice.name;
                !name.isEmpty()) {

                rule.field = name;
                rule.key = standardFieldKey(name);
            }
            if (!rule.durationUnit.isEmpty() && (choice.unit == u"min" || choice.unit == u"h"))
                rule.durationUnit = *choice.unit;
            rule.unit = choice.unit ? choice.unit : rule.unit;
            rule.kind = choice.kind ? choice.kind : rule.kind;
            rule.scale = choice.scale && sibling.column == rule.column ? choice.scale : rule.scale;
            if (!choice.tracker.isEmpty() && !movedSeries.contains(choice.tracker))
                movedSeries[choice.tracker] = std::ranges::count(before, rule.field, &ColumnRule::series) > 0
                                                  ? u"%1 %2"_s.arg(rule.field).arg(rule.column + 1)
                                                  : rule.field;
            rule.series = movedSeries.value(choice.tracker, rule.series);
        }
    }
    for (ColumnRule &rule : m_profile.columns) {
        const auto owner = std::ranges::find_if(before, [&rule](const ColumnRule &other) {
            return isValueRole(other.role) && other.field == rule.field;
        });
        if (rule.role == ColumnRole::Unit && owner != before.end())
            rule.field = m_profile.columns.at(owner - before.begin()).field;
        else if (isValueRole(rule.role) && rule.series.isEmpty() && !isGenericFieldName(rule.field))
            rule.series = rule.field;
    }
}

void ProfileSuggester::ask(const ImportQuestion &question)
{
    if (!m_result.question)
        m_result.question.emplace(question).table = m_index;
}

} // namespace daybook
