#include "models/setup/setupeditor.h"

#include "models/calendar/datetimeformat.h"
#include "models/calendar/typeddatetime.h"
#include "models/tracker/valuetext.h"
#include "sync/internal/text.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

using Problem = SetupEditor::Problem;

Problem setName(SetupEditor &setup)
{
    if (fitTrackerName(setup.text) != setup.text)
        return setup.impossible(SetupEditor::tr("The name is too long. Shorten it to %1 characters.")
                                    .arg(maximumTrackerNameCodePoints));
    if (!setup.text.isEmpty())
        setup.edited.name = setup.text;
    return {};
}

Problem setUnit(SetupEditor &setup)
{
    setup.field().unit = setup.text;
    return {};
}

std::optional<QTime> parseTime(const QString &text, const QLocale &locale)
{
    bool isHour = false;
    if (const int hour = text.toInt(&isHour); isHour && hour >= 0 && hour < 24)
        return QTime(hour, 0);
    const auto typed = TypedDateTime::parse(text, locale);
    if (!typed || typed->date.isValid() || typed->utcOffset)
        return {};
    return QTime(typed->time.hour(), typed->time.minute());
}

Problem setReminder(SetupEditor &setup)
{
    QList<QTime> times;
    if (const Problem problem = setup.readTimes(times))
        return problem;
    const Schedule days = setup.edited.reminder.value_or(Reminder()).days;
    setup.edited.reminder = times.isEmpty() ? std::nullopt : std::optional(Reminder{times, days});
    return {};
}

} // namespace

SetupQuestion SetupEditor::nameQuestion(const QString &title) const
{
    return {u"name"_s, setName, title, original.name};
}

SetupQuestion SetupEditor::unitQuestion(QStringList units) const
{
    if (!units.contains(first.unit))
        units.prepend(first.unit);
    return {u"unit"_s, setUnit, tr("Unit"), first.unit, {}, units};
}

SetupQuestion SetupEditor::reminderQuestion(const QList<QTime> &example, const QString &title) const
{
    return {u"reminder"_s, setReminder, title, timesText(original.reminder.value_or(Reminder()).times),
            timesText(example)};
}

QString SetupEditor::typedUnit() const { return answers.texts.value(u"unit"_s, first.unit); }

QString SetupEditor::withTypedUnit(const QString &title) const
{
    return TrackerField{{}, title, typedUnit()}.title();
}

QString SetupEditor::valueText(const std::optional<Quantity> &value) const
{
    return value ? formatValue(first, *value, locale) : QString();
}

void SetupEditor::select(const SetupQuestion &question)
{
    current = question;
    text = removeUnstorableCharacters(answers.texts.value(question.item, question.answer)).simplified();
}

TrackerField &SetupEditor::field(qsizetype index)
{
    const QString key = original.visibleFields().at(index).key;
    return *edited.field(key);
}

Problem SetupEditor::impossible(const QString &explanation) const
{
    return SetupProblem{current.item, SetupProblem::Impossible, explanation};
}

Problem SetupEditor::notPositive(double example) const
{
    return impossible(tr("“%1” is not a positive number. Enter a number, such as %2.")
                          .arg(quoted(), locale.toString(example)));
}

Problem SetupEditor::askIf(bool isUnlikely, const QString &understood) const
{
    if (!isUnlikely || answers.confirmed.contains(current.item))
        return {};
    return SetupProblem{current.item, SetupProblem::Unlikely,
                        tr("%1 is unusual. Is it correct?").arg(understood)};
}

Problem SetupEditor::askIfOutside(const std::optional<Quantity> &value, int lowest, int highest,
                                  const QString &unit)
{
    const auto conversion = value ? conversionBetween(value->unit, unit) : std::nullopt;
    if (!value || !conversion)
        return {};
    const Rational number = (*conversion)(Rational(value->number));
    return askIf(number < Rational(lowest) || number > Rational(highest),
                 formatQuantity(field(), *value, locale));
}

Problem SetupEditor::askAboutPast(QDate previousStart) const
{
    if (!original.stored.latestEntryAt || previousStart >= today ||
        answers.corrections.contains(current.item))
        return {};
    return SetupProblem{current.item, SetupProblem::ReplacesPast,
                        tr("Has this changed today, or was the previous value wrong?")};
}

QDate SetupEditor::startAfter(QDate previousStart) const
{
    return answers.corrections.value(current.item, true) ? previousStart : today;
}

Problem SetupEditor::readPositive(std::optional<Quantity> &value)
{
    value.reset();
    if (text.isEmpty())
        return {};
    const auto parsed = parseValue(field(), text, locale);
    if (parsed && parsed->number > Decimal()) {
        value = *parsed;
        return {};
    }
    if (const QList<Decimal> meanings = Decimal::parseCandidates(text, locale); meanings.size() == 2)
        return impossible(tr("“%1” can mean %2 or %3. Enter one of them.")
                              .arg(quoted(), meanings[0].toUserText(locale), meanings[1].toUserText(locale)));
    if (field().isDuration())
        return impossible(tr("“%1” is not a duration. Enter hours and minutes, such as 7:30.").arg(quoted()));
    return notPositive(72.5);
}

Problem SetupEditor::readTimes(QList<QTime> &times) const
{
    static const QRegularExpression separator(u"[,;]"_s);
    times.clear();
    for (const QString &part : text.split(separator, Qt::SkipEmptyParts)) {
        // A space can separate two times, or precede "PM".
        const QStringList words =
            parseTime(part, locale) ? QStringList(part) : part.split(u' ', Qt::SkipEmptyParts);
        for (const QString &word : words) {
            const std::optional<QTime> time = parseTime(word, locale);
            if (!time)
                return impossible(tr("“%1” is not a time. Enter times such as %2.")
                                      .arg(part.trimmed().left(40), current.example));
            if (!times.contains(*time))
                times += *time;
        }
    }
    if (times.size() > maximumReminderTimes)
        return impossible(tr("Enter at most %1 times.").arg(maximumReminderTimes));
    std::ranges::sort(times);
    return {};
}

QString SetupEditor::timesText(const QList<QTime> &times) const
{
    QStringList parts;
    for (const QTime time : times)
        parts += locale.toString(time, timeFormat(locale));
    return parts.join(u", "_s);
}

bool SetupEditor::readLimits(TrackerField &limited, const QString &limits) const
{
    static const QRegularExpression dash(u"[-–~]"_s);
    QStringList parts = limits.split(dash);
    if (parts.size() == 1)
        parts.prepend(QString());
    const auto read = [&](const QString &part, std::optional<Quantity> &limit) {
        const auto value = parseValue(limited, part, locale);
        limit = value ? std::optional(*value) : std::nullopt;
        return part.trimmed().isEmpty() || (value && value->number > Decimal());
    };
    return parts.size() == 2 && read(parts[0], limited.minimum) && read(parts[1], limited.maximum) &&
           (!limited.maximum || limited.lowerLimit() <= limited.upperLimit());
}

QString SetupEditor::limitsText(const TrackerField &limited) const
{
    const QString upper = limited.maximum ? formatValue(limited, *limited.maximum, locale) : QString();
    return limited.minimum ? formatValue(limited, *limited.minimum, locale) + u'-' + upper : upper;
}

} // namespace daybook
