#include "ui/editor/timestampedit.h"

#include "models/items/datetimeformat.h"
#include "ui/presentation/themedicon.h"
#include "ui/widgets/widgetutils.h"

#include <QComboBox>
#include <QDateTimeEdit>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QSignalBlocker>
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

    bool event(QEvent *event) override
    {
        return releaseUndoShortcut(*lineEdit(), *event) || QDateTimeEdit::event(event);
    }
};

/// A QComboBox that opens its list on Down, instead of activating the next item.
class PopupComboBox final : public QComboBox
{
protected:
    void keyPressEvent(QKeyEvent *event) override
    {
        if (event->key() == Qt::Key_Down)
            showPopup();
        else
            QComboBox::keyPressEvent(event);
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

TimestampEdit::TimestampEdit(const Clock &clock, QWidget *parent)
    : QWidget(parent),
      m_clock(clock),
      m_presets(new PopupComboBox),
      m_edit(new SingleTabStopDateTimeEdit),
      m_offset(new QLabel),
      m_occurrence(new QComboBox),
      m_nowButton(new QToolButton)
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
    m_edit->setAccessibleName(tr("Time"));
    connect(m_edit, &QDateTimeEdit::dateTimeChanged, this, [this] { setFollowingClock(false); });
    m_occurrence->setObjectName(QStringLiteral("occurrenceComboBox"));
    m_occurrence->setToolTip(tr("This time occurs twice because the clocks move back"));
    m_occurrence->setAccessibleName(m_occurrence->toolTip());
    m_occurrence->setSizeAdjustPolicy(QComboBox::AdjustToContents);

    // The data of an item is the number of days by which the editor starts before the current time.
    m_presets->setObjectName(QStringLiteral("timePresetComboBox"));
    m_presets->setAccessibleName(m_edit->accessibleName());
    m_presets->addItem(tr("Now"));
    m_presets->addItem(tr("Earlier Today"), 0);
    m_presets->addItem(tr("Yesterday"), 1);
    m_presets->addItem(tr("Other Day"), 0);
    connect(m_presets, &QComboBox::activated, this, [this](int index) {
        if (index == 0)
            return;
        setRecordedAt(withLocalOffset(m_clock.now()));
        m_edit->setDateTime(m_edit->dateTime().addDays(-m_presets->itemData(index).toInt()));
        m_edit->setSelectedSection(index + 1 == m_presets->count() ? QDateTimeEdit::DaySection
                                                                   : QDateTimeEdit::HourSection);
    });

    m_nowButton->setIcon(themedIcon(QLatin1StringView("waiting")));
    m_nowButton->setAutoRaise(true);
    m_nowButton->setToolTip(tr("Use the current time"));
    m_nowButton->setAccessibleName(m_nowButton->toolTip());
    connect(m_nowButton, &QToolButton::clicked, this, &TimestampEdit::followClock);

    setFocusPolicy(Qt::StrongFocus); // A label ignores its mnemonic if the buddy accepts no focus.
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(2);
    row->addWidget(m_presets, 1);
    row->addWidget(m_edit, 1);
    row->addWidget(m_offset);
    row->addWidget(m_occurrence);
    row->addWidget(m_nowButton);
}

void TimestampEdit::followClock()
{
    m_canFollowClock = true;
    m_presets->setCurrentIndex(0);
    display(withLocalOffset(m_clock.now()));
    setFollowingClock(true);
}

void TimestampEdit::setFollowingClock(bool isFollowing)
{
    m_isFollowingClock = isFollowing;
    QWidget *shown = isFollowing ? static_cast<QWidget *>(m_presets) : m_edit;
    QWidget *hidden = isFollowing ? static_cast<QWidget *>(m_edit) : m_presets;
    shown->show();
    if (hidden->hasFocus() || (isFollowing && m_nowButton->hasFocus()))
        shown->setFocus();
    setFocusProxy(shown);
    hidden->hide();
    m_nowButton->setVisible(m_canFollowClock && !isFollowing);
    updateCandidates();
}

void TimestampEdit::setRecordedAt(const OffsetDateTime &recordedAt)
{
    display(recordedAt);
    setFollowingClock(false);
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
    m_occurrence->setVisible(isAmbiguous && !m_isFollowingClock);
    m_offset->setText(isLocalZone ? tr("Does not exist") : offsetText(m_initial));
    m_offset->setVisible((!isLocalZone || m_candidates.isEmpty()) && !m_isFollowingClock);
}

Result<OffsetDateTime> TimestampEdit::recordedAt() const
{
    if (m_isFollowingClock)
        return withLocalOffset(m_clock.now());
    if (m_candidates.isEmpty())
        return Error{ErrorKind::InvalidTime,
                     QStringLiteral("the time does not exist in the local time zone")};
    return m_candidates.at(std::max(m_occurrence->currentIndex(), 0));
}

} // namespace daybook
