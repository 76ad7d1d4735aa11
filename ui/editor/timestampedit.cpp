#include "ui/editor/timestampedit.h"

#include "models/calendar/datetimeformat.h"
#include "sync/internal/widgets/themedicon.h"
#include "ui/editor/datetimeedit.h"
#include "ui/widgets/controls.h"

#include <QCheckBox>
#include <QComboBox>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QSignalBlocker>
#include <QToolButton>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

TypedDateTime toEditorDateTime(const EntryTime &recordedAt)
{
    if (!recordedAt.time())
        return {recordedAt.date()};
    const QTime time = recordedAt.time()->wallClock().time();
    return {recordedAt.date(), QTime(time.hour(), time.minute())};
}

} // namespace

TimestampEdit::TimestampEdit(const Clock &clock, QWidget *parent)
    : QWidget(parent),
      m_clock(clock),
      m_presets(new QComboBox),
      m_edit(new DateTimeEdit(DateTimeEdit::Parts::DateAndTime,
                              [&clock] { return withLocalOffset(clock.now()).wallClock().date(); })),
      m_offset(new QLabel),
      m_occurrence(new QComboBox),
      m_nowButton(createToolButton(themedIcon("waiting"_L1), tr("Use the current time"))),
      m_keepButton(createToolButton(themedIcon("pin"_L1), tr("Keep this date for the next entries"))),
      m_noTime(new QCheckBox(tr("No time")))
{
    m_edit->setAccessibleName(tr("Time"));
    connect(m_edit, &QLineEdit::textChanged, this, [this] { setFollowingClock(false); });
    m_occurrence->setObjectName(u"occurrenceComboBox"_s);
    m_occurrence->setToolTip(tr("This time occurs twice because the clocks move back"));
    m_occurrence->setAccessibleName(m_occurrence->toolTip());
    m_occurrence->setSizeAdjustPolicy(QComboBox::AdjustToContents);

    // The data of an item is the number of days by which the editor starts before the current time.
    m_presets->setObjectName(u"timePresetComboBox"_s);
    m_presets->setAccessibleName(m_edit->accessibleName());
    m_presets->addItem(tr("Now"));
    m_presets->addItem(tr("Earlier Today"), 0);
    m_presets->addItem(tr("Yesterday"), 1);
    m_presets->addItem(tr("Other Day"), 0);
    m_presets->addItem(tr("Date Without Time"), 0);
    connect(m_presets, &QComboBox::activated, this, [this](int index) {
        if (index > 0)
            startEditing(m_presets->itemData(index).toInt());
        if (index == m_presets->count() - 1) {
            setHasTime(false);
            m_edit->selectAll();
        }
    });
    m_noTime->setObjectName(u"noTimeCheckBox"_s);
    connect(m_noTime, &QCheckBox::clicked, this, [this](bool isChecked) { setHasTime(!isChecked); });
    m_presets->installEventFilter(this);
    m_edit->installEventFilter(this);

    connect(m_nowButton, &QToolButton::clicked, this, &TimestampEdit::followClock);
    m_keepButton->setObjectName(u"keepTimeButton"_s);
    m_keepButton->setCheckable(true);

    setFocusPolicy(Qt::StrongFocus); // A label ignores its mnemonic if the buddy accepts no focus.
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(2);
    row->addWidget(m_presets, 1);
    row->addWidget(m_edit, 1);
    row->addWidget(m_offset);
    row->addWidget(m_occurrence);
    row->addWidget(m_nowButton);
    row->addWidget(m_keepButton);
    row->addWidget(m_noTime);
}

bool TimestampEdit::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == m_edit && event->type() == QEvent::FocusOut)
        m_presetLetter.clear();
    if (event->type() != QEvent::KeyPress)
        return QWidget::eventFilter(watched, event);
    const auto *key = static_cast<QKeyEvent *>(event);
    if (watched == m_presets)
        return handlePresetKey(*key);
    completeWord(key->text());
    return false;
}

bool TimestampEdit::handlePresetKey(const QKeyEvent &key)
{
    if (key.key() == Qt::Key_Down) { // QComboBox would activate the next preset.
        m_presets->showPopup();
        return true;
    }
    const QString text = key.text();
    if (text.isEmpty() || !text.front().isLetterOrNumber())
        return false;
    const int index = m_presets->findText(text, Qt::MatchStartsWith);
    if (index > 0 && index < m_presets->count() - 1) {
        startEditing(m_presets->itemData(index).toInt());
        m_presetLetter = text;
    } else { // A character that selects no preset is the start of a date or time.
        startEditing(0);
        m_edit->insert(text);
    }
    return true;
}

/// Inserts the letter that has chosen a preset if \p typed continues a word, such as "yesterday" or "Oct".
void TimestampEdit::completeWord(const QString &typed)
{
    if (typed.isEmpty())
        return;
    const QString letter = std::exchange(m_presetLetter, {});
    if (!letter.isEmpty() && typed.front().isLetter() && m_edit->selectedText() == m_edit->text())
        m_edit->insert(letter);
}

void TimestampEdit::startEditing(int daysAgo)
{
    setRecordedAt(withLocalOffset(m_clock.now()));
    m_edit->setDate(m_edit->date().addDays(-daysAgo));
    m_edit->setFocus();
    m_edit->selectAll();
}

