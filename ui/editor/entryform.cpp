#include "ui/editor/entryform.h"

#include "models/entry/fieldtext.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "ui/editor/entryinputs.h"

#include <QKeyEvent>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

namespace daybook {

using namespace Qt::StringLiterals;

EntryForm::EntryForm(const Clock &clock, QWidget *parent)
    : QWidget(parent),
      m_inputs(new EntryInputs(u"quickEntry"_s)),
      m_note(new QLineEdit),
      m_time(new TimestampEdit(clock))
{
    m_inputs->setTracker(defaultTracker());
    m_note->setObjectName(u"quickEntryNote"_s);
    m_note->setAccessibleName(fieldTitle(u"note"_s));
    m_inputs->addInput(u"note"_s, tr("&Note"), m_note, 5);
    m_time->setObjectName(u"quickEntryTime"_s);
    m_time->followClock();
    m_inputs->addInput(u"time"_s, tr("Ti&me"), m_time);
    auto *addButton = new QPushButton(tr("A&dd"));
    addButton->setObjectName(u"quickEntrySaveButton"_s);
    addButton->setToolTip(tr("Save the entry (Enter)"));
    addButton->setDefault(true);
    m_inputs->addInput({}, {}, addButton);

    auto *mainLayout = new QVBoxLayout(this);
    mainLayout->setContentsMargins(0, 0, 0, 0);
    mainLayout->addWidget(m_inputs);
    setFocusProxy(m_inputs);
    connect(addButton, &QPushButton::clicked, this, &EntryForm::save);
    connect(m_inputs, &EntryInputs::submitRequested, this, &EntryForm::save);
}

void EntryForm::setLookup(const EntryLookup *lookup) { m_inputs->setLookup(lookup); }

void EntryForm::setTrackers(const TrackerList &trackers) { m_trackers = trackers; }

void EntryForm::setTracker(const std::optional<Tracker> &tracker)
{
    const auto id = tracker ? std::optional(tracker->id) : std::nullopt;
    const Draft previous = draft();
    m_inputs->setTracker(tracker.value_or(defaultTracker()));
    if (tracker && tracker->isJournal())
        setFocusProxy(m_note);
    else
        setFocusProxy(m_inputs);
    if (id == m_trackerId)
        return;
    if (const auto previousId = std::exchange(m_trackerId, id))
        m_drafts[*previousId] = previous;
    showDraft(id ? m_drafts.take(*id) : Draft());
}

EntryForm::Draft EntryForm::draft() const
{
    const auto time = m_time->isFollowingClock() ? std::nullopt : std::optional(m_time->draft());
    return {m_inputs->texts(), m_note->text(), time};
}

void EntryForm::showDraft(const Draft &draft)
{
    m_inputs->setTexts(draft.texts);
    m_note->setText(draft.note);
    if (draft.time)
        m_time->setDraft(*draft.time);
    else
        m_time->followClock();
}

void EntryForm::submit(const QString &values)
{
    showDraft({});
    m_inputs->setTexts({{m_inputs->firstValueName(), values}});
    save();
}

void EntryForm::clear()
{
    const auto keptTime = m_time->isKept() ? draft().time : std::nullopt;
    showDraft({.time = keptTime});
    if (focusProxy() == m_note)
        m_note->setFocus();
    else
        m_inputs->focusFirstValue();
}

void EntryForm::reset()
{
    m_drafts.clear();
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

void EntryForm::save()
{
    if (const auto entry = m_inputs->validate(m_time->recordedAt(), {{u"note"_s, m_note->text()}}))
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
