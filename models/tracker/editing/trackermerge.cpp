#include "models/tracker/editing/trackermerge.h"

#include "models/subjects/subject.h"
#include "models/tracker/calculator.h"
#include "models/tracker/trackerrecord.h"
#include "models/tracker/valuetext.h"
#include "sync/internal/textsearch.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Returns \p preferred, preceded by the settings of \p other for the time before it starts.
template<typename Setting>
QList<Setting> combinedHistory(const QList<Setting> &preferred, QList<Setting> other)
{
    other.removeIf([&](const Setting &setting) {
        return !preferred.isEmpty() && setting.from >= preferred.first().from;
    });
    return other + preferred;
}

/// Returns the history of \p field without the initial element that only marks the absence of a target.
QList<Target> chosenTargets(const TrackerField &field)
{
    QList<Target> history = field.targetHistory;
    history.removeIf([](const Target &target) { return target == Target{.period = target.period}; });
    return history;
}

/// Returns \p formula with the \p keys of other fields.
QString withKeys(const QString &formula, const QMap<QString, QString> &keys)
{
    static const QRegularExpression part(uR"((?<=\{)([^{}@]+)|.)"_s);
    QString result;
    for (const QRegularExpressionMatch &match : part.globalMatch(formula))
        result += keys.value(match.captured(1), match.captured());
    return result;
}

/// Copies the settings of a source into a target, and collects the contradictions.
class SettingMerger
{
    Q_DECLARE_TR_FUNCTIONS(TrackerMerge)

public:
    SettingMerger(const TrackerMapping &mapping, MergeAnswers answers, const QLocale &locale)
        : m_mapping(mapping),
          m_answers(std::move(answers)),
          m_locale(locale),
          m_result{mapping.target}
    {
    }

    void mergeField(const TrackerField &from);
    void mergeSubjectSettings();
    void mergeProperties();
    void mergeFormulas();
    void mergeRules();
    const TrackerMerge &result() const { return m_result; }

private:
    MergeAnswer ask(const MergeQuestion &question);
    Target converted(const TrackerField &from, Target target) const;
    QString targetText(const TrackerField &field, const Target &target) const;
    QString tariffText(const Tariff &tariff) const;

    /// A value for which \p text is empty is not set, and contradicts nothing.
    template<typename Value, typename Text>
    void mergeValue(const QString &key, const QString &subject, Value &own, const Value &other,
                    const Text &text)
    {
        const MergeQuestion question{key, subject, text(own), text(other)};
        if (question.sourceText.isEmpty() || question.sourceText == question.targetText)
            return;
        if (question.targetText.isEmpty() || ask(question) == MergeAnswer::Source)
            own = other;
    }

    /// Histories contradict each other if they have different settings for some day.
    template<typename Setting, typename Text>
    void mergeHistory(const QString &key, const QString &subject, QList<Setting> &own,
                      const QList<Setting> &other, const Text &text)
    {
        const auto differsAtStart = [&](const Setting &setting) {
            const Setting *first = settingOn(own, setting.from);
            const Setting *second = settingOn(other, setting.from);
            return first && second && text(*first) != text(*second);
        };
        const auto historyText = [&](const QList<Setting> &history) {
            QStringList parts;
            for (const Setting &setting : history) {
                const QString start = m_locale.toString(setting.from, QLocale::ShortFormat);
                //: A setting and its first day
                parts += start.isEmpty() ? text(setting) : tr("%1 from %2").arg(text(setting), start);
            }
            return parts.join(u"; "_s);
        };
        const bool prefersSource =
            std::ranges::any_of(own + other, differsAtStart) &&
            ask({key, subject, historyText(own), historyText(other)}) == MergeAnswer::Source;
        own = prefersSource ? combinedHistory(other, own) : combinedHistory(own, other);
    }

    TrackerMapping m_mapping;
    MergeAnswers m_answers;
    QLocale m_locale;
    TrackerMerge m_result;
    bool m_hasMergedReminder = false; ///< it follows from the subject's settings, like the default value
};

