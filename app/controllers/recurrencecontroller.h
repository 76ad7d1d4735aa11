#pragma once

#include "ui/recurring/dueitemlist.h"
#include "ui/widgets/dialogpointer.h"

namespace daybook {

class AccountState;
class DueItemDialog;
class EntryController;
class EntryStore;
class PageArea;
class RecurrenceEditDialog;
class RecurrenceListDialog;
class ResultMessage;
struct MainWindowActions;

/// Adds and skips the due items of one account as the user chooses, and opens the dialogs for their rules.
/// Lives on the GUI thread.
class RecurrenceController final : public QObject
{
    Q_OBJECT

public:
    /// The objects passed by reference must outlive the controller. \p window is the parent of the dialogs.
    RecurrenceController(EntryStore &store, const MainWindowActions &actions, const AccountState &state,
                         PageArea &pages, ResultMessage &message, QWidget &window, EntryController &entries,
                         QObject *parent = nullptr);

    bool hasUnsavedEdit() const { return m_editor || m_itemDialog; }

private:
    QDate today() const;
    void run(DueItemList::Command command, const QList<DueItem> &items);
    void add(const QList<DueItem> &items);
    void editAndAdd(const DueItem &item);
    void openList();
    bool showRules();
    void openEditor(const std::optional<Recurrence> &original);
    Result<void> save(Recurrence rule);

    EntryStore &m_store;
    const AccountState &m_state;
    PageArea &m_pages;
    ResultMessage &m_message;
    QWidget &m_window;
    EntryController &m_entries;
    Tracker m_tracker; ///< the state that m_list shows, and the merge base for an edit
    DialogPointer<RecurrenceListDialog> m_list;
    DialogPointer<RecurrenceEditDialog> m_editor;
    DialogPointer<DueItemDialog> m_itemDialog;
};

} // namespace daybook
