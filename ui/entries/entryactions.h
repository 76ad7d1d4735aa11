#pragma once

#include "sync/core/clock.h"
#include "sync/record/conflict.h"

#include <QObject>
#include <QStringList>

namespace daybook {

class EntryBrowser;
class DialogController;
struct MainWindowActions;

/// Performs the actions on the selected entries, whether they come from a menu, a shortcut or the Sync
/// Details panel.
///
/// Asks for confirmation before deleting or discarding. The constructor's arguments must outlive this object.
class EntryActions final : public QObject
{
    Q_OBJECT

public:
    EntryActions(const MainWindowActions &actions, EntryBrowser &browser, DialogController &dialogs,
                 const Clock &clock, QObject *parent);
    /// Sets the categories that the edit dialog suggests.
    void setCategories(const QStringList &categories) { m_categories = categories; }
    void resolveConflict(); ///< Opens the conflict dialog if the selected entry has a conflict.

Q_SIGNALS:
    void deleteRequested(const QList<daybook::ClientEntryId> &ids);
    void retryRequested(const daybook::ClientEntryId &id);
    void undoDeletionRequested(const daybook::ClientEntryId &id);
    void sendAsNewRequested(const daybook::ClientEntryId &id);
    void discardRequested(const daybook::ClientEntryId &id);
    void resolveRequested(const daybook::ConflictResolution &resolution);
    void restoreRequested(const daybook::EntryEdit &edit);
    void pasteRequested(const QString &rows);
    void failed(const QString &reason); ///< \p reason is a message for the user.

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