MergeAnswer SettingMerger::ask(const MergeQuestion &question)
{
    const auto answer = m_answers.constFind(question.key);
    if (answer != m_answers.cend() && (*answer != MergeAnswer::Both || question.allowsBoth))
        return *answer;
    m_result.openQuestions += question;
    return MergeAnswer::Target;
}

Target SettingMerger::converted(const TrackerField &from, Target target) const
{
    // A positive budget suits both signs of spending; see TrackerField::targetFactor().
    TrackerField signedField = from;
    if (from.isIncome || (!target.minimum && target.maximum && target.maximum->number > Decimal()))
        signedField.spendingSign = 0;
    for (std::optional<Quantity> *limit : {&target.minimum, &target.maximum}) {
        if (*limit)
            *limit = m_mapping.convert(signedField, **limit);
    }
    if (signedField.spendingSign * m_mapping.target.field(m_mapping.keys.value(from.key))->spendingSign < 0)
        std::swap(target.minimum, target.maximum);
    return target;
}

QString SettingMerger::targetText(const TrackerField &field, const Target &target) const
{
    QStringList parts;
    if (target.minimum)
        parts += tr("at least %1").arg(formatQuantity(field, *target.minimum, m_locale));
    if (target.maximum)
        parts += tr("at most %1").arg(formatQuantity(field, *target.maximum, m_locale));
    if (parts.isEmpty())
        parts += tr("none");
    else if (!isAveraged(m_result.target.aggregationOf(field)))
        parts += QStringList{tr("per day"), tr("per week"), tr("per month")}.value(int(target.period));
    if (target.days != Schedule())
        parts += scheduleText(target.days, m_locale);
    return parts.join(u", "_s);
}

QString SettingMerger::tariffText(const Tariff &tariff) const
{
    const auto money = [&](const Rational &amount) {
        return withUnit(formatNumber({.key = {}, .decimals = 2}, amount, 6, m_locale), tariff.currency,
                        m_locale);
    };
    const QString price = money(tariff.price) + u'/' + tariff.unit;
    if (tariff.standingCharge.sign() == 0)
        return price;
    if (tariff.period == PeriodUnit::Day)
        return tr("%1 and %2 per day").arg(price, money(tariff.standingCharge));
    return tr("%1 and %2 per month").arg(price, money(tariff.standingCharge));
}

void SettingMerger::mergeField(const TrackerField &from)
{
    TrackerField &to = *m_result.target.field(m_mapping.keys.value(from.key));
    const auto unitInTarget = [&](const QString &unit) {
        const bool hasNoUnit = unit.isEmpty() && from.displayUnit().isEmpty();
        return hasNoUnit ? to.displayUnit() : unit;
    };

    QList<Target> targets = chosenTargets(from);
    for (Target &target : targets)
        target = converted(from, target);
    to.targetHistory = chosenTargets(to);
    mergeHistory("target:"_L1 + from.key, tr("Target for %1").arg(to.name), to.targetHistory, targets,
                 [&](const Target &target) { return targetText(to, target); });

    for (const auto &[labelKey, history] : from.labelTargets.asKeyValueRange()) {
        QList<Target> budgets;
        for (const Target &budget : history)
            budgets += converted(from, budget);
        mergeHistory(u"budget:%1:%2"_s.arg(from.key, labelKey),
                     tr("Budget for “%1”").arg(history.last().label), to.labelTargets[labelKey], budgets,
                     [&](const Target &budget) { return targetText(to, budget); });
    }

    QList<Goal> goals = from.goals;
    for (Goal &goal : goals) {
        if (goal.value)
            goal.value = m_mapping.convert(from, *goal.value);
    }
    mergeHistory("goal:"_L1 + from.key, tr("Goal for %1").arg(to.name), to.goals, goals,
                 [&](const Goal &goal) {
                     return goal.value ? formatQuantity(to, *goal.value, m_locale) : tr("none");
                 });

    QList<Tariff> tariffs = from.tariffs;
    for (Tariff &tariff : tariffs)
        tariff.unit = unitInTarget(tariff.unit);
    mergeHistory("prices:"_L1 + from.key, tr("Prices for %1").arg(to.name), to.tariffs, tariffs,
                 [this](const Tariff &tariff) { return tariffText(tariff); });

    for (const auto &[sensorKey, sensor] : from.sensors.asKeyValueRange()) {
        if (!to.sensors.contains(sensorKey))
            to.sensors.insert(sensorKey, {sensor.name});
        mergeValue(u"sensor:%1:%2"_s.arg(from.key, sensorKey), tr("Unit of the sensor “%1”").arg(sensor.name),
                   to.sensors[sensorKey].unit, unitInTarget(sensor.unit), std::identity());
    }
    const bool hasOtherUnit =
        m_mapping.source.stored.latestEntryAt && unitInTarget(from.displayUnit()) != to.displayUnit();
    to.hasHadOtherUnit = to.hasHadOtherUnit || from.hasHadOtherUnit || hasOtherUnit;
    to.canRunBackward = to.canRunBackward || from.canRunBackward;
    m_result.target.applyTargetHistories();
}

