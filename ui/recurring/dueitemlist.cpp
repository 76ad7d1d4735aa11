#include "ui/recurring/dueitemlist.h"

#include "models/calendar/datetimeformat.h"
#include "models/figures/periodtext.h"
#include "models/items/entrycolumns.h"
#include "models/subjects/medication/dosetext.h"
#include "models/subjects/medication/medication.h"
#include "sync/internal/widgets/iconlabel.h"
#include "sync/internal/widgets/widgetutils.h"
#include "ui/presentation/theme.h"
#include "ui/widgets/painting.h"

#include <QApplication>
#include <QBoxLayout>
#include <QLabel>
#include <QPainter>
#include <QPushButton>

namespace daybook {

using namespace Qt::StringLiterals;

DueItemList::DueItemList(const Clock &clock, const AccountState &state, QWidget *parent)
    : QWidget(parent),
      m_clock(clock),
      m_state(state),
      m_tabAnchor(new QWidget(this))
{
    setObjectName(u"dueItemList"_s);
    m_tabAnchor->setFocusPolicy(Qt::TabFocus);
    m_tabAnchor->hide();
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(14, 8, 10, 8);
    column->setSpacing(6);

    connect(&state, &AccountState::dueItemsChanged, this, &DueItemList::updateRows);
    connect(&state, &AccountState::dueRemindersChanged, this, &DueItemList::updateRows);
    connect(&state, &AccountState::summariesChanged, this, &DueItemList::updateRows);
    hide();
}

void DueItemList::setDestination(const Destination &destination)
{
    m_destination = destination;
    updateRows();
}

QString DueItemList::reminderText(const DueReminder &reminder, const Tracker &tracker, QDate today,
                                  const QLocale &locale)
{
    const QString time = locale.toString(reminder.time.time, timeFormat(locale));
    QString due = tr("Due at %1").arg(time);
    if (reminder.time.day != today)
        //: A day and a time
        due = tr("Due since %1, %2").arg(entryAgeText(reminder.time.day, today, locale), time);
    if (reminder.extraEntry)
        //: %1 is a text such as "Due at 20:00", and %2 a text such as "today, 13:00".
        return tr("%1 · An extra dose is recorded for %2. Was it this dose?")
            .arg(due, doseEntryText(*reminder.extraEntry, today, locale));
    if (!reminder.lastEntry)
        return tr("%1 · no entry yet").arg(due);
    return entryStyleOf(tracker).lastEntryText.arg(due, entryAgeText(*reminder.lastEntry, today, locale));
}

bool DueItemList::shows(const RecordId &trackerId) const
{
    return m_destination.page == Destination::Page::Today ||
           m_destination == Destination::forTracker(trackerId);
}

/// If the focused row is gone, focuses the row that has taken its place.
void DueItemList::updateRows()
{
    constexpr qsizetype maxItemRows = 4;
    QList<DueReminder> reminders = m_state.dueReminders();
    reminders.removeIf([this](const DueReminder &reminder) { return !shows(reminder.trackerId); });
    QList<DueItem> items = m_state.dueItems();
    items.removeIf([this](const DueItem &item) { return !shows(item.entry.trackerId); });

    const QDate today = m_state.calendar().dayAt(m_clock.now());
    QList<Row> rows;
    for (const DueReminder &reminder : std::as_const(reminders))
        rows += reminderRow(reminder, today);
    for (const Tracker &tracker : m_state.trackers().listed()) {
        if (shows(tracker.id))
            rows += doseRows(tracker);
    }
    for (const DueItem &item : items.mid(0, maxItemRows))
        rows += itemRow(item, today);
    if (items.size() > 1)
        rows += allItemsRow(items);
    QStringList texts;
    for (const Row &row : std::as_const(rows))
        texts << row.tracker.value_or(Tracker()).title() << row.text;
    if (reminders == m_reminders && items == m_items && texts == m_texts)
        return;
    m_reminders = reminders;
    m_items = items;
    m_texts = texts;

    const QList<QWidget *> previousRows = std::exchange(m_rows, {});
    layout()->setEnabled(false); // Otherwise showing a row measures all earlier rows again.
    QWidget *previous = m_tabAnchor;
    for (const Row &row : std::as_const(rows)) {
        m_rows += createRow(row);
        for (const auto buttons = m_rows.last()->findChildren<QPushButton *>();
             QPushButton * button : buttons)
            setTabOrder(std::exchange(previous, button), button);
    }
    for (qsizetype index = 0; QWidget * row : previousRows) {
        const bool hasFocus = row->isAncestorOf(QApplication::focusWidget());
        if (hasFocus && m_rows.isEmpty())
            Q_EMIT emptied();
        else if (hasFocus)
            m_rows.value(index, m_rows.last())->findChild<QPushButton *>()->setFocus();
        ++index;
        row->hide();
        row->deleteLater(); // One of its buttons may have caused this update.
    }
    layout()->setEnabled(true);
    layout()->invalidate();
    setHidden(m_rows.isEmpty());
}

DueItemList::Row DueItemList::reminderRow(const DueReminder &reminder, QDate today)
{
    const Tracker tracker = m_state.trackers().forId(reminder.trackerId);
    Row row{tracker,
            reminderText(reminder, tracker, today, locale()),
            {{"reminderDoneButton", tr("Done"), [this, reminder] { Q_EMIT reminderDone(reminder); }},
             {"reminderLaterButton", tr("Later"), [this, reminder] { Q_EMIT reminderPostponed(reminder); }},
             {"reminderSkipButton", tr("Skip"), [this, reminder] { Q_EMIT reminderSkipped(reminder); }}}};
    const DoseTime when{reminder.time.day, reminder.time.time};
    if (traitsOf(tracker).hasPortions)
        row.buttons.last().handler = doseHandler({DoseCommand::Skip, tracker.id, when});
    if (reminder.extraEntry) {
        row.buttons.first().text = tr("Taken Now");
        row.buttons.prepend({"assignDoseButton", tr("It Was This Dose"),
                             doseHandler({DoseCommand::Assign, tracker.id, when, reminder.extraEntry})});
    }
    return row;
}

std::function<void()> DueItemList::doseHandler(const DoseCommand &command)
{
    return [this, command] { Q_EMIT doseCommandChosen(command); };
}

QList<DueItemList::Row> DueItemList::doseRows(const Tracker &tracker)
{
    QList<Row> rows;
    const auto summary = m_state.summaries().constFind(tracker.id);
    if (summary == m_state.summaries().cend())
        return rows;
    for (const auto &[text, duplicate] : doseNoticesOf(tracker, *summary, locale())) {
        QList<BannerButton> buttons{
            {"refillButton", tr("Refill…"), [this, id = tracker.id] { Q_EMIT refillRequested(id); }}};
        if (duplicate)
            buttons = {{"oneDoseButton", tr("One Dose"),
                        doseHandler({DoseCommand::Remove, tracker.id, {}, duplicate->at})},
                       {"twoDosesButton", tr("Two Doses"),
                        doseHandler({DoseCommand::Confirm, tracker.id, {}, duplicate->at})}};
        rows.append({tracker, text, buttons});
    }
    return rows;
}

DueItemList::Row DueItemList::itemRow(const DueItem &item, QDate today)
{
    const Tracker tracker = m_state.trackers().forId(item.entry.trackerId);
    QStringList parts{item.entry.note.simplified(), item.entry.label,
                      readingsText(tracker, item.entry, locale()), dayText(item.day(), today, locale())};
    const auto run = [this, item](Command command) {
        return [this, item, command] { Q_EMIT commandChosen(command, {item}); };
    };
    QList<BannerButton> buttons{
        {"addDueButton", item.similar ? tr("Add Anyway") : tr("Add"), run(Command::AddEntries)},
        {"editDueButton", tr("Edit…"), run(Command::EditAndAdd)},
        {"skipDueButton", tr("Skip"), run(Command::SkipEntries)}};
    if (item.similar) {
        const EntryFields &similar = item.similar->fields;
        //: A value and a day
        parts += tr("Similar entry: %1 (%2)")
                     .arg(readingsText(tracker, similar, locale()),
                          dayText(similar.recordedAt.date(), today, locale()));
        parts += similar.note.simplified();
        buttons.prepend({"useSimilarButton", tr("Use Existing"), run(Command::UseSimilar)});
    }
    parts.removeAll(QString());
    return {tracker, parts.join(u" · "_s), buttons};
}

DueItemList::Row DueItemList::allItemsRow(const QList<DueItem> &items)
{
    QList<DueItem> distinct = items;
    distinct.removeIf([](const DueItem &item) { return item.similar.has_value(); });
    Row row{{},
            tr("%Ln recurring entry(s) due", nullptr, int(items.size())),
            {{"skipAllDueButton", tr("Skip All"),
              [this, items] { Q_EMIT commandChosen(Command::SkipEntries, items); }}}};
    if (!distinct.isEmpty())
        row.buttons.prepend({"addAllDueButton", tr("Add All"),
                             [this, distinct] { Q_EMIT commandChosen(Command::AddEntries, distinct); }});
    return row;
}

QWidget *DueItemList::createRow(const Row &row)
{
    auto *widget = new QWidget;
    auto *line = new QHBoxLayout(widget);
    line->setContentsMargins({});
    auto *texts = new QVBoxLayout;
    texts->setSpacing(0);
    const QString title = row.tracker ? row.tracker->title() : QString();
    const bool hasTitle = row.tracker && m_destination.page == Destination::Page::Today;
    if (hasTitle) {
        line->addWidget(new IconLabel(trackerIcon(*row.tracker, palette())));
        QLabel *name = createElidedLabel(u"dueTitle"_s);
        name->setFont(scaledFont(font(), 1, QFont::Bold));
        name->setText(title);
        texts->addWidget(name);
    }
    QLabel *description = createWrappingLabel();
    description->setObjectName(u"dueText"_s);
    description->setForegroundRole(hasTitle || !row.tracker ? QPalette::PlaceholderText
                                                            : QPalette::WindowText);
    constexpr qsizetype maxLength = 200;
    description->setText(row.text.left(maxLength));
    texts->addWidget(description);
    line->addLayout(texts, 1);

    for (const auto &[name, text, handler] : row.buttons) {
        auto *button = new QPushButton(text);
        button->setObjectName(QLatin1StringView(name));
        button->setAutoDefault(true); // Enter triggers the focused button.
        button->setAccessibleDescription(title + u' ' + row.text);
        connect(button, &QPushButton::clicked, this, handler);
        line->addWidget(button);
    }
    layout()->addWidget(widget);
    widget->show();
    return widget;
}

void DueItemList::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    drawCard(painter, rect(), palette(), true);
}

} // namespace daybook
