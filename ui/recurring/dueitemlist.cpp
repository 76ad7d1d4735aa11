#include "ui/recurring/dueitemlist.h"

#include "models/calendar/datetimeformat.h"
#include "models/figures/periodtext.h"
#include "models/items/entrycolumns.h"
#include "models/subjects/medication/dosetext.h"
#include "models/subjects/medication/medication.h"
#include "models/subjects/money/splitpayment.h"
#include "sync/internal/widgets/iconlabel.h"
#include "sync/internal/widgets/widgetutils.h"
#include "ui/presentation/theme.h"
#include "ui/widgets/painting.h"
#include "ui/widgets/steadyarea.h"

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
    setAccessibleName(tr("Due"));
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

QString DueItemList::noticeText(QStringList titles)
{
    titles.removeDuplicates();
    //: %1 is a list of trackers.
    return titles.isEmpty() ? QString() : tr("Due: %1").arg(titles.join(u", "_s));
}

QString DueItemList::Row::key() const
{
    return (tracker ? tracker->id.toString() : QString()) + QLatin1StringView(buttons.value(0).name) + id;
}

bool DueItemList::shows(const RecordId &trackerId) const
{
    return m_destination.page == Destination::Page::Today ||
           m_destination == Destination::forTracker(trackerId);
}

void DueItemList::updateRows()
{
    constexpr qsizetype maxItemRows = 4;
    QList<DueReminder> reminders = m_state.dueReminders();
    reminders.removeIf([this](const DueReminder &reminder) { return !shows(reminder.trackerId); });
    QList<DueItem> items = m_state.dueItems();
    items.removeIf([this](const DueItem &item) { return !shows(item.entry.trackerId); });

    const QDate today = m_state.calendar().dayAt(m_clock.now());
    QList<Row> rows;
    for (const DueReminder &reminder : std::as_const(reminders)) {
        rows += reminderRow(reminder, today);
        rows.last().id = QString::number(toEpochMilliseconds(reminder.time.at));
        rows.last().isEnabled = !m_state.awaitsFirstSync();
    }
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
        texts << row.tracker.value_or(Tracker()).title() << row.text << QString::number(int{row.isEnabled});
    if (reminders == m_reminders && items == m_items && texts == m_texts)
        return;
    m_reminders = reminders;
    m_items = items;
    m_texts = texts;
    m_dueRows = rows;
    showRows();
}

void DueItemList::showRows()
{
    QStringList dueKeys;
    QStringList newTitles;
    for (const Row &row : std::as_const(m_dueRows)) {
        dueKeys += row.key();
        if (row.tracker && !m_shownKeys.contains(dueKeys.last()))
            newTitles += row.tracker->title();
    }
    const QStringList previousKeys = m_shownKeys;
    const bool isHeld = SteadyArea::postpone(*this, noticeText(newTitles), [this] { showRows(); });
    if (isHeld) {
        for (qsizetype index = 0; Row & row : m_shownRows) {
            const Row completed{.tracker = row.tracker,
                                .text = tr("Nothing to do for now"),
                                .buttons = {},
                                .isEnabled = false};
            row = m_dueRows.value(dueKeys.indexOf(m_shownKeys.at(index++)), completed);
        }
    } else {
        m_shownRows = m_dueRows;
        m_shownKeys = dueKeys;
    }

    const QList<QWidget *> previousRows = std::exchange(m_rows, {});
    layout()->setEnabled(false); // Otherwise showing a row measures all earlier rows again.
    QWidget *previous = m_tabAnchor;
    for (const Row &row : std::as_const(m_shownRows)) {
        m_rows += createRow(row);
        for (const auto buttons = m_rows.last()->findChildren<QPushButton *>();
             QPushButton * button : buttons)
            setTabOrder(std::exchange(previous, button), button);
    }
    for (qsizetype index = 0; QWidget * row : previousRows) {
        if (isHeld) {
            m_rows.at(index)->setMinimumHeight(row->height());
            m_rows.at(index)->setGeometry(row->geometry()); // The next update may precede the layout.
        }
        if (const QWidget *focused = window()->focusWidget(); row->isAncestorOf(focused))
            passFocus(*focused, previousKeys.at(index), index);
        ++index;
        row->hide();
        row->deleteLater(); // One of its buttons may have caused this update.
    }
    if (m_rows.isEmpty() && window()->focusWidget() == this)
        Q_EMIT emptied();
    layout()->setEnabled(true);
    layout()->invalidate();
    setHidden(m_rows.isEmpty());
    Q_EMIT rowsChanged();
}

/// Focuses the successor of \p button, which was in the row \p key at \p index. If there is none, focuses the
/// list itself, so that the next key press records no other tracker's entry.
void DueItemList::passFocus(const QWidget &button, const QString &key, qsizetype index)
{
    const qsizetype replacing = std::min(index, m_rows.size() - 1);
    QWidget *successor = nullptr;
    if (const QWidget *same = m_rows.value(m_shownKeys.indexOf(key)))
        successor = same->findChild<QPushButton *>(button.objectName());
    else if (replacing >= 0 && m_shownRows.at(replacing).inheritsFocus)
        successor = m_rows.at(replacing)->findChild<QPushButton *>();
    (successor && successor->isEnabled() ? successor : this)->setFocus();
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
    // After a trip, a time can be due again. Skipping it must keep its earlier dose.
    const auto state = medicationStateOf(m_state.summaries().value(tracker.id));
    const ScheduledDose *dose = state ? state->doses.find(when) : nullptr;
    if (traitsOf(tracker).hasPortions && !(dose && dose->taken))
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
    for (const auto &[text, duplicate, repeated] : doseNoticesOf(tracker, *summary, locale())) {
        QList<BannerButton> buttons{
            {"refillButton", tr("Refill…"), [this, id = tracker.id] { Q_EMIT refillRequested(id); }}};
        if (duplicate)
            buttons = {{"oneDoseButton", tr("One Dose"),
                        doseHandler({DoseCommand::Remove, tracker.id, {}, duplicate->at})},
                       {"twoDosesButton", tr("Two Doses"),
                        doseHandler({DoseCommand::Confirm, tracker.id, {}, duplicate->at})}};
        rows.append({tracker, text, buttons, duplicate ? duplicate->id.toString() : u"stock"_s});
        rows.last().isEnabled = !m_state.awaitsFirstSync();
    }
    return rows;
}

DueItemList::Row DueItemList::itemRow(const DueItem &item, QDate today)
{
    const Tracker tracker = m_state.trackers().forId(item.entry.trackerId);
    QStringList parts{item.entry.note.simplified(), labelsText(tracker, item.entry, locale()),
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
        const QString existing = tr("Similar entry: %1 (%2)");
        //: A value and a day
        const QString due = tr("Also due: %1 (%2)");
        parts += (item.similar->id.isNull() ? due : existing)
                     .arg(readingsText(tracker, similar, locale()),
                          dayText(similar.recordedAt.date(), today, locale()));
        parts += similar.note.simplified();
        if (!item.redundantRuleId.isNull())
            buttons.prepend({"stopDuplicateButton", tr("Stop Duplicate"), run(Command::UseSimilar)});
        else if (!item.similar->id.isNull())
            buttons.prepend({"useSimilarButton", tr("Use Existing"), run(Command::UseSimilar)});
    }
    parts.removeAll(QString());
    return {.tracker = tracker,
            .text = parts.join(u" · "_s),
            .buttons = buttons,
            .id = item.occurrence().entryId().toString(),
            .inheritsFocus = !traitsOf(tracker).hasPortions};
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
    widget->setEnabled(row.isEnabled);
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