void SettingMerger::mergeSubjectSettings()
{
    Tracker source = m_mapping.source;
    Tracker &target = m_result.target;
    subjectOf(source).mergeSettings(source, target);
    const auto textOf = [&](const SubjectSetting &setting) {
        return subjectOf(source).settingText(setting, source, m_locale);
    };
    QMap<QString, QList<SubjectSetting>> own;
    QMap<QString, QList<SubjectSetting>> others;
    for (const SubjectSetting &setting : std::exchange(target.subjectSettings, {})) {
        if (setting.key.isEmpty())
            insertSetting(own[setting.kind], setting);
        else
            target.subjectSettings += setting;
    }
    for (const SubjectSetting &setting : source.subjectSettings) {
        if (setting.key.isEmpty())
            insertSetting(others[setting.kind], setting);
        else if (std::ranges::none_of(target.subjectSettings,
                                      std::bind_front(&SubjectSetting::isSameSetting, setting)))
            target.subjectSettings += setting;
    }

    for (const auto &[kind, history] : others.asKeyValueRange()) {
        // A reminder of the target that no settings explain needs its own question.
        m_hasMergedReminder = !source.reminderMark.isEmpty() && (own.contains(kind) || !target.reminder);
        mergeHistory(kind, textOf(history.last()).title, own[kind], history,
                     [&](const SubjectSetting &setting) { return textOf(setting).value; });
        if (m_hasMergedReminder && own[kind].last() == history.last()) {
            target.reminder = source.reminder;
            target.defaultValue = source.defaultValue;
            target.reminderMark = source.reminderMark;
        }
    }
    for (const QList<SubjectSetting> &history : std::as_const(own))
        target.subjectSettings += history;
}

