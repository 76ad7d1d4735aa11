#pragma once

#include "app/controllers/controllercontext.h"
#include "models/subjects/money/payment.h"
#include "ui/editor/entrylookup.h"
#include "ui/entries/entryactions.h"
#include "ui/widgets/dialogpointer.h"

namespace daybook {

class EntryEditDialog;

/// Carries out the commands that add, edit and delete the entries of one account, or retry their changes.
/// Also supplies the editors with suggestions. Lives on the GUI thread.
class EntryController final : public QObject, public EntryLookup
{
    Q_OBJECT

public:
    explicit EntryController(const ControllerContext &context);
    ~EntryController() override;

    /// Returns true if the editor or a row of the table has unsaved input.
    bool hasUnsavedEdit() const;
    const EntryActions &entryActions() const { return m_entryActions; }

    /// Asks whether to discard the unsynced changes of the record \p id, and then discards them.
    void confirmDiscard(const RecordId &id);

    QStringList labels(const RecordId &trackerId) const override;
    AdjacentEntries adjacentEntries(const Tracker &tracker, const EntryTime &time,
                                    const RecordId &excludedId) const override;

private:
    void connectForms();
    void connectEntryActions();

    void addFromForm(const CheckedEntry &entry);
    void addFromToday(const CheckedEntry &entry);
    QString addedText(const CheckedEntry &entry) const;
    bool confirmEffect(const CheckedEntry &entry, const RecordId &id);
    void openEditor(const Entry &entry);
    void openEditorWithTrackers(const Entry &entry, const TrackerList &trackers);
    void saveRowEdit(const EntryFields &draft);
    bool moveRowEditToDialog();
    void openEditorForMeterReplacement(const Entry &entry);
    void deleteEntries(const QList<RecordId> &ids);
    /// Records that the user keeps the unlikely values of the entries \p ids, and offers to undo that.
    void confirmEntries(const QList<RecordId> &ids);
    void changeLabel(const QList<RecordId> &ids, const QString &label);
    void findPaymentsToLabel(const EntryFields &labeled);
    void offerLabel(const QList<RecordId> &ids, const EntryFields &labeled);
    void withdrawLabelOffer();
    void setPaymentKind(const QList<RecordId> &ids, PaymentKind kind);
    void joinPayments();
    void moveEntries(const QList<RecordId> &ids, const QList<TrackerMapping> &mappings);
    void applyToRejected(Result<qint64> (RecordStore::*command)(const QString &), const QString &errorCode);

    const ControllerContext &m_context;
    EntryBrowser &m_browser;
    EntryActions m_entryActions;
    QString m_labelOfferText; ///< The last message of offerLabel().
    DialogPointer<EntryEditDialog> m_editor;
    JobQueue m_payeeJobs; ///< See findPaymentsToLabel().
};

} // namespace daybook
