#pragma once

#include "app/profile/journaldrafts.h"

#include <QHash>
#include <QObject>
#include <QTimer>

namespace daybook {

class EntryForm;
class ResultMessage;

/// Stores the text of a journal in the entry form within a second of each change, and shows it again when the
/// journal opens. Lives on the GUI thread.
class DraftController final : public QObject
{
    Q_OBJECT

public:
    /// \p form and \p message must outlive the controller.
    DraftController(JournalDrafts drafts, EntryForm &form, ResultMessage &message, QObject *parent = nullptr);
    ~DraftController() override; ///< Stores the last change.

    /// Returns true if the last attempt to store a draft has failed.
    bool hasUnsavedDraft() const { return m_hasFailed; }

private:
    void handleTextChanged(const RecordId &trackerId, const QString &text);
    void save();

    JournalDrafts m_drafts;
    ResultMessage &m_message;
    QHash<RecordId, QString> m_unsavedTexts; ///< by the id of the tracker
    QTimer m_saveTimer;
    bool m_hasFailed = false;
};

} // namespace daybook
