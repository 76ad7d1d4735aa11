#include "ui/editor/timestampedit.h"

#include "models/items/datetimeformat.h"
#include "ui/presentation/themedicon.h"

#include <QComboBox>
#include <QDateTimeEdit>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QSignalBlocker>
#include <QTimer>
#include <QToolButton>

namespace daybook {

namespace {

/// Tab leaves it, as any other field; from part to part lead the arrows.
class OneStopEdit final : public QDateTimeEdit
{
protected:
    bool focusNextPrevChild(bool next) override
    {
        // That of QDateTimeEdit goes from part to part: it is left out on purpose.
        return QAbstractSpinBox::focusNextPrevChild(next); // NOLINT(bugprone-parent-virtual-call)
    }

    /// Its line never lets go of undo and redo, though the window could do something about them.
    bool event(QEvent *event) override
    {
        const auto *key =
            event->type() == QEvent::ShortcutOverride ? static_cast<QKeyEvent *>(event) : nullptr;
        const bool isForWindow =
            key && ((key->matches(QKeySequence::Undo) && !lineEdit()->isUndoAvailable()) ||
                    (key->matches(QKeySequence::Redo) && !lineEdit()->isRedoAvailable()));
        if (isForWindow)
            event->ignore();
        return isForWindow || QDateTimeEdit::event(event);
    }
};

/// The wall clock in a calendar without summer time, so that the editor never jumps over an hour.
QDateTime plainWallClock(const RecordedAt &recordedAt)
{
    const QDateTime wallClock = recordedAt.wallClock();
    const QTime time = wallClock.time();
    return {wallClock.date(), QTime(time.hour(), time.minute()), utcZone};
}

} // namespace

TimeEdit::TimeEdit(const Clock &clock, QWidget *parent)
    : QWidget(parent),
      m_clock(clock),
      m_edit(new OneStopEdit),
      m_offset(new QLabel),
      m_which(new QComboBox),
      m_now(new QToolButton),
      m_ticks(new QTimer(this))
{
#if QT_VERSION >= QT_VERSION_CHECK(6, 7, 0)
    m_edit->setTimeZone(utcZone);
#else
    m_edit->setTimeSpec(Qt::UTC);
#endif
    // The field is as wide as its last time. Dates alone would end east of Greenwich before 10 o'clock.
    m_edit->setDateTimeRange(QDate(100, 1, 1).startOfDay(utcZone), QDate(9999, 12, 31).endOfDay(utcZone));
    m_edit->setDisplayFormat(dateTimeFormat(locale()));
    m_edit->setCalendarPopup(true);
    connect(m_edit, &QDateTimeEdit::dateTimeChanged, this, &TimeEdit::leaveClock);
    connect(m_edit, &QDateTimeEdit::dateTimeChanged, this, &TimeEdit::findMoments);
    connect(m_which, &QComboBox::activated, this, &TimeEdit::leaveClock);
    m_which->setToolTip(tr("The clocks are put back here: this time comes twice"));
    m_which->setAccessibleName(m_which->toolTip());
    // Half a number is no new time yet, but must not be overwritten by the clock either.
    connect(m_edit->findChild<QLineEdit *>(), &QLineEdit::textEdited, this, &TimeEdit::leaveClock);

    m_now->setIcon(glyph(QLatin1StringView("waiting")));
    m_now->setCheckable(true);
    m_now->setAutoRaise(true);
    m_now->setToolTip(tr("Use the time of saving"));
    m_now->setAccessibleName(m_now->toolTip());
    connect(m_now, &QToolButton::clicked, this, [this](bool on) { on ? followClock() : leaveClock(); });
    m_ticks->setSingleShot(true);
    connect(m_ticks, &QTimer::timeout, this, &TimeEdit::tick);

    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(2);
    row->addWidget(m_edit, 1);
    row->addWidget(m_offset);
    row->addWidget(m_which);
    row->addWidget(m_now);
    setFocusProxy(m_edit);
}

void TimeEdit::setAccessibleNames(const QString &time) { m_edit->setAccessibleName(time); }

void TimeEdit::followClock()
{
    m_now->setChecked(true);
    tick();
}

void TimeEdit::tick()
{
    display(recordedHere(m_clock.now()));
    constexpr auto minute = std::chrono::minutes(1);
    const Instant now = m_shown.instant;
    m_ticks->start(std::chrono::floor<std::chrono::minutes>(now) + minute - now);
}

void TimeEdit::leaveClock()
{
    m_ticks->stop();
    m_now->setChecked(false);
}

void TimeEdit::setRecordedAt(const RecordedAt &recordedAt)
{
    m_now->hide();
    leaveClock();
    display(recordedAt);
}

void TimeEdit::display(const RecordedAt &recordedAt)
{
    const QSignalBlocker quiet(m_edit);
    m_shown = recordedAt;
    m_edit->setDateTime(plainWallClock(recordedAt));
    m_untouched =
        m_edit->dateTime(); // not quite what was set where the editor's calendar does not reach back
    findMoments();
    m_which->setCurrentIndex(static_cast<int>(m_moments.indexOf(recordedAt)));
}

void TimeEdit::findMoments()
{
    const QDateTime typed = m_edit->dateTime();
    const bool isUntouched = typed == m_untouched;
    const bool isHere = isRecordedHere(m_shown);
    const Instant wallClock = fromEpochMilliseconds(typed.toMSecsSinceEpoch());
    if (isHere) // what was not edited keeps its seconds
        m_moments = momentsHere(isUntouched ? m_shown.wallClock() : typed);
    else
        m_moments = {{wallClock - m_shown.utcOffset, m_shown.utcOffset}};
    if (isUntouched && m_moments.size() < 2)
        m_moments = {m_shown};

    const bool isTwice = m_moments.size() == 2;
    const int which = m_which->currentIndex();
    m_which->clear();
    if (isTwice)
        m_which->addItems({tr("%1 (first)").arg(offsetText(m_moments.first())),
                           tr("%1 (again)").arg(offsetText(m_moments.last()))});
    m_which->setCurrentIndex(isTwice ? std::max(which, 0) : -1);
    m_which->setVisible(isTwice);
    m_offset->setText(isHere ? tr("does not exist") : offsetText(m_shown));
    m_offset->setVisible(!isHere || m_moments.isEmpty());
}

Result<RecordedAt> TimeEdit::recordedAt() const
{
    if (m_now->isChecked())
        return recordedHere(m_clock.now());
    if (m_moments.isEmpty())
        return Error{ErrorKind::InvalidTime, QStringLiteral("the clocks here skip this time")};
    return m_moments.at(std::max(m_which->currentIndex(), 0));
}

} // namespace daybook
