#pragma once

#include "app/controllers/controllercontext.h"
#include "app/profile/journaldrafts.h"

#include <QHash>
#include <QTimer>

namespace daybook {

/// Stores the text of a journal in the entry form within a second of each change, and shows it again when the
/// journal opens. Lives on the GUI thread.
class DraftController final : public QObject
{
    Q_OBJECT

public:
    explicit DraftController(const ControllerContext &context);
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
