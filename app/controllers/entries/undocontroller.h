#pragma once

#include "app/controllers/controllercontext.h"

namespace daybook {

/// Carries out Undo and Redo for one account, and describes their effect. Lives on the GUI thread.
class UndoController final : public QObject
{
    Q_OBJECT

public:
    explicit UndoController(const ControllerContext &context);

private:
    void revert(UndoHistory::Direction direction);
    void showReverted(const QString &text, UndoHistory::Direction direction);

    const ControllerContext &m_context;
    QString m_revertedText; ///< The last message of showReverted().
    UndoState m_undoState;  ///< The state to which that message refers.
};

} // namespace daybook