void SettingMerger::mergeProperties()
{
    Tracker source = decodeTracker({trackerCollection(), {}, uncopiedProperties(m_mapping.source)});
    if (m_hasMergedReminder) {
        source.reminder.reset();
        source.defaultValue.reset();
    }
    Tracker &target = m_result.target;
    target.skippedDays += m_mapping.source.skippedDays;
    std::optional<Reminder> sourceReminder = source.reminder;
    if (sourceReminder && target.reminder && sourceReminder->hasTimesOf(*target.reminder))
        sourceReminder = target.reminder;
    mergeValue(u"reminder"_s, tr("Reminder"), target.reminder, sourceReminder,
               [&](const std::optional<Reminder> &reminder) {
                   if (!reminder)
                       return QString();
                   QStringList parts;
                   for (const QTime time : reminder->times)
                       parts += m_locale.toString(time, QLocale::ShortFormat);
                   return (parts << scheduleText(reminder->days, m_locale)).join(u", "_s);
               });
    mergeValue(u"month-start"_s, tr("First day of the month"), target.monthStartDay, source.monthStartDay,
               [&](int day) { return day == 1 ? QString() : m_locale.toString(day); });
    mergeValue(u"group"_s, tr("Group"), target.group, source.group, std::identity());
    mergeValue(u"person"_s, tr("Name on reports"), target.person, source.person, std::identity());
    if (target.declaredSubject.isEmpty())
        target.declaredSubject = source.declaredSubject;
    if (source.startDay.isValid() && (target.startDay.isNull() || source.startDay < target.startDay))
        target.startDay = source.startDay;

    const TrackerField &first = target.fields.constFirst();
    const TrackerField &firstOfSource = m_mapping.source.fields.constFirst();
    if (source.defaultValue && m_mapping.keys.value(firstOfSource.key) == first.key)
        mergeValue(u"default"_s, tr("Default value"), target.defaultValue,
                   std::optional(m_mapping.convert(firstOfSource, *source.defaultValue)),
                   [&](const std::optional<Quantity> &value) {
                       return value ? formatQuantity(first, *value, m_locale) : QString();
                   });
}

void SettingMerger::mergeFormulas()
{
    Tracker &target = m_result.target;
    const Tracker copied = decodeTracker({trackerCollection(), {}, m_mapping.source.mergedProperties});
    const auto isCopied = [&](const QString &key) {
        const CalculatedField *earlier = copied.calculatedField(key);
        return earlier && earlier->formula == m_mapping.source.calculatedField(key)->formula;
    };
    QMap<QString, QString> keys = m_mapping.keys;
    for (const CalculatedField &from : std::as_const(m_mapping.source.calculatedFields)) {
        auto to = std::ranges::find_if(target.calculatedFields, [&from](const CalculatedField &field) {
            return field.key == from.key || foldCase(field.name) == foldCase(from.name);
        });
        if (to == target.calculatedFields.end() && !isCopied(from.key)) {
            SeededRandom random(m_mapping.source.id.uuid().data1); // Two devices choose the same key.
            const QString key = target.field(from.key) ? uniqueKey(from.key, random) : from.key;
            to = target.calculatedFields.insert(target.calculatedFields.cend(),
                                                {key, from.name, from.unit, from.decimals});
            m_result.addedFormulas += from.name;
        }
        if (to != target.calculatedFields.end())
            keys.insert(from.key, to->key);
    }
    for (CalculatedField from : std::as_const(m_mapping.source.calculatedFields)) {
        const auto to =
            std::ranges::find(target.calculatedFields, keys.value(from.key), &CalculatedField::key);
        if (to == target.calculatedFields.end())
            continue;
        const QString sourceKey = std::exchange(from.key, to->key);
        from.formula = withKeys(from.formula, keys);
        if (from.isConstant() && to->isConstant())
            mergeHistory("constant:"_L1 + from.key, to->name, to->constants, from.constants,
                         [&](const ConstantValue &value) {
                             return withUnit(formatNumber({}, value.number, 6, m_locale), value.unit,
                                             m_locale);
                         });
        else if (!isCopied(sourceKey))
            mergeValue("formula:"_L1 + from.key, from.name, *to, from, [&](const CalculatedField &field) {
                return Calculator::formulaText(target, field, m_locale);
            });
    }
}

