#include "app/controllers/entries/draftcontroller.h"

#include "ui/editor/entryform.h"
#include "ui/pages/entrypage.h"

#include <chrono>
#include <utility>

namespace daybook {

DraftController::DraftController(const ControllerContext &context)
    : m_drafts(context.paths, context.session.account().id),
      m_message(context.message)
{
    EntryForm &form = context.pages.entryPage().form();
    m_saveTimer.setSingleShot(true);
    m_saveTimer.setInterval(std::chrono::seconds(1));
    connect(&m_saveTimer, &QTimer::timeout, this, &DraftController::save);
    connect(&form, &EntryForm::journalTextChanged, this, &DraftController::handleTextChanged);
    connect(&form, &EntryForm::journalOpened, this, [this, &form](const RecordId &trackerId) {
        form.setJournalText(m_unsavedTexts.value(trackerId, m_drafts.text(trackerId)));
    });
}

DraftController::~DraftController() { save(); }

void DraftController::handleTextChanged(const RecordId &trackerId, const QString &text)
{
    m_unsavedTexts.insert(trackerId, text);
    if (text.isEmpty()) // After a crash, the text of a saved entry must not return as a draft.
        save();
    else if (!m_saveTimer.isActive()) // Restarting the timer would save nothing while the user keeps typing.
        m_saveTimer.start();
}

void DraftController::save()
{
    m_saveTimer.stop();
    const QHash<RecordId, QString> texts = std::exchange(m_unsavedTexts, {});
    for (auto draft = texts.cbegin(); draft != texts.cend(); ++draft) {
        if (!m_drafts.setText(draft.key(), draft.value()))
            m_unsavedTexts.insert(draft.key(), draft.value());
    }
    const bool hadFailed = std::exchange(m_hasFailed, !m_unsavedTexts.isEmpty());
    if (m_hasFailed && !hadFailed)
        m_message.showWarning(
            tr("The draft of your journal entry cannot be saved. Check that the disk has free space."));
}

} // namespace daybook
