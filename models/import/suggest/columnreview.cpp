#include "models/import/suggest/columnreview.h"

#include "models/import/read/table.h"
#include "models/import/suggest/notation.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Returns true if the whole numbers of \p column may only count or identify the rows.
bool mayNumberRows(const ColumnSummary &column)
{
    static const QRegularExpression identifier(uR"( (id|no|nr|num|number|nummer|code|ref|row) \z)"_s);
    constexpr qint64 minSequence = 3;
    const bool isNamed = column.name.phrase.words().contains(identifier) || column.name.name == u"#";
    const bool isCounting = column.isSequence && column.rowCount >= minSequence &&
                            column.texts.size() == std::min(column.rowCount, ColumnSummary::maxTexts);
    return column.isNumeric() && column.fractions == 0 && column.unit.isEmpty() &&
           (isNamed || (isCounting && !column.name.phrase.isKnown()));
}

bool hasCodesOrInitials(const ColumnSummary &column)
{
    constexpr qsizetype maxInitials = 2;
    return column.texts.size() > 1 && column.allTextsMatch([](const QString &text) {
        return std::ranges::count_if(text, [](QChar c) { return c.isLetter(); }) <= maxInitials;
    });
}

/// Returns true if \p column has offsets from UTC, such as `+01:00` or `-300`.
bool hasOffsets(const ColumnSummary &column)
{
    const auto isOffset = [](const QString &text) { return parseUtcOffset(text) && !text.back().isLetter(); };
    return column.allTextsMatch(isOffset) ||
           (column.isNumeric() && column.fractions == 0 && column.unit.isEmpty());
}

/// Returns a greater result for a \p column that describes the rows better.
std::tuple<qsizetype, qint64> varietyOf(const ColumnSummary &column)
{
    constexpr qint64 steps = 10; // The counts come from a sample.
    return {column.texts.size(), column.filled * steps / std::max<qint64>(column.rowCount, 1)};
}

/// A letter such as D, K or S can also be an initial, unless the header explains it, as in `S/H`.
void removeUnexplainedLetters(WordMap &words, const ColumnSummary &column)
{
    if (column.isNamed({Term::Debit, Term::Credit}))
        return;
    words.removeIf([&column](const auto &word) {
        const QString &text = word.key();
        return text.size() == 1 && text.front().isLetter() &&
               !column.name.phrase.words().contains(u' ' + text.toLower() + u' ');
    });
}

} // namespace

ColumnReview::ColumnReview(const Table &table, int index, const ImportTable &described,
                           const QList<ColumnSummary> &columns, const QMap<int, ColumnChoice> &choices)
    : m_table(table),
      m_index(index),
      m_described(described),
      m_columns(columns),
      m_choices(choices)
{
}

void ColumnReview::revise(ImportProfile &profile) const
{
    if (namesTrackers(m_columns)) // Daybook has written the table.
        return;
    for (ColumnRule &rule : profile.columns) {
        const ColumnSummary &column = m_columns[rule.column];
        const auto isAmbiguous = [](const QString &text) { return !ambiguousZoneName(text).isEmpty(); };
        if (rule.role == ColumnRole::Direction)
            removeUnexplainedLetters(rule.words, column);
        else if (!profile.find(ColumnRole::Zone) && column.isNamed({Term::Zone}) &&
                 column.allTextsMatch(isAmbiguous))
            rule.role = ColumnRole::Zone;
    }
    renameSeriesAfterValues(profile);
    omitFurtherNotes(profile);

    // A payment needs an amount, and a row without values shows neither its unit nor its series.
    const auto first = std::ranges::find_if(profile.columns, isValueRole, &ColumnRule::role);
    const ColumnRule *note = profile.find(ColumnRole::Note);
    profile.keepsLoneNotes = first != profile.columns.end() && first->kind != TrackerKind::Amount && note &&
                             m_columns[note->column].isNamed({Term::Note}) &&
                             !profile.find(ColumnRole::Unit) && !profile.find(ColumnRole::Tracker);
}

