#pragma once

#include "app/controllers/controllercontext.h"
#include "ui/recurring/dueitemlist.h"
#include "ui/widgets/dialogpointer.h"

namespace daybook {

class DueItemDialog;
class RecurrenceEditDialog;
class RecurrenceListDialog;

/// Adds and skips the due items of one account as the user chooses, and opens the dialogs for their rules.
/// Lives on the GUI thread.
class RecurrenceController final : public QObject
{
    Q_OBJECT

public:
    explicit RecurrenceController(const ControllerContext &context);

    bool hasUnsavedEdit() const { return m_editor || m_itemDialog; }

private:
    QDate today() const;
    void run(DueItemList::Command command, const QList<DueItem> &items);
    void add(const QList<DueItem> &items);
    void editAndAdd(const DueItem &item);
    void openList();
    bool showRules();
    void openEditor(const std::optional<Recurrence> &original);
    void showFormerValues(const Recurrence &original, const Recurrence &edited);
    Result<void> save(Recurrence rule);

    const ControllerContext &m_context;
    Tracker m_tracker; ///< the state that m_list shows, and the merge base for an edit
    DialogPointer<RecurrenceListDialog> m_list;
    DialogPointer<RecurrenceEditDialog> m_editor;
    DialogPointer<DueItemDialog> m_itemDialog;
};

} // namespace daybook
