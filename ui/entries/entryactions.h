#pragma once

#include "models/entry/entry.h"
#include "sync/record/conflict.h"

#include <QObject>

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
                 QObject *parent);
    void resolveConflict(); ///< Requests the conflict dialog if the selected entry has a conflict.

Q_SIGNALS:
    void deleteRequested(const QList<daybook::RecordId> &ids);
    void retryRequested(const daybook::RecordId &id);
    void undoDeletionRequested(const daybook::RecordId &id);
    void sendAsNewRequested(const daybook::RecordId &id);
    void discardRequested(const daybook::RecordId &id);
    void editorRequested(const daybook::Entry &entry);
    void conflictDialogRequested(const daybook::RecordConflict &conflict);
    void failed(const QString &reason); ///< \p reason is a message for the user.

private:
    void emitForSelectedEntry(void (EntryActions::*signal)(const RecordId &));
    void edit();
    QList<Entry> selectedEntries();
    void remove();
    void discard();
    void copyEntries();
    void copyDetails();

    EntryBrowser &m_browser;
    DialogController &m_dialogs;
};

} // namespace daybook
