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

/// A QDateTimeEdit that is a single tab stop. The arrow keys move between its sections.
class SingleTabStopDateTimeEdit final : public QDateTimeEdit
{
protected:
    bool focusNextPrevChild(bool next) override
    {
        // Bypass QDateTimeEdit, which moves between sections.
        return QAbstractSpinBox::focusNextPrevChild(next); // NOLINT(bugprone-parent-virtual-call)
    }

    /// Leaves Undo and Redo to the window's shortcuts if the line edit has nothing to undo or redo.
    bool event(QEvent *event) override
    {
        const auto *key =
            event->type() == QEvent::ShortcutOverride ? static_cast<QKeyEvent *>(event) : nullptr;
        const bool isWindowShortcut =
            key && ((key->matches(QKeySequence::Undo) && !lineEdit()->isUndoAvailable()) ||
                    (key->matches(QKeySequence::Redo) && !lineEdit()->isRedoAvailable()));
        if (isWindowShortcut)
            event->ignore();
        return isWindowShortcut || QDateTimeEdit::event(event);
    }
};

/// Returns the wall-clock time as a UTC value, so that daylight saving time does not affect the editor.
QDateTime toEditorDateTime(const OffsetDateTime &recordedAt)
{
    const QDateTime wallClock = recordedAt.wallClock();
    const QTime time = wallClock.time();
    return {wallClock.date(), QTime(time.hour(), time.minute()), utcZone};
}

} // namespace

TimestampEdit::TimestampEdit(QWidget *parent)
    : QWidget(parent),
      m_edit(new SingleTabStopDateTimeEdit),
      m_offset(new QLabel),
      m_occurrence(new QComboBox),
      m_nowButton(new QToolButton),
      m_tickTimer(new QTimer(this))
{
#if QT_VERSION >= QT_VERSION_CHECK(6, 7, 0)
    m_edit->setTimeZone(utcZone);
#else
    m_edit->setTimeSpec(Qt::UTC);
#endif
    // The maximum determines the field's width. setDateRange() uses local time, which would cut the last day
    // short in zones east of UTC.
    m_edit->setDateTimeRange(QDate(100, 1, 1).startOfDay(utcZone), QDate(9999, 12, 31).endOfDay(utcZone));
    m_edit->setDisplayFormat(dateTimeFormat(locale()));
    m_edit->setCalendarPopup(true);
    connect(m_edit, &QDateTimeEdit::dateTimeChanged, this, &TimestampEdit::stopFollowingClock);
    connect(m_edit, &QDateTimeEdit::dateTimeChanged, this, &TimestampEdit::updateCandidates);
    connect(m_occurrence, &QComboBox::activated, this, &TimestampEdit::stopFollowingClock);
    m_occurrence->setToolTip(tr("This time occurs twice because the clocks move back"));
    m_occurrence->setAccessibleName(m_occurrence->toolTip());
    // Partial input does not emit dateTimeChanged(), but the clock must not overwrite it.
    connect(m_edit->findChild<QLineEdit *>(), &QLineEdit::textEdited, this,
            &TimestampEdit::stopFollowingClock);

    m_nowButton->setIcon(themedIcon(QLatin1StringView("waiting")));
    m_nowButton->setCheckable(true);
    m_nowButton->setAutoRaise(true);
    m_nowButton->setToolTip(tr("Use the current time"));
    m_nowButton->setAccessibleName(m_nowButton->toolTip());
    connect(m_nowButton, &QToolButton::clicked, this,
            [this](bool on) { on ? followClock() : stopFollowingClock(); });
    m_tickTimer->setSingleShot(true);
    connect(m_tickTimer, &QTimer::timeout, this, &TimestampEdit::tick);

    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(2);
    row->addWidget(m_edit, 1);
    row->addWidget(m_offset);
    row->addWidget(m_occurrence);
    row->addWidget(m_nowButton);
    setFocusProxy(m_edit);
}

void TimestampEdit::setEditorAccessibleName(const QString &name) { m_edit->setAccessibleName(name); }

void TimestampEdit::followClock()
{
    m_nowButton->setChecked(true);
    tick();
}

void TimestampEdit::tick()
{
    display(withLocalOffset(m_clock->now()));
    constexpr auto minute = std::chrono::minutes(1);
    const Instant now = m_initial.instant;
    m_tickTimer->start(std::chrono::floor<std::chrono::minutes>(now) + minute - now);
}

void TimestampEdit::stopFollowingClock()
{
    m_tickTimer->stop();
    m_nowButton->setChecked(false);
}

void TimestampEdit::setRecordedAt(const OffsetDateTime &recordedAt)
{
    m_nowButton->hide();
    stopFollowingClock();
    display(recordedAt);
}

void TimestampEdit::display(const OffsetDateTime &recordedAt)
{
    const QSignalBlocker blocker(m_edit);
    m_initial = recordedAt;
    m_edit->setDateTime(toEditorDateTime(recordedAt));
    m_initialDateTime = m_edit->dateTime(); // The editor clamps dates before its minimum.
    updateCandidates();
    m_occurrence->setCurrentIndex(static_cast<int>(m_candidates.indexOf(recordedAt)));
}

void TimestampEdit::updateCandidates()
{
    const QDateTime edited = m_edit->dateTime();
    const bool isUnchanged = edited == m_initialDateTime;
    const bool isLocalZone = hasLocalOffset(m_initial);
    const Instant wallClock = fromEpochMilliseconds(edited.toMSecsSinceEpoch());
    if (isLocalZone) // An unedited time keeps its seconds.
        m_candidates = resolveLocalTime(isUnchanged ? m_initial.wallClock() : edited);
    else
        m_candidates = {{wallClock - m_initial.utcOffset, m_initial.utcOffset}};
    if (isUnchanged && m_candidates.size() < 2)
        m_candidates = {m_initial};

    const bool isAmbiguous = m_candidates.size() == 2;
    const int occurrence = m_occurrence->currentIndex();
    m_occurrence->clear();
    if (isAmbiguous)
        m_occurrence->addItems({tr("%1 (first)").arg(offsetText(m_candidates.first())),
                                tr("%1 (second)").arg(offsetText(m_candidates.last()))});
    m_occurrence->setCurrentIndex(isAmbiguous ? std::max(occurrence, 0) : -1);
    m_occurrence->setVisible(isAmbiguous);
    m_offset->setText(isLocalZone ? tr("Does not exist") : offsetText(m_initial));
    m_offset->setVisible(!isLocalZone || m_candidates.isEmpty());
}

Result<OffsetDateTime> TimestampEdit::recordedAt() const
{
    if (m_nowButton->isChecked())
        return withLocalOffset(m_clock->now());
    if (m_candidates.isEmpty())
        return Error{ErrorKind::InvalidTime,
                     QStringLiteral("the time does not exist in the local time zone")};
    return m_candidates.at(std::max(m_occurrence->currentIndex(), 0));
}

} // namespace daybook