/// Deselects the numbers that are offsets, or that the user has declared as dates or row numbers. A series
/// must not keep the name of such a column.
void ColumnReview::renameSeriesAfterValues(ImportProfile &profile) const
{
    for (ColumnRule &rule : profile.columns) {
        const ColumnSummary &column = m_columns[rule.column];
        const ColumnRole chosen = m_choices.value(rule.column).role.value_or(ColumnRole::Value);
        const bool isDeclared = !isValueRole(chosen) && (column.hasNumberDates() || mayNumberRows(column));
        const bool isOffset = column.isNamed({Term::Zone}) && hasOffsets(column) && m_columns.size() > 2;
        if (rule.role != ColumnRole::Value || !(isDeclared || isOffset))
            continue;
        rule.role = ColumnRole::Ignored;
        const QString series = rule.series;
        const auto next = std::ranges::find_if(profile.columns, [&series](const ColumnRule &other) {
            return isValueRole(other.role) && other.series == series;
        });
        if (next == profile.columns.end() || Phrase(series).words() != column.name.phrase.words())
            continue;
        for (const QString name = next->field; ColumnRule & other : profile.columns)
            other.series = other.series == series ? name : other.series;
    }
}

/// Keeps one note for each group. A payment without a column for its payee keeps a second one instead.
void ColumnReview::omitFurtherNotes(ImportProfile &profile) const
{
    const bool isPayment = std::ranges::any_of(profile.columns, [this](const ColumnRule &rule) {
        return isValueRole(rule.role) && rule.kind == TrackerKind::Amount &&
               m_columns[rule.column].canBeMoney();
    });
    QMap<QString, QList<ColumnRule *>> groups;
    for (ColumnRule &rule : profile.columns) {
        if (rule.role == ColumnRole::Note && m_columns[rule.column].filled > 0)
            groups[rule.group] += &rule;
    }
    const auto variety = [this](const ColumnRule *rule) {
        return std::pair(varietyOf(m_columns[rule->column]), m_columns[rule->column].maxLength);
    };
    for (QList<ColumnRule *> &notes : groups) {
        notes.removeOne(std::ranges::max(notes, {}, [&](const ColumnRule *rule) {
            return std::pair(m_columns[rule->column].isNamed({Term::Note}), variety(rule));
        }));
        if (isPayment && !profile.find(ColumnRole::Payee) && !notes.isEmpty()) {
            // The payee is not named like a note, and varies more than a type of payment.
            const qsizetype most = m_columns[std::ranges::max(notes, {}, variety)->column].texts.size();
            notes.removeOne(std::ranges::max(notes, {}, [&](const ColumnRule *rule) {
                const ColumnSummary &column = m_columns[rule->column];
                return std::pair(!column.isNamed({Term::Note}) && column.texts.size() * 2 >= most,
                                 variety(rule));
            }));
        }
        for (ColumnRule *rule : std::as_const(notes)) {
            if (m_choices.value(rule->column).role)
                continue;
            rule->role = ColumnRole::Ignored;
            rule->isOmittedNote = true;
        }
    }
}

std::optional<ImportQuestion> ColumnReview::question(const ImportProfile &profile,
                                                     const QMap<int, RoleDoubt> &doubts,
                                                     const QList<int> &corrected) const
{
    using enum ColumnRole;
    for (const auto &[column, doubt] : doubts.asKeyValueRange()) {
        const auto isChosen = [&corrected](int rival) { return corrected.contains(rival); };
        if (!corrected.contains(column) &&
            !(doubt.kind == RoleDoubt::RivalAmounts && std::ranges::all_of(doubt.rivals, isChosen)))
            return questionFor(column, doubt);
    }
    const auto valueCount = std::ranges::count_if(profile.columns, isValueRole, &ColumnRule::role);
    for (const ColumnRule &rule : profile.columns) {
        const ColumnSummary &column = m_columns[rule.column];
        if (corrected.contains(rule.column) || namesTrackers(m_columns))
            continue;
        if (rule.describesValue() && column.isNamed({Term::TimeOfDay}) && column.unit.isEmpty() &&
            !profile.find(TimeOfDay) && m_columns.size() > 2 && hasDayFractions(column))
            return roleQuestion(rule.column, tr("The column %1 may have times as fractions of a day."),
                                {TimeOfDay, rule.role});
        if (rule.role == Value && rule.key.isEmpty() && valueCount > 1 && mayNumberRows(column))
            return roleQuestion(rule.column, tr("The column %1 may only number the rows."), {Ignored, Value});
        if (rule.role == Tracker && hasCodesOrInitials(column))
            return roleQuestion(rule.column,
                                tr("The column %1 has codes or initials. Does each need its own tracker?"),
                                {Tracker, Note, Ignored});
    }
    return {};
}

