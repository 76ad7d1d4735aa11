#include "ui/editor/entryform.h"

#include "models/entry/fieldtext.h"
#include "models/subjects/subject.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "ui/editor/entryinputs.h"
#include "ui/editor/entrylookup.h"
#include "ui/subjects/journal/journaledit.h"

#include <QKeyEvent>
#include <QLineEdit>
#include <QPushButton>
#include <QSignalBlocker>
#include <QVBoxLayout>

#include <limits>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

bool usuallyHasLabels(const SubjectTraits &traits)
{
    return traits.isGeneric || traits.hasPayments || traits.hasMeansByLabel;
}

} // namespace

EntryForm::EntryForm(const Clock &clock, QWidget *parent)
    : QWidget(parent),
      m_clock(clock),
      m_inputs(new EntryInputs(u"quickEntry"_s)),
      m_note(new QLineEdit),
      m_time(new TimestampEdit(clock)),
      m_journalEdit(new JournalEdit)
{
    m_inputs->setTracker(defaultTracker());
    m_note->setObjectName(u"quickEntryNote"_s);
    m_note->setMaxLength(std::numeric_limits<int>::max()); // A long text is refused instead of being cut.
    m_note->setAccessibleName(fieldTitle(u"note"_s));
    m_inputs->addInput(u"note"_s, tr("&Note"), m_note, 5);
    m_time->setObjectName(u"quickEntryTime"_s);
    m_time->followClock();
    m_inputs->addInput(u"time"_s, tr("Ti&me"), m_time);
    m_inputs->setTimeSource([this] { return m_time->recordedAt(); });
    connect(m_time, &TimestampEdit::changed, m_inputs, &EntryInputs::updateDescriptions);
    auto *addButton = new QPushButton(tr("A&dd"));
    addButton->setObjectName(u"quickEntrySaveButton"_s);
    addButton->setToolTip(tr("Save the entry (Enter)"));
    addButton->setDefault(true);
    m_inputs->addInput({}, {}, addButton);

    m_journalEdit->setObjectName(u"quickEntryJournal"_s);

    auto *mainLayout = new QVBoxLayout(this);
    mainLayout->setContentsMargins(0, 0, 0, 0);
    mainLayout->addWidget(m_journalEdit);
    mainLayout->addWidget(m_inputs);
    m_journalEdit->hide();
    setFocusProxy(m_inputs);
    connect(addButton, &QPushButton::clicked, this, &EntryForm::save);
    connect(m_inputs, &EntryInputs::submitRequested, this, &EntryForm::save);
    connect(m_journalEdit, &QPlainTextEdit::textChanged, this, [this] {
        m_inputs->message().clear();
        if (m_journalId)
            Q_EMIT journalTextChanged(*m_journalId, m_journalEdit->text());
    });
}

void EntryForm::setLookup(const EntryLookup *lookup)
{
    m_lookup = lookup;
    m_inputs->setLookup(lookup);
}

void EntryForm::setTrackers(const TrackerList &trackers) { m_trackers = trackers; }

void EntryForm::setTracker(const std::optional<Tracker> &tracker)
{
    const auto id = tracker ? std::optional(tracker->id) : std::nullopt;
    const Draft previous = draft();
    m_inputs->setToday(EntryTime(withLocalOffset(m_clock.now())).date());
    m_inputs->setTracker(tracker.value_or(defaultTracker()));
    if (id != m_trackerId) {
        if (const auto previousId = std::exchange(m_trackerId, id))
            m_drafts[*previousId] = previous;
        m_defaultLabel.clear();
        showDraft(id ? m_drafts.take(*id) : Draft());
        m_usedLabels = id && m_lookup ? m_lookup->labels(*id) : QStringList();
        m_inputs->setLabelHidden(m_usedLabels.isEmpty());
    }
    if (!tracker || usuallyHasLabels(traitsOf(*tracker)))
        m_inputs->setLabelHidden(false);
    setJournal(tracker && traitsOf(*tracker).isMainlyNote ? id : std::nullopt);
}