void TimestampEdit::setHasTime(bool hasTime)
{
    const QDate day = m_edit->value().value_or(m_edit->previousValue()).date;
    const EntryTime source = m_initial.time() ? m_initial : withLocalOffset(m_clock.now());
    const QTime time = hasTime ? toEditorDateTime(source).time : QTime();
    m_edit->setValue({day, time});
    updateCandidates(); // The text stays the same if the user has typed only a date.
}

TimestampEdit::Draft TimestampEdit::draft() const
{
    return {m_initial, m_edit->previousValue(), m_edit->text(), m_occurrence->currentIndex(), isKept()};
}

bool TimestampEdit::isKept() const { return m_keepButton->isChecked() && !m_isFollowingClock; }

void TimestampEdit::setDraft(const Draft &draft)
{
    setRecordedAt(draft.initial);
    m_edit->setValue(draft.previous);
    m_edit->setText(draft.text);
    m_occurrence->setCurrentIndex(draft.occurrence);
    m_keepButton->setChecked(draft.isKept);
}

void TimestampEdit::followClock()
{
    m_canFollowClock = true;
    m_edit->setTimeKept(false); // The current time does not apply to another day.
    m_keepButton->setChecked(false);
    m_presets->setCurrentIndex(0);
    display(withLocalOffset(m_clock.now()));
    setFollowingClock(true);
}

void TimestampEdit::setFollowingClock(bool isFollowing)
{
    m_isFollowingClock = isFollowing;
    QWidget *shown = m_edit;
    QWidget *hidden = m_presets;
    if (isFollowing)
        std::swap(shown, hidden);
    shown->show();
    if (hidden->hasFocus() || (isFollowing && m_nowButton->hasFocus()))
        shown->setFocus();
    setFocusProxy(shown);
    hidden->hide();
    m_nowButton->setVisible(m_canFollowClock && !isFollowing);
    m_keepButton->setVisible(m_canFollowClock && !isFollowing);
    m_noTime->setHidden(m_canFollowClock); // A preset has the same effect.
    updateCandidates();
}

void TimestampEdit::setRecordedAt(const EntryTime &recordedAt)
{
    display(recordedAt);
    setFollowingClock(false);
}

void TimestampEdit::display(const EntryTime &recordedAt)
{
    const QSignalBlocker blocker(m_edit);
    m_initial = recordedAt;
    m_edit->setValue(toEditorDateTime(recordedAt));
    updateCandidates();
    m_occurrence->setCurrentIndex(static_cast<int>(m_candidates.indexOf(recordedAt)));
}

/// Returns true if the initial time was recorded in another time zone. Edits then keep its offset.
bool TimestampEdit::hasForeignOffset() const
{
    return m_initial.time() && !hasLocalOffset(*m_initial.time());
}

QList<EntryTime> TimestampEdit::candidatesFor(const TypedDateTime &typed) const
{
    if (typed.time.isNull())
        return {typed.date};
    const bool isUnchanged = typed == toEditorDateTime(m_initial);
    const OffsetDateTime initial = m_initial.time().value_or(OffsetDateTime());
    const QDateTime wallClock(typed.date, typed.time, utcZone);
    const auto offset = typed.utcOffset.value_or(initial.utcOffset);
    QList<OffsetDateTime> times{
        OffsetDateTime{fromEpochMilliseconds(wallClock.toMSecsSinceEpoch()) - offset, offset}};
    if (!typed.utcOffset && !hasForeignOffset()) // An unedited time keeps its seconds.
        times = resolveLocalTime(isUnchanged ? initial.wallClock() : wallClock);
    if (isUnchanged && times.size() < 2)
        return {m_initial};
    return QList<EntryTime>(times.cbegin(), times.cend());
}

void TimestampEdit::updateCandidates()
{
    const auto typed = m_edit->value();
    if (!typed) // The selected occurrence must survive the incomplete texts during an edit.
        return;
    const bool isLocalZone = !hasForeignOffset() || typed->time.isNull();
    m_noTime->setChecked(typed->time.isNull());
    m_candidates = candidatesFor(*typed);

    const bool isAmbiguous = m_candidates.size() == 2;
    const int occurrence = m_occurrence->currentIndex();
    m_occurrence->clear();
    if (isAmbiguous)
        m_occurrence->addItems({tr("%1 (first)").arg(offsetText(*m_candidates.first().time())),
                                tr("%1 (second)").arg(offsetText(*m_candidates.last().time()))});
    m_occurrence->setCurrentIndex(isAmbiguous ? std::max(occurrence, 0) : -1);
    m_occurrence->setVisible(isAmbiguous && !m_isFollowingClock);
    m_offset->setText(isLocalZone ? tr("Does not exist") : offsetText(*m_initial.time()));
    const bool needsNote = isLocalZone ? m_candidates.isEmpty() : !typed->utcOffset;
    m_offset->setVisible(needsNote && !m_isFollowingClock);
    Q_EMIT changed();
}

Result<EntryTime> TimestampEdit::recordedAt() const
{
    if (m_isFollowingClock)
        return EntryTime(withLocalOffset(m_clock.now()));
    if (!m_edit->value())
        return Error{ErrorKind::InvalidTime, m_edit->errorText()};
    if (m_candidates.isEmpty())
        return Error{ErrorKind::InvalidTime,
                     tr("This time does not exist because the clocks move forward. Choose another time.")};
    return m_candidates.at(std::max(m_occurrence->currentIndex(), 0));
}

} // namespace daybook
