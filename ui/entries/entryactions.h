#pragma once

#include "sync/core/clock.h"
#include "sync/record/conflict.h"

#include <QObject>
#include <QStringList>

namespace daybook {

class EntryBrowser;
class DialogController;
struct MainWindowActions;

/// What can be done with the selected entries, from menu, keys and Why? panel alike: asks the person first
/// where it cannot be taken back. **Owner:** the window, which owns all that is borrowed here.
class EntryActions final : public QObject
{
    Q_OBJECT

public:
    EntryActions(const MainWindowActions &actions, EntryBrowser &browser, DialogController &dialogs,
                 const Clock &clock, QObject *parent);
    /// What the editor offers.
    void setCategories(const QStringList &categories) { m_categories = categories; }
    void resolveConflict(); ///< of the selected entry, where it is in conflict

Q_SIGNALS:
    void deleteRequested(const QList<daybook::ClientEntryId> &ids);
    void retryRequested(const daybook::ClientEntryId &id);
    void undoDeletionRequested(const daybook::ClientEntryId &id);
    void sendAsNewRequested(const daybook::ClientEntryId &id);
    void discardRequested(const daybook::ClientEntryId &id);
    void resolveRequested(const daybook::ConflictResolution &resolution);
    void restoreRequested(const daybook::EntryEdit &edit);
    void pasteRequested(const QString &rows);
    void failed(const QString &reason); ///< what was asked for is not done

private:
    void connectDetailsPanel();
    void emitForSelectedEntry(void (EntryActions::*signal)(const ClientEntryId &));
    void edit();
    QList<Entry> selectedEntries();
    void remove();
    void discard();
    void copyEntries();
    void copyDetails();

    EntryBrowser &m_browser;
    DialogController &m_dialogs;
    const Clock &m_clock;
    QStringList m_categories;
};

} // namespace daybook
