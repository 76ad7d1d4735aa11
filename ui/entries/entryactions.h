#pragma once

#include "models/tracker/editing/unitcorrection.h"
#include "models/tracker/trackerlist.h"
#include "models/tracker/trackermapping.h"
#include "ui/widgets/dialogpointer.h"

#include <DaybookSync/RecordConflict>

#include <QObject>

#include <functional>

namespace daybook {

class EntryBrowser;
class EntryLookup;
class SuggestionEdit;
struct MainWindowActions;

/// Performs the actions on the selected entries, whether they come from a menu, a shortcut or the Sync
/// Details panel. The sync actions also apply to a tracker or setting that the panel shows.
///
/// Asks for confirmation before discarding a change or deleting several entries. The constructor's arguments
/// must outlive this object. Call dismissPrompt() before destroying it.
class EntryActions final : public QObject
{
    Q_OBJECT

public:
    /// \p lookup is the source of label suggestions, and may be null.
    EntryActions(const MainWindowActions &actions, EntryBrowser &browser, const EntryLookup *lookup,
                 QObject *parent = nullptr);
    /// Asks whether to discard the unsynced changes of \p record, and then emits discardRequested().
    void confirmDiscard(const Record &record);

Q_SIGNALS:
    void deleteRequested(const QList<daybook::RecordId> &ids);
    void moveRequested(const QList<daybook::RecordId> &ids, const QList<daybook::TrackerMapping> &mappings);
    /// Requests BulkEditor::correctUnits().
    void unitCorrectionRequested(const QList<daybook::RecordId> &ids, const daybook::Tracker &tracker,
                                 const QList<daybook::UnitCorrection> &corrections);
    void labelChangeRequested(const QList<daybook::RecordId> &ids, const QString &label);
    void retryRequested(const daybook::RecordId &id);
    void undoDeletionRequested(const daybook::RecordId &id);
    void sendAsNewRequested(const daybook::RecordId &id);
    void discardRequested(const daybook::RecordId &id);
    void editorRequested(const daybook::Entry &entry);
    void conflictDialogRequested(const daybook::RecordConflict &conflict);
    void failed(const QString &reason); ///< \p reason is a message for the user.

private:
    /// The contents of a dialog that asks for one line of text.
    struct TextPrompt
    {
        QString title;
        QString acceptText;
        QString label;
        QString hint;
        QStringList suggestions;
        QString initialText = {};
        QWidget *details = nullptr; ///< appears below the hint
    };

    TrackerList trackers() const;
    SuggestionEdit *askForText(const TextPrompt &prompt,
                               const std::function<QString(const QString &)> &submit);
    void moveToTracker();
    void changeLabel();
    void correctUnit();
    void emitForShownRecord(void (EntryActions::*signal)(const RecordId &));
    void edit();
    void resolveConflict();
    QList<Entry> selectedEntries();
    void remove();
    void discard();
    void copyEntries();

    EntryBrowser &m_browser;
    const EntryLookup *m_lookup;
    DialogPointer<QDialog> m_dialog; ///< See askForText().
};

} // namespace daybook
