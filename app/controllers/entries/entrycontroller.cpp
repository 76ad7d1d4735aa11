#include "app/controllers/entries/entrycontroller.h"

#include "models/store/bulkeditor.h"
#include "models/store/entryqueries.h"
#include "models/tracker/valuetext.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "ui/details/syncdetailspanel.h"
#include "ui/editor/entryeditdialog.h"
#include "ui/editor/entryform.h"
#include "ui/editor/entryinputs.h"
#include "ui/editor/entryvalidation.h"
#include "ui/entries/entrybrowser.h"
#include "ui/entries/entrytableview.h"
#include "ui/entries/failuresummary.h"
#include "ui/entries/roweditor.h"
#include "ui/pages/entrypage.h"
#include "ui/pages/trackernotice.h"
#include "ui/today/todaypage.h"
#include "ui/widgets/prompts.h"
#include "ui/widgets/undokeyrouter.h"

#include <DaybookSync/RecordEditor>

#include <QAction>
#include <QMenu>

#include <algorithm>
#include <utility>

namespace daybook {

namespace {

constexpr int maxLabelSuggestions = 100;

QString markedPaymentsText(PaymentKind kind, int count)
{
    switch (kind) {
    case PaymentKind::Income: return EntryController::tr("%Ln entry(s) marked as income.", nullptr, count);
    case PaymentKind::Refund: return EntryController::tr("%Ln entry(s) marked as refunds.", nullptr, count);
    case PaymentKind::Transfer:
        return EntryController::tr("%Ln entry(s) marked as transfers.", nullptr, count);
    case PaymentKind::Spending: break;
    }
    return EntryController::tr("%Ln entry(s) marked as spending.", nullptr, count);
}

} // namespace

EntryController::EntryController(const ControllerContext &context)
    : m_context(context),
      m_browser(context.window.browser()),
      m_entryActions(context.actions, m_browser, this)
{
    context.pages.setLookup(this);
    connectForms();
    connectEntryActions();
    for (const QList<QAction *> kinds = context.actions.markAsMenu->actions(); const QAction *action : kinds)
        connect(action, &QAction::triggered, this, [this, action] {
            setPaymentKind(m_browser.table().selectedIds(), PaymentKind(action->data().toInt()));
        });
    connect(context.actions.joinPayments, &QAction::triggered, this, &EntryController::joinPayments);
    connect(context.actions.splitPayment, &QAction::triggered, this, [this] {
        m_context.actions.edit->trigger();
        if (m_editor)
            m_editor->inputs().startSplit();
    });
    connect(&context.store, &EntryStore::recordsChanged, this, &EntryController::withdrawLabelOffer);
}

EntryController::~EntryController()
{
    m_editor.reset(); // It uses this object as its EntryLookup.
    m_context.pages.setLookup(nullptr);
    withdrawLabelOffer();            // Its button refers to this object.
    dismissPrompt(m_context.window); // It may refer to m_entryActions.
}

bool EntryController::hasUnsavedEdit() const
{
    return (m_editor && m_editor->isVisible() && m_editor->hasUnsavedChanges()) ||
           m_browser.table().rowEditor().hasUnsavedText();
}

void EntryController::connectForms()
{
    EntryPage &page = m_context.pages.entryPage();
    connect(&page.form(), &EntryForm::saveRequested, this, &EntryController::addFromForm);
    connect(&page.notice(), &TrackerNotice::keepRequested, this, &EntryController::confirmEntries);
    connect(&page.notice(), &TrackerNotice::entryAnswered, this,
            [this](const RecordId &id, TrackerNotice::EntryAnswer answer) {
                const auto entry = m_context.store.entry(id);
                if (!entry)
                    m_context.message.showError(entry.error());
                else if (answer == TrackerNotice::EntryAnswer::Delete)
                    deleteEntries({id});
                else if (answer == TrackerNotice::EntryAnswer::MarkAsTransfer)
                    setPaymentKind({id}, PaymentKind::Transfer);
                else if (answer == TrackerNotice::EntryAnswer::ReplaceMeter)
                    openEditorForMeterReplacement(*entry);
                else
                    openEditor(*entry);
            });
    connect(&m_context.pages, &PageArea::quickAddRequested, this, &EntryController::addFromToday);
    connect(&m_browser.detailsPanel(), &SyncDetailsPanel::restoreRequested, this,
            [this](const Record &current, const Revision &revision) {
                if (m_context.edits.reportIfFailed(m_context.store.restoreRevision(current, revision)))
                    m_context.message.clear();
            });
    connect(&m_browser, &EntryBrowser::keepRequested, this, &EntryController::confirmEntries);
    const RowEditor *rowEditor = &m_browser.table().rowEditor();
    connect(rowEditor, &RowEditor::saveRequested, this, &EntryController::saveRowEdit);
    connect(rowEditor, &RowEditor::dialogRequested, this, &EntryController::moveRowEditToDialog);
    const FailureSummary *failures = &m_browser.failureSummary();
    connect(failures, &FailureSummary::retryCauseRequested, this,
            [this](const QString &code) { applyToRejected(&RecordStore::retryRejectedChanges, code); });
    connect(failures, &FailureSummary::discardCauseRequested, this,
            [this](const QString &code) { applyToRejected(&RecordStore::discardRejectedChanges, code); });
}

void EntryController::connectEntryActions()
{
    const EntryActions *actions = &m_entryActions;
    connect(actions, &EntryActions::editorRequested, this, &EntryController::openEditor);
    connect(actions, &EntryActions::deleteRequested, this, &EntryController::deleteEntries);
    connect(actions, &EntryActions::moveRequested, this, &EntryController::moveEntries);
    connect(actions, &EntryActions::labelChangeRequested, this, &EntryController::changeLabel);
    connect(
        actions, &EntryActions::unitCorrectionRequested, this,
        [this](const QList<RecordId> &ids, const Tracker &tracker, const QList<UnitCorrection> &corrections) {
            m_context.edits.applyUndoable(
                ids.size(),
                [=](EntryStore &target) {
                    return BulkEditor(target).correctUnits(tracker, corrections, ids);
                },
                tr("The unit was corrected."));
        });
    connect(actions, &EntryActions::retryRequested, this,
            [this](const RecordId &id) { m_context.edits.reportIfFailed(m_context.database.retry(id)); });
    connect(actions, &EntryActions::undoDeletionRequested, this, [this](const RecordId &id) {
        m_context.edits.reportIfFailed(m_context.store.restoreEntries({id}));
    });
    connect(actions, &EntryActions::sendAsNewRequested, this,
            [this](const RecordId &id) { m_context.edits.reportIfFailed(m_context.store.sendAsNew(id)); });
    connect(actions, &EntryActions::discardRequested, this, [this](const RecordId &id) {
        m_context.edits.reportIfFailed(m_context.store.discardChange(id));
    });
    connect(actions, &EntryActions::failed, &m_context.message, &InlineMessage::showError);
}

void EntryController::addFromForm(const CheckedEntry &entry)
{
    EntryPage &page = m_context.pages.entryPage();
    const auto id = m_context.store.addEntry(entry);
    if (!m_context.edits.reportIfFailed(id, page.form()))
        return;
    m_context.message.clear();
    m_context.window.undoKeys().routeToWindow();
    page.showPeriodOf({entry.fields()});
    const bool isShown = page.finishAdding(*id);
    if (!confirmEffect(entry, *id) && !isShown)
        m_context.message.showSuccess(tr("The entry was saved, but the current filter hides it."));
}

void EntryController::addFromToday(const CheckedEntry &entry)
{
    TodayPage &page = *m_context.pages.todayPage();
    const auto id = m_context.store.addEntry(entry);
    if (!m_context.edits.reportIfFailed(id, page))
        return;
    page.entryAdded();
    if (!confirmEffect(entry, *id))
        m_context.message.showUndoable(addedText(entry));
}

QString EntryController::addedText(const CheckedEntry &entry) const
{
    return tr("Added an entry to %1.")
        .arg(m_context.state.trackers().forId(entry.fields().trackerId).title());
}

/// Shows the confirmation() of the subject for \p entry, which has been stored as \p id. Returns false if it
/// has none.
bool EntryController::confirmEffect(const CheckedEntry &entry, const RecordId &id)
{
    const Tracker tracker = m_context.state.trackers().forId(entry.fields().trackerId);
    const QString effect = m_context.store.confirmation(tracker, id, QLocale());
    if (!effect.isEmpty())
        m_context.message.showUndoable(addedText(entry) + u' ' + effect);
    return !effect.isEmpty();
}

void EntryController::saveRowEdit(const EntryFields &draft)
{
    RowEditor &rowEditor = m_browser.table().rowEditor();
    const Entry original = rowEditor.entry();
    const Tracker tracker = rowEditor.trackers().forId(original.fields.trackerId);
    const auto checked =
        checkEntry(draft, tracker, adjacentEntries(tracker, draft.recordedAt, original.id), original.fields);
    if (!checked) {
        rowEditor.showError(entryErrorText(checked.error()));
    } else if (checked->question()) {
        if (moveRowEditToDialog())
            m_editor->save(); // Shows the question.
    } else if (m_context.edits.reportIfFailed(m_context.store.editEntry(original, *checked), rowEditor)) {
        rowEditor.close();
        m_context.message.clear();
        m_context.window.undoKeys().routeToWindow();
    }
}

/// Opens the editor with the text of the row. Returns false if the editor is already open.
bool EntryController::moveRowEditToDialog()
{
    if (m_editor)
        return false;
    RowEditor &rowEditor = m_browser.table().rowEditor();
    // The text has the unit that the field had at the start of the edit.
    openEditorWithTrackers(rowEditor.entry(), rowEditor.trackers());
    m_editor->setValueText(rowEditor.fieldKey(), rowEditor.text());
    rowEditor.close();
    return true;
}

void EntryController::openEditor(const Entry &entry)
{
    openEditorWithTrackers(entry, m_context.state.trackers());
}

void EntryController::openEditorWithTrackers(const Entry &entry, const TrackerList &trackers)
{
    if (m_editor)
        return;
    auto *editor =
        new EntryEditDialog(entry, trackers, this, *m_context.store.handle().clock, &m_context.window);
    m_editor.reset(editor);
    auto *record = new RecordEditor(&m_context.database, editor);
    record->setRecord(entry.toRecord());
    // The inputs depend on each other, so the dialog follows another device only while none has changed.
    connect(record, &RecordEditor::changed, editor, [editor, record] {
        if (const Record latest = record->record();
            !latest.id.isNull() && editor->isVisible() && !editor->hasUnsavedChanges())
            editor->setEntry(Entry::from(latest));
    });
    connect(editor, &EntryEditDialog::saveRequested, this,
            [this, editor, record](const CheckedEntry &edited) {
                const Entry original = editor->entry();
                const auto submit = [record, original, edited] {
                    record->setRecord(original.toRecord());
                    record->setFields(edited.fields());
                    return record->submit() ? Result<void>() : record->error();
                };
                if (!m_context.edits.reportIfFailed(
                        m_context.store.editWithTracker(editor->inputs().trackerToSave(), submit), *editor))
                    return;
                m_context.message.clear();
                if (edited.fields().recordedAt != original.fields.recordedAt)
                    m_context.pages.entryPage().showPeriodOf({edited.fields()});
                if (edited.fields().label != original.fields.label)
                    findPaymentsToLabel(edited.fields());
                editor->accept();
            });
    editor->open();
}

void EntryController::openEditorForMeterReplacement(const Entry &entry)
{
    if (m_editor)
        return;
    openEditor(entry);
    m_editor->inputs().startMeterReplacement();
}

void EntryController::deleteEntries(const QList<RecordId> &ids)
{
    m_context.edits.applyUndoable(
        ids.size(), [ids](EntryStore &target) { return target.remove(ids); },
        tr("%Ln entry(s) moved to Recently Deleted.", nullptr, static_cast<int>(ids.size())));
}

void EntryController::confirmEntries(const QList<RecordId> &ids)
{
    m_context.edits.applyUndoable(
        ids.size(), [ids](EntryStore &target) { return BulkEditor(target).confirmEntries(ids); },
        tr("%Ln entry(s) kept as correct.", nullptr, static_cast<int>(ids.size())));
}

void EntryController::changeLabel(const QList<RecordId> &ids, const QString &label)
{
    m_context.edits.applyEdit(
        ids.size(), [ids, label](EntryStore &target) { return BulkEditor(target).setLabel(ids, label); },
        [this, ids](const Result<void> &result) {
            constexpr qsizetype maxComparedEntries = 100;
            if (!m_context.edits.reportIfFailed(result) || ids.isEmpty() || ids.size() > maxComparedEntries)
                return;
            const auto entries = readEntries(m_context.store, ids);
            if (!entries || entries->isEmpty())
                return;
            const EntryFields &first = entries->first().fields;
            if (std::ranges::all_of(*entries, [key = payeeKey(first)](const Entry &entry) {
                    return payeeKey(entry.fields) == key;
                }))
                findPaymentsToLabel(first);
        });
}

/// Searches in the background for unlabeled payments to the payee of \p labeled, and offers its label for
/// them.
void EntryController::findPaymentsToLabel(const EntryFields &labeled)
{
    withdrawLabelOffer();
    const Tracker tracker = m_context.state.trackers().forId(labeled.trackerId);
    if (labeled.label.isEmpty() || !tracker.spendingField() || payeeKey(labeled).isEmpty())
        return;
    m_payeeJobs.run(
        [database = m_context.store.handle(), labeled](const Progress &progress) -> Result<QList<RecordId>> {
            TRY_ASSIGN(const auto reader, RecordReader::open(database));
            return unlabeledPaymentsLike(*reader, labeled, progress);
        },
        [this, labeled](const Result<QList<RecordId>> &ids, bool) {
            // The user has not asked for this search, so its failure needs no message.
            if (ids && !ids->isEmpty())
                offerLabel(*ids, labeled);
        });
}

void EntryController::offerLabel(const QList<RecordId> &ids, const EntryFields &labeled)
{
    const QString payee = payeeOf(labeled).simplified().left(maxQuotedInputLength);
    const QString label = labeled.label;
    m_labelOfferText =
        tr("Label %Ln other payment(s) to “%1” as “%2”?", nullptr, static_cast<int>(ids.size()))
            .arg(payee, label);
    m_context.message.showWithButton(m_labelOfferText, tr("Label All"), [this, ids, payee, label] {
        m_context.edits.applyUndoable(
            ids.size(),
            [ids, label](EntryStore &target) { return BulkEditor(target).setMissingLabel(ids, label); },
            tr("The other payments to “%1” were labeled as “%2”.").arg(payee, label));
    });
}

/// Cancels the search and removes the offer. After another change, such as an undo, both may be out of date.
void EntryController::withdrawLabelOffer()
{
    m_payeeJobs.abandonAll();
    const QString text = std::exchange(m_labelOfferText, {});
    if (!text.isEmpty() && m_context.message.text() == text)
        m_context.message.clear();
}

void EntryController::setPaymentKind(const QList<RecordId> &ids, PaymentKind kind)
{
    const Tracker tracker = m_context.pages.currentTracker();
    const auto count = static_cast<int>(ids.size());
    m_context.edits.applyUndoable(
        ids.size(),
        [ids, tracker, kind](EntryStore &target) {
            return BulkEditor(target).setPaymentKind(ids, tracker, kind);
        },
        markedPaymentsText(kind, count));
}

void EntryController::joinPayments()
{
    const Result<Entry> joined = BulkEditor(m_context.store).joinPayments(m_browser.table().selectedIds());
    if (!joined && joined.error().kind == ErrorKind::InvalidArgument)
        return m_context.message.showWarning(joined.error().detail);
    if (!joined)
        return void(m_context.edits.reportIfFailed(joined.error()));
    m_context.message.showUndoable(
        tr("The entries are now one payment: %1.")
            .arg(formatValues(m_context.pages.currentTracker(), joined->fields, QLocale())));
}

void EntryController::moveEntries(const QList<RecordId> &ids, const QList<TrackerMapping> &mappings)
{
    m_context.edits.applyUndoable(
        ids.size(),
        [ids, mappings](EntryStore &entries) { return BulkEditor(entries).moveEntries(ids, mappings); },
        tr("%Ln entry(s) moved to “%1”.", nullptr, static_cast<int>(ids.size()))
            .arg(mappings.first().target.title()));
}

void EntryController::confirmDiscard(const RecordId &id)
{
    if (const auto record = m_context.store.record(id))
        m_entryActions.confirmDiscard(*record);
    else
        m_context.message.showError(record.error());
}

void EntryController::applyToRejected(Result<qint64> (RecordStore::*command)(const QString &),
                                      const QString &errorCode)
{
    const auto count = m_context.session.recentViewState().entryCounts.needAttention;
    m_context.edits.applyEdit(count, [command, errorCode](EntryStore &target) -> Result<void> {
        TRY((target.*command)(errorCode));
        return {};
    });
}

QStringList EntryController::labels(const RecordId &trackerId) const
{
    const auto found = recentLabels(m_context.store, trackerId, maxLabelSuggestions);
    return found ? *found : QStringList();
}

AdjacentEntries EntryController::adjacentEntries(const Tracker &tracker, const EntryTime &time,
                                                 const RecordId &excludedId) const
{
    const auto found = m_context.store.adjacentEntries(tracker, time, excludedId);
    return found ? *found : AdjacentEntries();
}

} // namespace daybook
