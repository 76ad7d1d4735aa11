#include "models/tracker/labelrename.h"

#include "sync/internal/textsearch.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

constexpr QLatin1StringView labelRenameKind("label-rename");

bool isSameLabel(const QString &a, const QString &b) { return foldCase(a) == foldCase(b); }

SubjectSetting renameSetting(const QString &from, const QString &to)
{
    return {labelRenameKind, {}, foldCase(from), {{u"old"_s, from}, {u"new"_s, to}}};
}

/// Returns the budgets of both labels from each day on which one of them changes. A missing budget has no
/// maximum.
QMap<QDate, LabelRename::BudgetPair> budgetsByDay(const TrackerField &field, const LabelRename &rename)
{
    const QList<Target> oldHistory = field.labelTargets.value(foldCase(rename.from));
    const QList<Target> newHistory =
        isSameLabel(rename.from, rename.to) ? QList<Target>() : field.labelTargets.value(foldCase(rename.to));
    QMap<QDate, LabelRename::BudgetPair> pairs;
    for (const Target &change : oldHistory + newHistory) {
        const auto budgetIn = [&change](const QList<Target> &history) {
            const Target *budget = settingOn(history, change.from);
            return budget ? *budget : Target{.period = change.period};
        };
        pairs.insert(change.from, {budgetIn(oldHistory), budgetIn(newHistory)});
    }
    return pairs;
}

Target mergedBudget(const LabelRename::BudgetPair &pair, std::optional<LabelRename::Budget> choice)
{
    if (!pair.oldBudget.maximum)
        return pair.newBudget;
    if (!pair.newBudget.maximum || choice == LabelRename::Budget::Old)
        return pair.oldBudget;
    return choice == LabelRename::Budget::Sum ? pair.sum().value_or(pair.newBudget) : pair.newBudget;
}

void renameBudgets(TrackerField &field, const LabelRename &rename)
{
    if (!field.labelTargets.contains(foldCase(rename.from)))
        return;
    QList<Target> history;
    for (const auto pairs = budgetsByDay(field, rename); const auto &[day, pair] : pairs.asKeyValueRange()) {
        history += mergedBudget(pair, rename.budget);
        history.last().from = day;
        history.last().label = rename.to;
    }
    field.labelTargets.remove(foldCase(rename.from));
    field.labelTargets.insert(foldCase(rename.to), history);
}

} // namespace

std::optional<Target> LabelRename::BudgetPair::sum() const
{
    if (!oldBudget.maximum || !newBudget.maximum || oldBudget.period != newBudget.period ||
        oldBudget.maximum->unit != newBudget.maximum->unit)
        return {};
    const auto number = Decimal::fromThousandths(oldBudget.maximum->number.thousandths() +
                                                 newBudget.maximum->number.thousandths());
    if (!number)
        return {};
    Target total = newBudget;
    total.maximum = Quantity{*number, newBudget.maximum->unit};
    return total;
}

std::optional<LabelRename> LabelRename::fromSetting(const SubjectSetting &setting)
{
    if (setting.kind != labelRenameKind)
        return {};
    const auto oldName = setting.value.get<QString>(u"old"_s);
    return LabelRename{foldCase(oldName) == setting.key ? oldName : setting.key,
                       setting.value.get<QString>(u"new"_s)};
}

std::optional<LabelRename::BudgetPair> LabelRename::budgetPair(const Tracker &tracker) const
{
    std::optional<BudgetPair> latest;
    for (const TrackerField &field : tracker.fields) {
        for (const auto pairs = budgetsByDay(field, *this); const BudgetPair &pair : pairs) {
            if (pair.oldBudget.maximum && pair.newBudget.maximum)
                latest = pair;
        }
    }
    return latest;
}

Result<void> LabelRename::applyTo(EntryFields &entry) const
{
    if (isSameLabel(entry.label, from))
        entry.label = to;
    const QStringList labels = entry.parts.keys();
    if (std::ranges::none_of(labels, [this](const QString &label) { return isSameLabel(label, from); }))
        return {};
    Decimal sum;
    for (const QString &label : labels) {
        if (isSameLabel(label, from) || isSameLabel(label, to)) {
            TRY_ASSIGN(sum,
                       Decimal::fromThousandths(sum.thousandths() + entry.parts.take(label).thousandths()));
        }
    }
    const bool isWholePayment = labels.size() > 1 && entry.parts.isEmpty() && entry.values.size() == 1 &&
                                std::abs(entry.values.first().number.thousandths()) == sum.thousandths();
    if (isWholePayment)
        entry.label = to;
    else
        entry.parts.insert(to, sum);
    return {};
}

Result<void> LabelRename::applyTo(Tracker &tracker) const
{
    if (from.isEmpty() || to.isEmpty() || to.toUcs4().size() > maximumLabelCodePoints)
        return Error{ErrorKind::InvalidArgument,
                     u"a label needs from 1 to %1 characters"_s.arg(maximumLabelCodePoints)};
    if (const auto pair = budgetPair(tracker); pair && (!budget || (budget == Budget::Sum && !pair->sum())))
        return Error{ErrorKind::InvalidArgument, u"both labels have a budget; choose one"_s, budgetQuestion};
    for (TrackerField &field : tracker.fields)
        renameBudgets(field, *this);
    for (Recurrence &rule : tracker.recurrences) {
        for (Recurrence::Term &term : rule.terms)
            TRY(applyTo(term.entry));
    }
    keepLabel(tracker, to);
    for (SubjectSetting &setting : tracker.subjectSettings) {
        if (const auto earlier = fromSetting(setting); earlier && isSameLabel(earlier->to, from))
            setting = renameSetting(earlier->from, to);
    }
    tracker.setSubjectSetting(renameSetting(from, to));
    return {};
}

QStringList settingLabels(const Tracker &tracker)
{
    QStringList labels;
    for (const TrackerField &field : tracker.fields) {
        for (const QList<Target> &history : field.labelTargets)
            labels += history.last().label;
    }
    for (const Recurrence &rule : tracker.recurrences) {
        for (const Recurrence::Term &term : rule.terms)
            labels << term.entry.label << term.entry.parts.keys();
    }
    labels.removeAll(QString());
    return labels;
}

QString currentLabel(const Tracker &tracker, const QString &label)
{
    for (const SubjectSetting &setting : tracker.subjectSettings) {
        if (setting.kind != labelRenameKind || label.isEmpty() || setting.key != foldCase(label))
            continue;
        if (const auto rename = LabelRename::fromSetting(setting); rename && !rename->to.isEmpty())
            return rename->to;
    }
    return label;
}

std::optional<LabelRename> unfinishedRename(const Tracker &tracker, const QStringList &usedLabels)
{
    for (const QString &label : usedLabels + settingLabels(tracker)) {
        // Labels that differ only in case count as one anyway.
        if (const QString current = currentLabel(tracker, label); !isSameLabel(current, label))
            return LabelRename{label, current};
    }
    return {};
}

void keepLabel(Tracker &tracker, const QString &label)
{
    tracker.subjectSettings.removeIf([key = foldCase(label)](const SubjectSetting &setting) {
        return setting.kind == labelRenameKind && setting.key == key;
    });
}

} // namespace daybook