void SettingMerger::mergeRules()
{
    Tracker &target = m_result.target;
    const auto text = [&](const Recurrence &rule) {
        const Recurrence::Term &term = rule.terms.last();
        QStringList parts{term.entry.note, term.entry.label, formatValues(target, term.entry, m_locale),
                          scheduleText(term.schedule, m_locale)};
        parts.removeAll(QString());
        return parts.join(u", "_s);
    };
    // A rule keeps its record, because entries name it. Saving the target moves or deletes that record.
    target.stored.rules.insert(m_mapping.source.stored.rules);
    QList<Recurrence> unpaired = std::exchange(target.recurrences, {});
    for (Recurrence rule : std::as_const(m_mapping.source.recurrences)) {
        bool isMovable = true;
        for (Recurrence::Term &term : rule.terms) {
            const auto moved = m_mapping.apply(term.entry);
            isMovable = isMovable && moved;
            if (moved)
                term.entry.values = moved->values;
        }
        if (!isMovable) { // Like an entry, it stays until its field arrives.
            target.stored.rules.remove(rule.id);
            continue;
        }
        const auto twin = std::ranges::find_if(
            unpaired, [&rule](const Recurrence &own) { return areSimilarRules(own, rule); });
        if (twin != unpaired.end()) {
            Recurrence other = unpaired.takeAt(twin - unpaired.begin());
            const MergeAnswer answer = ask({.key = "rule:"_L1 + rule.id.toString(),
                                            .subject = tr("Recurring entry"),
                                            .targetText = text(other),
                                            .sourceText = text(rule),
                                            .allowsBoth = true});
            if (answer == MergeAnswer::Target)
                std::swap(rule, other);
            if (answer == MergeAnswer::Both) {
                rule.distinctFrom += other.id;
                target.recurrences += other;
            } else {
                rule.skipped += other.skipped;
                m_result.droppedRules.insert(rule.id, other.id);
            }
        }
        target.recurrences += rule;
    }
    target.recurrences += unpaired;
}

} // namespace

TrackerMerge TrackerMerge::of(const TrackerMapping &mapping, const MergeAnswers &answers,
                              const QLocale &locale)
{
    SettingMerger merger(mapping.completed(), answers, locale);
    for (const TrackerField &field : mapping.source.fields)
        merger.mergeField(field);
    merger.mergeSubjectSettings();
    merger.mergeProperties();
    merger.mergeFormulas();
    merger.mergeRules();
    return merger.result();
}

Result<Tracker> withCombinedFields(Tracker tracker, const QString &fromKey, const QString &toKey)
{
    const TrackerMapping mapping{tracker, tracker, {{fromKey, toKey}}};
    const TrackerField *from = mapping.source.field(fromKey);
    const TrackerField *to = mapping.target.field(toKey);
    if (!from || !to || fromKey == toKey || to->isHidden)
        return Error{ErrorKind::InvalidValue, u"two different fields of the tracker are needed"_s};
    if (!mapping.isCompatible(*from, *to) || !to->accepts(from->displayUnit()) ||
        from->spendingSign * to->spendingSign < 0)
        return Error{
            ErrorKind::InvalidValue,
            u"%1 and %2 differ in their unit or kind; make these equal first, or rename a field"_s.arg(
                from->title(), to->title())};
    SettingMerger merger(mapping, {}, {});
    merger.mergeField(*from);
    tracker = merger.result().target;
    tracker.field(fromKey)->isHidden = true;
    for (TrackerField &field : tracker.fields) {
        if (field.key == fromKey || field.combinedInto == fromKey)
            field.combinedInto = toKey;
    }
    tracker.applyTargetHistories();
    for (CalculatedField &field : tracker.calculatedFields)
        field.formula = withKeys(field.formula, mapping.keys);
    for (Recurrence &rule : tracker.recurrences) {
        for (Recurrence::Term &term : rule.terms)
            TRY(combineValues(term.entry, fromKey, toKey));
    }
    return tracker;
}

Result<void> combineValues(EntryFields &entry, const QString &fromKey, const QString &toKey)
{
    for (EntryValues *values : {&entry.values, &entry.replacedReadings}) {
        if (!values->contains(fromKey))
            continue;
        const Quantity value = values->take(fromKey);
        if (values->value(toKey, value) != value)
            return Error{
                ErrorKind::InvalidValue,
                u"the entry of %1 has different values in both fields; remove one of them first"_s.arg(
                    entry.recordedAt.toString())};
        values->insert(toKey, value);
    }
    return {};
}

} // namespace daybook