/// Shows the text area for the journal \p trackerId, or the note if \p trackerId is empty.
void EntryForm::setJournal(const std::optional<RecordId> &trackerId)
{
    if (std::exchange(m_journalId, trackerId) == trackerId)
        return;
    const bool isJournal = trackerId.has_value();
    QWidget *noteInput = isJournal ? static_cast<QWidget *>(m_journalEdit) : m_note;
    m_inputs->setExternalInput(u"note"_s, noteInput);
    m_inputs->setInputHidden(m_note, isJournal);
    m_journalEdit->setVisible(isJournal);
    setFocusProxy(isJournal ? noteInput : m_inputs);
    // The definition of a tracker can arrive while the user is typing a note.
    if (isJournal && !m_note->text().isEmpty()) {
        m_journalEdit->appendPlainText(m_note->text());
        m_note->setText({});
    }
    if (isJournal && !hasJournalText())
        Q_EMIT journalOpened(*trackerId);
}

void EntryForm::setDefaultLabel(const QString &label)
{
    const QString previous = std::exchange(m_defaultLabel, label);
    if (label != previous && (m_inputs->label().isEmpty() || m_inputs->label() == previous))
        m_inputs->setLabel(label);
}

void EntryForm::setJournalText(const QString &text)
{
    const QSignalBlocker blocker(m_journalEdit);
    m_journalEdit->setPlainText(text);
    m_journalEdit->moveCursor(QTextCursor::End);
}

EntryForm::Draft EntryForm::draft() const
{
    const auto time = m_time->isFollowingClock() ? std::nullopt : std::optional(m_time->draft());
    QMap<QString, QString> texts = m_inputs->texts();
    if (m_inputs->label() == m_defaultLabel)
        texts.remove(u"label"_s);
    return {texts, m_note->text(), time, m_journalEdit->text()};
}

void EntryForm::showDraft(const Draft &draft)
{
    m_inputs->setTexts(draft.texts);
    m_inputs->setLabel(draft.texts.value(u"label"_s, m_defaultLabel));
    m_note->setText(draft.note);
    setJournalText(draft.journalText);
    if (draft.time)
        m_time->setDraft(*draft.time);
    else
        m_time->followClock();
}

void EntryForm::submit(const QString &values, const QString &label)
{
    showDraft({.journalText = m_journalEdit->text()}); // Or clear() would lose the text.
    m_inputs->setTexts({{m_inputs->firstValueName(), values}, {u"label"_s, label}});
    save();
}

void EntryForm::clear()
{
    const auto keptTime = m_time->isKept() ? draft().time : std::nullopt;
    showDraft({.time = keptTime});
    if (m_journalId) {
        m_journalEdit->setFocus();
        Q_EMIT journalTextChanged(*m_journalId, {});
    } else {
        m_inputs->focusFirstValue();
    }
}

void EntryForm::reset()
{
    m_drafts.clear();
    m_defaultLabel.clear();
    showDraft({});
}

void EntryForm::showError(const QString &text) { m_inputs->message().showError(text); }

bool EntryForm::hasUnsavedChanges() const
{
    const auto hasInput = [](const Draft &candidate) {
        return !candidate.texts.isEmpty() || !candidate.note.isEmpty();
    };
    for (const auto &[id, stored] : m_drafts.asKeyValueRange()) {
        // The user cannot return to the draft of a deleted tracker.
        if (hasInput(stored) && isListed(m_trackers.forId(id)))
            return true;
    }
    return hasInput(draft());
}

bool EntryForm::hasJournalText() const { return !m_journalEdit->document()->isEmpty(); }

void EntryForm::save()
{
    const QString note = m_journalId ? m_journalEdit->text() : m_note->text();
    if (const auto entry = m_inputs->validate(m_time->recordedAt(), {{u"note"_s, note}}))
        Q_EMIT saveRequested(*entry);
}

/// Handles the Enter and Escape keys that the inputs ignore.
void EntryForm::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
        save();
    else if (event->key() == Qt::Key_Escape && !m_inputs->message().isHidden())
        m_inputs->message().clear();
    else
        QWidget::keyPressEvent(event);
}

} // namespace daybook
