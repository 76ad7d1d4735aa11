#pragma once

#include "models/tracker/tracker.h"
#include "ui/widgets/dialogpointer.h"

namespace daybook {

class AccountState;
class DayGridDialog;
class EntryController;
class EntryStore;
class PageArea;
class ResultMessage;
struct MainWindowActions;

/// Carries out the commands for whole days: the grid of past days, and checking and
/// skipping a day of a habit. Lives on the GUI thread.
class DayController final : public QObject
{
    Q_OBJECT

public:
    /// The objects passed by reference must outlive the controller. \p window is the parent of the dialogs.
    DayController(EntryStore &store, const MainWindowActions &actions, const AccountState &state,
                  PageArea &pages, ResultMessage &message, QWidget &window, EntryController &entries,
                  QObject *parent = nullptr);

    /// Returns true if the grid is open and has unsaved input.
    bool hasUnsavedEdit() const;

private:
    Tracker currentTracker() const;
    Result<QList<Entry>> entriesIn(const Tracker &tracker, const DateRange &days, int limit) const;
    void openGrid();
    void setChecked(const Tracker &tracker, QDate day, bool isChecked,
                    const std::optional<QString> &label = {});
    void check(const Tracker &tracker, QDate day, const QString &label);
    void uncheck(const Tracker &tracker, QDate day, const std::optional<QString> &label);
    QDate today() const;
    void skip(QDate day, bool isSkipped);

    EntryStore &m_store;
    const AccountState &m_state;
    PageArea &m_pages;
    ResultMessage &m_message;
    QWidget &m_window;
    EntryController &m_entries;
    DialogPointer<DayGridDialog> m_grid;
};

} // namespace daybook
