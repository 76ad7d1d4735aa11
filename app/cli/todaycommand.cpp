#include "app/cli/commands.h"
#include "app/cli/entrytext.h"
#include "app/cli/formatting.h"
#include "app/cli/recordformat.h"
#include "app/cli/texttable.h"
#include "app/platform/terminal.h"
#include "app/profile/remindermarks.h"
#include "models/figures/periodtext.h"
#include "models/store/readingquery.h"
#include "models/subjects/medication/dosetext.h"
#include "models/subjects/medication/medication.h"
#include "models/subjects/subject.h"
#include "sync/internal/text.h"

#include <QSettings>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

QString reminderTable(const QList<DueReminder> &reminders, const TrackerList &trackers, QDate today)
{
    TextTable table({{u"REMINDER"_s, TextTable::Layout::Elided}, {u"DUE SINCE"_s}, {u"LAST ENTRY"_s}});
    for (const auto &[trackerId, time, lastEntry, extraEntry] : reminders)
        table.addRow(
            {trackers.forId(trackerId).title(),
             u"%1, %2"_s.arg(entryAgeText(time.day, today, QLocale::c()), time.time.toString(u"HH:mm")),
             lastEntry ? entryAgeText(*lastEntry, today, QLocale::c()) : u"none"_s});
    return table.toString(terminalWidth());
}

QJsonObject reminderJson(const DueReminder &reminder, const TrackerList &trackers)
{
    return {{u"tracker"_s, trackers.forId(reminder.trackerId).name},
            {u"trackerId"_s, reminder.trackerId.toString()},
            {u"day"_s, reminder.time.day.toString(Qt::ISODate)},
            {u"time"_s, reminder.time.time.toString(u"HH:mm")},
            {u"extraEntryAt"_s, reminder.extraEntry ? reminder.extraEntry->toString() : QJsonValue()},
            {u"lastEntryAt"_s, reminder.lastEntry ? reminder.lastEntry->toString() : QJsonValue()}};
}

/// Asks whether the DueReminder::extraEntry of \p reminder was the due dose.
QString extraDoseAdvice(const DueReminder &reminder, const Tracker &tracker, QDate today)
{
    return u"%1: An extra dose is recorded for %2. If it was this dose, run 'daybook-cli dose assign \"%1\" %3 \"%4 %5\"'."_s
        .arg(tracker.title(), doseEntryText(*reminder.extraEntry, today, QLocale::c()),
             reminder.extraEntry->toString(), reminder.time.day.toString(Qt::ISODate),
             reminder.time.time.toString(u"HH:mm"));
}

QString doseNoticeAdvice(const DoseNotice &notice, const Tracker &tracker)
{
    const QString advice =
        notice.duplicate
            ? u"For one, run 'daybook-cli delete %1'. For two, run 'daybook-cli edit %1 --confirm'."_s.arg(
                  shortId(notice.duplicate->id))
            : u"After a refill, run 'daybook-cli dose stock \"%1\" COUNT'."_s.arg(tracker.title());
    return u"%1: %2 %3"_s.arg(tracker.title(), notice.text, advice);
}

/// Returns the figures of the cards on the window's Today page.
QString summaryTable(const TrackerOverview &overview)
{
    using enum TextTable::Layout;
    TextTable table(
        {{u"TRACKER"_s, Wrapped}, {u"FIGURE"_s, Wrapped}, {u"WHEN"_s, Wrapped}, {u"STATUS"_s, Wrapped}});
    for (const Tracker &tracker : overview.trackers.ordered()) {
        if (tracker.isArchived())
            continue;
        const auto summary = overview.summaries.constFind(tracker.id);
        const SummaryText text = summary == overview.summaries.cend()
                                     ? SummaryText()
                                     : summaryText(tracker, *summary, QLocale::c());
        table.addRow({tracker.title(), text.value, text.when, text.target});
    }
    return table.toString(terminalWidth());
}

Result<ExitCode> runToday(const CommandContext &context)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const auto reader, RecordReader::open(store->handle()));
    const Instant now = context.clock.now();
    TRY_ASSIGN(const TrackerOverview overview, ReadingQuery(*reader).overview(now));
    const TrackerList &trackers = overview.trackers;
    const QDate today = Calendar(overview.settings).dayAt(now);
    const QSettings preferences(context.paths.settingsPath(), QSettings::IniFormat);
    const QList<DueReminder> reminders =
        ReminderMarks(preferences.value(shownRemindersKey).toStringList(), store->account().id)
            .dueReminders(trackers.listed(), overview.summaries, now, overview.settings.dayStartHour);

    QJsonArray reminderArray;
    QString notices;
    for (const DueReminder &reminder : reminders) {
        reminderArray.append(reminderJson(reminder, trackers));
        if (reminder.extraEntry)
            notices +=
                toSingleLine(extraDoseAdvice(reminder, trackers.forId(reminder.trackerId), today)) + u'\n';
    }
    QJsonArray noticeArray;
    for (const Tracker &tracker : trackers.listed()) {
        for (const DoseNotice &notice :
             doseNoticesOf(tracker, overview.summaries.value(tracker.id), QLocale::c())) {
            notices += toSingleLine(doseNoticeAdvice(notice, tracker)) + u'\n';
            noticeArray.append(
                QJsonObject{{u"tracker"_s, tracker.name},
                            {u"trackerId"_s, tracker.id.toString()},
                            {u"kind"_s, notice.duplicate ? u"duplicateDose"_s : u"lowStock"_s},
                            {u"entryId"_s, notice.duplicate ? notice.duplicate->id.toString() : QJsonValue()},
                            {u"text"_s, notice.text}});
        }
    }
    const QJsonArray dueArray = toJsonArray(overview.dueItems, trackers);

    const qsizetype dueCount = reminders.size() + overview.dueItems.size();
    QString state = u"Nothing is due."_s;
    if (dueCount > 0)
        state = (dueCount == 1 ? u"%1 item is due."_s : u"%1 items are due."_s).arg(dueCount);
    QStringList sections{u"Today is %1. %2\n"_s.arg(QLocale::c().toString(today, u"dddd, yyyy-MM-dd"), state),
                         reminderTable(reminders, trackers, today), notices,
                         dueItemTable(overview.dueItems, trackers), summaryTable(overview)};
    sections.removeAll(QString());
    context.console.printResult({{u"day"_s, today.toString(Qt::ISODate)},
                                 {u"reminders"_s, reminderArray},
                                 {u"due"_s, dueArray},
                                 {u"notices"_s, noticeArray}},
                                sections.join(u'\n'));
    TRY_ASSIGN(const RecordCounts counts, store->recordCounts());
    if (counts.conflicts > 0)
        context.console.printWarning(conflictAdvice());
    if (const QString advice = context.missingDataAdvice(); trackers.listed().isEmpty() && !advice.isEmpty())
        context.console.printHint(advice);
    else if (trackers.listed().isEmpty())
        context.console.printHint(u"To create a tracker, run 'daybook-cli tracker add --template weight'."_s);
    else if (!overview.dueItems.isEmpty())
        context.console.printHint(u"\nTo record the recurring entries, run 'daybook-cli due add --all'."_s);
    return ExitCode::Success;
}

} // namespace

void addTodayCommand(Command parent)
{
    parent
        .addCommand("today", "Show reminders, due items, and the state of each tracker", {"", "--json"},
                    "An entry settles a reminder. 'daybook-cli due' settles a recurring entry.")
        .setHandler(runToday);
}

} // namespace daybook