ImportQuestion ColumnReview::questionFor(int column, const RoleDoubt &doubt) const
{
    using enum ColumnRole;
    const auto answer = [&](const QString &text, ColumnRole role, int rival, ColumnRole rivalRole) {
        return ImportAnswer{text, roleChange({{{m_index, column}, role}, {{m_index, rival}, rivalRole}})};
    };
    switch (doubt.kind) {
    case RoleDoubt::TimeOrDuration:
        return roleQuestion(column, tr("The column %1 can contain times of day or durations."),
                            {TimeOfDay, Value});
    case RoleDoubt::UnreadableNumbers:
        return roleQuestion(column, tr("The numbers in the column %1 cannot be read."),
                            {Ignored, Note, Value});
    case RoleDoubt::SecondUnit:
        return roleQuestion(column, tr("Several columns have units. Does %1 belong to another amount?"),
                            {Ignored});
    case RoleDoubt::AlternatingColumns: {
        ImportQuestion question = roleQuestion(
            column,
            tr("Each row has a value in only one of two columns, so %1 may be outgoing or incoming money."),
            {});
        const int rival = doubt.rivals.first();
        question.answers = {answer(columnRoleTitle(Debit), Debit, rival, Credit),
                            answer(columnRoleTitle(Credit), Credit, rival, Debit),
                            answer(tr("Two values"), Value, rival, Value)};
        return question;
    }
    case RoleDoubt::RivalAmounts: break;
    }
    ImportQuestion question{ImportQuestion::Topic::Role,
                            tr("Which column has the amounts?"),
                            {{sampleOf(column), roleChange({{{m_index, column}, Value}})}}};
    for (const int rival : doubt.rivals)
        question.answers += answer(sampleOf(rival), Ignored, rival, Value);
    return question;
}

std::optional<ImportQuestion> ColumnReview::rivalDateQuestion(const ImportProfile &profile,
                                                              const ColumnRule &time) const
{
    const QList<ColumnRole> roles = profile.roles(m_columns.size());
    QList<int> candidates;
    for (int i = 0; i < m_columns.size(); ++i) {
        const ColumnSummary &column = m_columns[i];
        const bool hasDates =
            column.isMostly(column.dates) || (column.isMostly(column.epochs) && column.isNamed({Term::Date}));
        // A date that is the same in all rows is that of the export.
        if (i == time.column || (roles[i] == ColumnRole::Ignored && hasDates && !column.isConstant() &&
                                 haveOtherTimes(time.column, i)))
            candidates += i;
    }
    // Two signs must agree: the column is the first, and all others are named like a value date or an end.
    const auto isSecondary = [this](int i) { return m_columns[i].isNamed({Term::SecondaryDate}); };
    if (candidates.size() == 1 || (candidates.first() == time.column && !isSecondary(time.column) &&
                                   std::ranges::all_of(candidates.sliced(1), isSecondary)))
        return {};
    ImportQuestion question{ImportQuestion::Topic::Role, tr("Which column has the dates of the entries?")};
    for (const int i : std::as_const(candidates))
        question.answers.append({sampleOf(i), roleChange({{{m_index, i}, ColumnRole::Time}})});
    return question;
}

std::optional<ImportQuestion> ColumnReview::rivalNoteQuestion(const ImportProfile &profile) const
{
    const ColumnRule *note = profile.find(ColumnRole::Note);
    if (!note || std::ranges::count(m_choices, ColumnRole::Note, &ColumnChoice::role) > 0)
        return {};
    const auto evidence = [this](int i) {
        return std::pair(m_columns[i].isNamed({Term::Note}), varietyOf(m_columns[i]));
    };
    const ColumnIndex selected{m_index, note->column};
    ImportQuestion question{ImportQuestion::Topic::Role,
                            tr("Which column has the text of the entries?"),
                            {{sampleOf(note->column), roleChange({{selected, ColumnRole::Note}})}}};
    QMap<ColumnIndex, ColumnRole> all{{selected, ColumnRole::Note}};
    for (const ColumnRule &rule : profile.columns) {
        if (!rule.isOmittedNote || evidence(rule.column) != evidence(note->column))
            continue;
        question.answers.append(
            {sampleOf(rule.column),
             roleChange({{selected, ColumnRole::Ignored}, {{m_index, rule.column}, ColumnRole::Note}})});
        all.insert({m_index, rule.column}, ColumnRole::Note);
    }
    question.answers.append({tr("All of Them"), roleChange(all)});
    return all.size() > 1 ? std::optional(question) : std::nullopt;
}

