#include "ui/editor/datetimeedit.h"

#include "models/calendar/datetimeformat.h"
#include "sync/internal/widgets/themedicon.h"
#include "ui/editor/entryvalidation.h"

#include <QCalendarWidget>
#include <QKeyEvent>
#include <QMenu>
#include <QPainter>
#include <QTextCharFormat>
#include <QToolButton>
#include <QWidgetAction>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// The width that QLineEdit reserves for an action, including its margins.
constexpr int calendarButtonWidth = 30;

} // namespace

DateTimeEdit::DateTimeEdit(Parts parts, std::function<QDate()> today, QWidget *parent)
    : QLineEdit(parent),
      m_parts(parts),
      m_today(std::move(today))
{
    setSizePolicy(QSizePolicy::Minimum, QSizePolicy::Fixed);
    connect(this, &QLineEdit::editingFinished, this, &DateTimeEdit::completeText);
    if (parts == Parts::Time)
        return;
    QAction *action = addAction(themedIcon("drop-down"_L1, Severity::Muted), TrailingPosition);
    action->setText(tr("Show calendar"));
    connect(action, &QAction::triggered, this, &DateTimeEdit::showCalendar);
}

std::optional<TypedDateTime> DateTimeEdit::parseText() const
{
    const QDate today = m_today ? m_today() : QDate();
    return TypedDateTime::parse(text(), locale(), today);
}

std::optional<TypedDateTime> DateTimeEdit::value() const
{
    const auto typed = parseText();
    if (!typed || (m_parts == Parts::Date && typed->time.isValid()) ||
        (m_parts == Parts::Time && typed->date.isValid()) ||
        (m_parts != Parts::DateAndTime && typed->utcOffset))
        return {};
    const QDate day = typed->date.isValid() ? typed->date : m_previous.date;
    const QTime time = typed->time.isValid() ? typed->time : keptTime();
    return TypedDateTime{day, time, typed->utcOffset};
}

void DateTimeEdit::setValue(const TypedDateTime &value)
{
    m_previous = value;
    if (text() != format(value)) // Keeps the selection.
        setText(format(value));
}

QString DateTimeEdit::format(const TypedDateTime &value) const
{
    QStringList parts{locale().toString(value.date, dateFormat(locale())),
                      locale().toString(value.time, timeFormat(locale()))};
    if (value.utcOffset)
        parts += offsetText({{}, *value.utcOffset});
    return parts.join(u' ').trimmed();
}

QString DateTimeEdit::exampleText() const
{
    const QDate day = m_parts == Parts::Time ? QDate() : QDate(2026, 12, 28);
    const QTime time = m_parts == Parts::Date ? QTime() : QTime(22, 30);
    return format({day, time});
}

QString DateTimeEdit::errorText() const
{
    return tr("“%1” is not a valid date or time. Use this format: %2")
        .arg(text().left(maxQuotedInputLength), exampleText());
}

void DateTimeEdit::completeText()
{
    const QSignalBlocker blocker(this); // The value stays the same.
    if (const auto current = value())
        setValue(*current);
}

void DateTimeEdit::showCalendar()
{
    setFocus();
    completeText();
    auto *menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    auto *calendar = new QCalendarWidget;
    calendar->setVerticalHeaderFormat(QCalendarWidget::NoVerticalHeader);
    calendar->setDateEditEnabled(false);
    // Qt paints weekends in pure red, which is illegible on a dark background.
    for (const Qt::DayOfWeek day : {Qt::Saturday, Qt::Sunday, Qt::Friday})
        calendar->setWeekdayTextFormat(day, {});
    QTextCharFormat header;
    header.setForeground(palette().placeholderText());
    header.setBackground(palette().base());
    calendar->setHeaderTextFormat(header);
    const QList<QToolButton *> buttons = calendar->findChildren<QToolButton *>();
    for (QToolButton *button : buttons) {
        if (!button->icon().isNull())
            button->setArrowType(button->objectName().contains(u"prev") ? Qt::LeftArrow : Qt::RightArrow);
    }
    calendar->setContentsMargins(1, 1, 1, 1); // Leaves the frame of the menu visible.
    calendar->setSelectedDate(m_previous.date);
    auto *action = new QWidgetAction(menu);
    action->setDefaultWidget(calendar);
    menu->addAction(action);
    const auto chooseDay = [this, menu](QDate day) {
        menu->close();
        setDate(day);
        selectAll();
        Q_EMIT editingFinished();
    };
    connect(calendar, &QCalendarWidget::clicked, this, chooseDay);
    connect(calendar, &QCalendarWidget::activated, this, chooseDay);
    menu->popup(mapToGlobal(rect().bottomLeft()));
    calendar->setFocus();
}

QSize DateTimeEdit::sizeHint() const
{
    const int buttonWidth = m_parts == Parts::Time ? 0 : calendarButtonWidth;
    return {fontMetrics().horizontalAdvance(exampleText()) + fontMetrics().height() + buttonWidth,
            QLineEdit::sizeHint().height()};
}

void DateTimeEdit::keyPressEvent(QKeyEvent *event)
{
    if (m_parts != Parts::Time && (event->key() == Qt::Key_Down || event->key() == Qt::Key_F4))
        showCalendar();
    else
        QLineEdit::keyPressEvent(event);
}

void DateTimeEdit::paintEvent(QPaintEvent *event)
{
    QLineEdit::paintEvent(event);
    const auto typed = m_parts == Parts::DateAndTime ? parseText() : std::nullopt;
    if (!typed)
        return;
    const QDate keptDate = typed->date.isValid() ? QDate() : m_previous.date;
    const QString kept = format({keptDate, typed->time.isValid() ? QTime() : keptTime()});
    const QRect area = rect().adjusted(fontMetrics().height() / 2, 0, -calendarButtonWidth, 0);
    if (fontMetrics().horizontalAdvance(text() + kept) >= area.width())
        return;
    QPainter painter(this);
    painter.setPen(palette().color(QPalette::PlaceholderText));
    painter.drawText(area, Qt::AlignTrailing | Qt::AlignVCenter, kept);
}

} // namespace daybook
