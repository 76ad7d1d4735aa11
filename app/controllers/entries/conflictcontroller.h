#pragma once

#include "app/controllers/controllercontext.h"

namespace daybook {

class ConflictDialog;
class EntryActions;

/// Keeps the sync details of a record current, and resolves its conflict. Lives on the GUI thread.
class ConflictController final : public QObject
{
    Q_OBJECT

public:
    ConflictController(const ControllerContext &context, const EntryActions &actions);

private:
    void openDialog(const RecordConflict &conflict);
    void resolveConflict(const ConflictResolution &resolution);
    void resolveAllConflicts(KeptVersion kept);
    void updateDetails();
    void showDetails(const std::optional<RecordDetails> &details);

    const ControllerContext &m_context;
    std::optional<RecordId> m_detailsId; ///< The record that the Sync Details panel shows.
    bool m_isResolving = false;          ///< The resolution from the conflict dialog is being stored.
    DialogPointer<ConflictDialog> m_dialog;
};

} // namespace daybook