/// Returns true if a row would get another day from \p other than from \p column, or another time of day.
bool ColumnReview::haveOtherTimes(int column, int other) const
{
    constexpr qsizetype sampleSize = 1000;
    for (qsizetype i = 0; i < std::min(m_table.rowCount(), sampleSize); ++i) {
        const CsvRow row = m_table.row(i);
        const auto timeIn = [&row](int index) {
            const auto parsed = ParsedDateTime::parse(row.cell(index));
            return parsed ? parsed : ParsedDateTime::parseEpoch(row.cell(index));
        };
        const auto first = timeIn(column);
        const auto second = timeIn(other);
        if (!second || !second->hasValidDate())
            continue;
        const auto isSameDay = [&](DateOrder order) {
            return first->date(order).isValid() && first->date(order) == second->date(order);
        };
        if (!first || std::ranges::none_of(allDateOrders, isSameDay) ||
            (first->timeOfDay && second->timeOfDay && first->timeOfDay != second->timeOfDay))
            return true;
    }
    return false;
}

std::optional<ImportQuestion> ColumnReview::offsetQuestion(const ImportProfile &profile) const
{
    const ColumnRule *time = profile.find(ColumnRole::TimeOfDay) ? profile.find(ColumnRole::TimeOfDay)
                                                                 : profile.find(ColumnRole::Time);
    if (!time || namesTrackers(m_columns) || !profile.format.timeZone.isEmpty() ||
        !m_columns[time->column].allTextsMatch([](const QString &text) {
            const auto parsed = ParsedDateTime::parse(text);
            return parsed && parsed->timeOfDay && !parsed->utcOffset;
        }))
        return {};
    const QList<ColumnRole> roles = profile.roles(m_columns.size());
    for (int i = 0; i < m_columns.size(); ++i) {
        const ColumnSummary &column = m_columns[i];
        const bool isUtc = roles[i] == ColumnRole::Zone && column.allTextsMatch([](const QString &text) {
            return parseUtcOffset(text) == std::chrono::minutes(0);
        });
        if (!column.isNamed({Term::Zone}) || !hasOffsets(column) || isUtc || isValueRole(roles[i]) ||
            m_choices.value(i).role)
            continue;
        return ImportQuestion{ImportQuestion::Topic::Zone,
                              tr("The column “%1” has offsets from UTC. Are the times in “%2” (%3) in UTC, "
                                 "or as the clock showed them?")
                                  .arg(m_described.titleOf(i), m_described.titleOf(time->column),
                                       m_described.examplesOf(time->column)),
                              {{tr("UTC"), {.format = {.timeZone = u"UTC"_s}}},
                               {tr("As on the Clock"), roleChange({{{m_index, i}, roles[i]}})}}};
    }
    return {};
}

ImportQuestion ColumnReview::missingDateQuestion() const
{
    ImportQuestion question{ImportQuestion::Topic::TimeColumn,
                            tr("No column has dates in a supported format.")};
    for (int i = 0; i < m_columns.size(); ++i) {
        if (!m_columns[i].hasNumberDates())
            continue;
        const QString number = m_columns[i].texts.firstKey();
        const auto day =
            m_columns[i].sixDigitDates > 0 ? std::nullopt : ParsedDateTime::parseDayNumber(number);
        const QString text =
            day ? tr("%1: %2 is %3")
                      .arg(m_described.titleOf(i), number,
                           QLocale().toString(day->date(DateOrder::YearFirst), u"d MMM yyyy"_s))
                : sampleOf(i);
        question.text = tr("Dates may be written as plain numbers. Which column has them?");
        question.answers.append({text, roleChange({{{m_index, i}, ColumnRole::Time}})});
    }
    return question;
}

ImportQuestion ColumnReview::roleQuestion(int column, const QString &text,
                                          const QList<ColumnRole> &roles) const
{
    ImportQuestion question{
        ImportQuestion::Topic::Role,
        text.arg(tr("“%1” (%2)").arg(m_described.titleOf(column), m_described.examplesOf(column)))};
    for (const ColumnRole role : roles)
        question.answers.append({columnRoleTitle(role), roleChange({{{m_index, column}, role}})});
    return question;
}

QString ColumnReview::sampleOf(int column) const
{
    return tr("%1: %2").arg(m_described.titleOf(column), m_described.examplesOf(column));
}

} // namespace daybook
