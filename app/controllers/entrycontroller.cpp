#include "app/controllers/entrycontroller.h"

#include "models/tracker/trackerrecord.h"
#include "models/tracker/trackersettings.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "ui/conflict/conflictdialog.h"
#include "ui/details/syncdetailspanel.h"
#include "ui/editor/entryeditdialog.h"
#include "ui/editor/entryform.h"
#include "ui/editor/entryinputs.h"
#include "ui/editor/entryvalidation.h"
#include "ui/entries/entrybrowser.h"
#include "ui/entries/entrytableview.h"
#include "ui/entries/failuresummary.h"
#include "ui/entries/recentlydeleteddialog.h"
#include "ui/entries/roweditor.h"
#include "ui/pages/entrypage.h"
#include "ui/pages/trackernotice.h"
#include "ui/presentation/entrytext.h"
#include "ui/presentation/errortext.h"
#include "ui/today/todaypage.h"
#include "ui/widgets/progressdialog.h"
#include "ui/widgets/prompts.h"
#include "ui/widgets/undokeyrouter.h"

#include <DaybookSync/RecordEditor>

#include <QAction>
#include <QMenu>

#include <algorithm>
#include <utility>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr int maxLabelSuggestions = 50;

/// Describes the effect of reverting \p count changes to entries, judging by the \p first change.
QString revertedEntriesText(const RecordChange &first, int count)
{
    if (!first.before)
        return EntryController::tr("%Ln entry(s) moved to Recently Deleted.", nullptr, count);
    if (!first.after)
        return EntryController::tr("%Ln entry(s) restored.", nullptr, count);
    return EntryController::tr("%Ln entry(s) changed back.", nullptr, count);
}

/// Describes the effect of reverting \p change, with placeholders for the entry's headline and time.
QString revertedEntryPattern(const RecordChange &change)
{
    if (!change.before)
        return EntryController::tr("“%1” (%2) was moved to Recently Deleted.");
    if (!change.after)
        return EntryController::tr("“%1” (%2) was restored.");
    return EntryController::tr("The entry was changed back to “%1” (%2).");
}

QString markedPaymentsText(PaymentKind kind, int count)
{
    switch (kind) {
    case PaymentKind::Income: return EntryController::tr("%Ln entry(s) marked as income.", nullptr, count);
    case PaymentKind::Refund: return EntryController::tr("%Ln entry(s) marked as refunds.", nullptr, count);
    case PaymentKind::Spending: break;
    }
    return EntryController::tr("%Ln entry(s) marked as spending.", nullptr, count);
}

/// Describes the effect of reverting \p changes if they merge a tracker or revert a merge. Otherwise returns
/// an empty string.
QString revertedMergeText(const QList<RecordChange> &changes, const TrackerList &trackers)
{
    for (const RecordChange &change : changes) {
        if (change.collection != trackerCollection().name || !change.before || !change.after)
            continue;
        const Tracker restored = decodeTracker({trackerCollection(), change.id, *change.before});
        const Tracker replaced = decodeTracker({trackerCollection(), change.id, *change.after});
        if (replaced.isMerged() && !restored.isMerged())
            return EntryController::tr("The tracker “%1” is no longer merged into “%2”.")
                .arg(restored.title(), trackers.forId(replaced.mergedInto).title());
        if (restored.isMerged() && !replaced.isMerged())
            return EntryController::tr("The tracker “%1” was merged into “%2”.")
                .arg(restored.title(), trackers.forId(restored.mergedInto).title());
    }
    return {};
}

/// Describes the effect of reverting \p changes if they only change skipped days. Otherwise returns an empty
/// string.
QString revertedSkipText(const QList<RecordChange> &changes, UndoHistory::Direction direction)
{
    const auto skipsHabitDay = [](const RecordChange &change) {
        return change.collection == trackerSettingCollection().name &&
               change.before.value_or(change.after.value_or(Fields())).get<QString>(u"kind"_s) ==
                   settingkind::skippedDay;
    };
    const auto skipsDueItems = [](const RecordChange &change) {
        return change.collection == recurrenceCollection().name && change.before && change.after &&
               differingFields(*change.before, *change.after) == QStringList{u"skipped"_s};
    };
    if (changes.size() == 1 && skipsHabitDay(changes.first())) {
        const bool isSkipped = changes.first().before.value_or(Fields()).contains(u"value"_s);
        return isSkipped ? EntryController::tr("The day is skipped again.")
                         : EntryController::tr("The day is no longer skipped.");
    }
    if (!std::ranges::all_of(changes, skipsDueItems))
        return {};
    return direction == UndoHistory::Direction::Undo
               ? EntryController::tr("The skipped entries are due again.")
               : EntryController::tr("The due entries were skipped again.");
}

/// Describes the effect of reverting \p changes, which must not be empty.
QString revertedText(const QList<RecordChange> &changes, UndoHistory::Direction direction,
                     const TrackerList &trackers, const QLocale &locale)
{
    if (QString text = revertedMergeText(changes, trackers); !text.isEmpty())
        return text;
    if (QString text = revertedSkipText(changes, direction); !text.isEmpty())
        return text;
    const auto isEntry = [](const RecordChange &change) {
        return change.collection == entryCollection().name;
    };
    const auto count = static_cast<int>(std::ranges::count_if(changes, isEntry));
    if (count == 0) {
        const RecordChange &change = changes.first();
        if (change.collection == recurrenceCollection().name)
            return EntryController::tr("The recurring entry was changed back.");
        if (change.collection == trackerSettingCollection().name)
            return EntryController::tr("The settings of the tracker were changed back.");
        if (change.collection != trackerCollection().name)
            return EntryController::tr("The settings were changed back.");
        const Tracker tracker = decodeTracker(
            {trackerCollection(), change.id, change.before.value_or(change.after.value_or(Fields()))});
        const bool isRemoved =
            (!change.before || tracker.isRemoved()) && !trackers.forId(tracker.id).stored.latestEntryAt;
        if (isRemoved)
            return EntryController::tr("The tracker “%1” was removed.").arg(tracker.title());
        return EntryController::tr("The previous state of the tracker “%1” was restored.")
            .arg(tracker.title());
    }
    const RecordChange &change = *std::ranges::find_if(changes, isEntry);
    if (count > 1)
        return revertedEntriesText(change, count);
    const Fields &fields = change.before ? *change.before : *change.after;
    return revertedEntryPattern(change).arg(headlineText(entryCollection(), fields, trackers, locale),
                                            recordedAtText(entryCollection(), fields, locale));
}

/// Returns the newest of the entries that exist after reverting \p changes.
std::optional<EntryFields> newestRevertedEntry(const QList<RecordChange> &changes)
{
    std::optional<EntryFields> newest;
    for (const RecordChange &change : changes) {
        if (change.collection != entryCollection().name || !change.before)
            continue;
        const EntryFields entry = EntryFields::from(*change.before);
        if (!newest || newest->recordedAt < entry.recordedAt)
            newest = entry;
    }
    return newest;
}

} // namespace

EntryController::EntryController(const ControllerContext &context)
    : m_context(context),
      m_browser(context.window.browser()),
      m_entryActions(context.actions, m_browser, this)
{
    context.pages.setLookup(this);
    connect(&context.session, &AccountSession::recordsChanged, this, &EntryController::handleEntriesChanged);
    connect(&context.database, &Database::reloaded, this, &EntryController::updateDetails);
    connect(&context.state, &AccountState::statusChanged, this, &EntryController::handleStatus);
    connect(&m_browser, &EntryBrowser::detailsRequested, this, [this](const std::optional<RecordId> &id) {
        m_detailsId = id;
        updateDetails();
    });
    connectForms();
    connectEntryActions();
    connectWindowActions();
    connectBulkEdit();
}

EntryController::~EntryController()
{
    m_editor.reset(); // It uses this object as its EntryLookup.
    m_conflictDialog.reset();
    m_context.pages.setLookup(nullptr);
    withdrawLabelOffer();            // Its button refers to this object.
    dismissPrompt(m_context.window); // It may refer to m_entryActions.
}

bool EntryController::hasUnsavedEdit() const
{
    return (m_editor && m_editor->isVisible() && m_editor->hasUnsavedChanges()) ||
           m_browser.table().rowEditor().hasUnsavedText();
}

/// Returns true on success. Otherwise shows the error in \p view, which keeps the user's input.
template<typename Value, typename View>
bool EntryController::reportIfFailed(const Result<Value> &result, View &view)
{
    if (result)
        return true;
    view.showError(errorText(result.error()));
    m_context.session.reportFailure(result.error());
    return false;
}

bool EntryController::reportIfFailed(const Result<void> &result)
{
    if (!result && result.error().kind == ErrorKind::Canceled)
        return false; // See showStopped().
    return reportIfFailed(result, m_context.message);
}

void EntryController::connectForms()
{
    connect(&m_context.pages.entryPage().form(), &EntryForm::saveRequested, this,
            &EntryController::addFromForm);
    connect(&m_context.pages.entryPage().notice(), &TrackerNotice::entryAnswered, this,
            [this](const RecordId &id, TrackerNotice::EntryAnswer answer) {
                const auto entry = m_context.store.entry(id);
                if (!entry)
                    m_context.message.showError(entry.error());
                else if (answer == TrackerNotice::EntryAnswer::Delete)
                    deleteEntries({id});
                else if (answer == TrackerNotice::EntryAnswer::ReplaceMeter)
                    openEditorForMeterReplacement(*entry);
                else
                    openEditor(*entry);
            });
    connect(&m_context.pages, &PageArea::quickAddRequested, this, &EntryController::addFromToday);
    connect(&m_browser.detailsPanel(), &SyncDetailsPanel::restoreRequested, this,
            [this](const Record &current, const Revision &revision) {
                if (reportIfFailed(m_context.store.restoreRevision(current, revision)))
                    m_context.message.clear();
            });
    connect(&m_browser, &EntryBrowser::keepRequested, this, &EntryController::confirmEntries);
    const RowEditor *rowEditor = &m_browser.table().rowEditor();
    connect(rowEditor, &RowEditor::saveRequested, this, &EntryController::saveRowEdit);
    connect(rowEditor, &RowEditor::dialogRequested, this, &EntryController::moveRowEditToDialog);
    const FailureSummary *failures = &m_browser.failureSummary();
    connect(failures, &FailureSummary::retryCauseRequested, this, &EntryController::retryRejectedChanges);
    connect(failures, &FailureSummary::discardCauseRequested, this, &EntryController::discardRejectedChanges);
}

void EntryController::connectEntryActions()
{
    const EntryActions *actions = &m_entryActions;
    connect(actions, &EntryActions::editorRequested, this, &EntryController::openEditor);
    connect(actions, &EntryActions::conflictDialogRequested, this, &EntryController::openConflictDialog);
    connect(actions, &EntryActions::deleteRequested, this, &EntryController::deleteEntries);
    connect(actions, &EntryActions::moveRequested, this, &EntryController::moveEntries);
    connect(actions, &EntryActions::labelChangeRequested, this, &EntryController::changeLabel);
    connect(
        actions, &EntryActions::unitCorrectionRequested, this,
        [this](const QList<RecordId> &ids, const Tracker &tracker, const QList<UnitCorrection> &corrections) {
            applyUndoable(
                ids.size(),
                [=](EntryStore &target) { return target.correctUnits(tracker, corrections, ids); },
                tr("The unit was corrected."));
        });
    connect(actions, &EntryActions::retryRequested, this,
            [this](const RecordId &id) { reportIfFailed(m_context.database.retry(id)); });
    connect(actions, &EntryActions::undoDeletionRequested, this,
            [this](const RecordId &id) { reportIfFailed(m_context.store.restoreEntries({id})); });
    connect(actions, &EntryActions::sendAsNewRequested, this,
            [this](const RecordId &id) { reportIfFailed(m_context.store.sendAsNew(id)); });
    connect(actions, &EntryActions::discardRequested, this,
            [this](const RecordId &id) { reportIfFailed(m_context.store.discardChange(id)); });
    connect(actions, &EntryActions::failed, &m_context.message, &InlineMessage::showError);
}

void EntryController::connectWindowActions()
{
    connect(m_context.actions.undo, &QAction::triggered, this,
            [this] { revert(UndoHistory::Direction::Undo); });
    connect(m_context.actions.redo, &QAction::triggered, this,
            [this] { revert(UndoHistory::Direction::Redo); });
    for (const QList<QAction *> kinds = m_context.actions.markAsMenu->actions();
         const QAction *action : kinds)
        connect(action, &QAction::triggered, this,
                [this, action] { setPaymentKind(PaymentKind(action->data().toInt())); });
    connect(&m_context.store, &EntryStore::recordsChanged, &m_context.message,
            &ResultMessage::withdrawUndoOffer);
    connect(&m_context.store, &EntryStore::recordsChanged, this, &EntryController::withdrawLabelOffer);
    connect(m_context.actions.recentlyDeleted, &QAction::triggered, this,
            &EntryController::openRecentlyDeleted);
}

void EntryController::connectBulkEdit()
{
    connect(&m_bulkEdit, &BulkEditJob::recordsChanged, this,
            [this] { m_context.database.internals().reloadRecords(); });
    connect(&m_bulkEdit, &BulkEditJob::finished, this,
            [this](const Result<void> &result, const UndoHistory &history) {
                m_context.session.updateViewState();
                m_context.store.restoreUndoHistory(history);
                m_context.database.internals().reloadRecords();
                if (!m_bulkEdit.isBusy())
                    m_bulkEditProgress.reset();
                m_bulkEditHandlers.takeFirst()(result);
                if (!result && result.error().kind == ErrorKind::Canceled)
                    showStopped();
            });
    connect(&m_bulkEdit, &BulkEditJob::progressChanged, this, [this](double fraction) {
        if (m_bulkEditProgress)
            m_bulkEditProgress->setFraction(fraction);
    });
    connect(&m_context.store, &EntryStore::undoStateChanged, this, [this] {
        m_nextSteps = {makeLargeList(m_context.store.changesToRevert(UndoHistory::Direction::Undo)),
                       makeLargeList(m_context.store.changesToRevert(UndoHistory::Direction::Redo))};
    });
}

void EntryController::showStopped()
{
    const QString text = tr("The task was stopped. Any changes that it has already made are kept.");
    if (m_deletedDialog)
        m_deletedDialog->showStatus(text);
    // Offer Undo only if the edit has added a step. A stopped undo leaves a step to redo instead.
    const UndoState state = m_context.store.undoState();
    if (state != m_undoStateBeforeBulkEdit && state.undoRecordCount > 1 && !state.redo)
        m_context.message.showUndoable(
            tr("The task was stopped, but it had already changed or deleted %Ln record(s).", nullptr,
               static_cast<int>(state.undoRecordCount)));
    else
        m_context.message.showSuccess(text);
}

void EntryController::addFromForm(const CheckedEntry &entry)
{
    EntryPage &page = m_context.pages.entryPage();
    const auto id = m_context.store.addEntry(entry);
    if (!reportIfFailed(id, page.form()))
        return;
    m_context.message.clear();
    m_context.window.undoKeys().routeToWindow();
    page.showPeriodOf({entry.fields()});
    if (!page.finishAdding(*id))
        m_context.message.showSuccess(tr("The entry was saved, but the current filter hides it."));
}

void EntryController::addFromToday(const CheckedEntry &entry)
{
    TodayPage &page = *m_context.pages.todayPage();
    if (!reportIfFailed(m_context.store.addEntry(entry), page))
        return;
    page.entryAdded();
    m_context.message.showUndoable(
        tr("Added an entry to %1.").arg(m_context.state.trackers().forId(entry.fields().trackerId).title()));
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
    } else if (reportIfFailed(m_context.store.editEntry(original, *checked), rowEditor)) {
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
                if (!reportIfFailed(m_context.store.editWithTracker(editor->inputs().trackerToSave(), submit),
                                    *editor))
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

void EntryController::openConflictDialog(const RecordConflict &conflict)
{
    if (m_conflictDialog)
        return;
    auto *dialog = new ConflictDialog(conflict, m_context.state.trackers(), &m_context.window);
    m_conflictDialog.reset(dialog);
    connect(dialog, &ConflictDialog::resolveRequested, this, &EntryController::resolveConflict);
    connect(dialog, &ConflictDialog::resolveAllRequested, this, &EntryController::resolveAllConflicts);
    dialog->open();
    dialog->setConflictCount(m_context.state.status().entryCounts.conflicts);
}

void EntryController::resolveConflict(const ConflictResolution &resolution)
{
    m_isResolving = true;
    const Result<void> result = m_context.store.resolveConflict(resolution);
    m_isResolving = false;
    if (!reportIfFailed(result, *m_conflictDialog.get())) {
        updateDetails(); // Another process may have changed the entry.
        return;
    }
    m_context.message.clear();
    m_conflictDialog->accept();
}

void EntryController::resolveAllConflicts(KeptVersion kept)
{
    m_context.message.clear();
    applyEdit(m_context.session.recentViewState().entryCounts.conflicts,
              [kept](EntryStore &target) -> Result<void> {
                  TRY(target.resolveAllConflicts(kept));
                  return {};
              });
}

void EntryController::deleteEntries(const QList<RecordId> &ids)
{
    applyUndoable(
        ids.size(), [ids](EntryStore &target) { return target.remove(ids); },
        tr("%Ln entry(s) moved to Recently Deleted.", nullptr, static_cast<int>(ids.size())));
}

void EntryController::confirmEntries(const QList<RecordId> &ids)
{
    applyUndoable(
        ids.size(), [ids](EntryStore &target) { return target.confirmEntries(ids); },
        tr("%Ln entry(s) kept as correct.", nullptr, static_cast<int>(ids.size())));
}

void EntryController::changeLabel(const QList<RecordId> &ids, const QString &label)
{
    applyEdit(
        ids.size(), [ids, label](EntryStore &target) { return target.setLabel(ids, label); },
        [this, ids](const Result<void> &result) {
            constexpr qsizetype maxComparedEntries = 100;
            if (!reportIfFailed(result) || ids.isEmpty() || ids.size() > maxComparedEntries)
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
        applyUndoable(
            ids.size(), [ids, label](EntryStore &target) { return target.setMissingLabel(ids, label); },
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

void EntryController::setPaymentKind(PaymentKind kind)
{
    const QList<RecordId> ids = m_browser.table().selectedIds();
    const Tracker tracker = m_context.pages.currentTracker();
    const auto count = static_cast<int>(ids.size());
    applyUndoable(
        ids.size(),
        [ids, tracker, kind](EntryStore &target) { return target.setPaymentKind(ids, tracker, kind); },
        markedPaymentsText(kind, count));
}

void EntryController::applyUndoable(qsizetype entryCount, const BulkEditJob::Edit &edit, const QString &text)
{
    QList<RecordChange> lastStep;
    if (entryCount <= BulkEditJob::maxSynchronousEntries)
        lastStep = m_context.store.changesToRevert(UndoHistory::Direction::Undo);
    const auto earlier = makeLargeList(std::move(lastStep));
    applyEdit(entryCount, edit, [this, text, earlier](const Result<void> &result) {
        // An edit that changes nothing adds no undo step.
        if (reportIfFailed(result) &&
            m_context.store.changesToRevert(UndoHistory::Direction::Undo) != *earlier)
            m_context.message.showUndoable(text);
    });
}

void EntryController::moveEntries(const QList<RecordId> &ids, const QList<TrackerMapping> &mappings)
{
    applyUndoable(
        ids.size(), [ids, mappings](EntryStore &entries) { return entries.moveEntries(ids, mappings); },
        tr("%Ln entry(s) moved to “%1”.", nullptr, static_cast<int>(ids.size()))
            .arg(mappings.first().target.title()));
}

void EntryController::revert(UndoHistory::Direction direction)
{
    const bool isUndo = direction == UndoHistory::Direction::Undo;
    const UndoState state = m_context.store.undoState();
    // The edit composes the text and finds the entry, because both read every change.
    const auto text = std::make_shared<QString>();
    const auto entry = std::make_shared<std::optional<EntryFields>>();
    const auto edit = [direction, isUndo, text, entry,
                       locale = m_context.window.locale()](EntryStore &target) -> Result<void> {
        const QList<RecordChange> changes = target.changesToRevert(direction);
        TRY(isUndo ? target.undo() : target.redo());
        TRY_ASSIGN(const TrackerList trackers,
                   target.trackers()); // The window may not have a new tracker yet.
        *text = revertedText(changes, direction, trackers, locale);
        *entry = newestRevertedEntry(changes);
        return {};
    };
    const auto recordCount = isUndo ? state.undoRecordCount : state.redoRecordCount;
    applyEdit(recordCount, edit, [this, direction, text, entry](const Result<void> &result) {
        if (!reportIfFailed(result))
            return;
        if (entry->has_value())
            m_context.pages.entryPage().showPeriodOf({entry->value()});
        showReverted(*text, direction);
    });
}

/// Confirms an undo or a redo with \p text. Offers Redo after an undo.
void EntryController::showReverted(const QString &text, UndoHistory::Direction direction)
{
    m_context.session.updateViewState();
    m_undoState = m_context.store.undoState();
    m_revertedText = text;
    m_context.window.undoKeys().routeToWindow();
    if (direction == UndoHistory::Direction::Undo && m_undoState.redo)
        m_context.message.showWithButton(m_revertedText, tr("Redo"),
                                         [redo = m_context.actions.redo] { redo->trigger(); });
    else
        m_context.message.showSuccess(m_revertedText);
}

void EntryController::openRecentlyDeleted()
{
    m_deletedDialog.reset(new RecentlyDeletedDialog(&m_context.window));
    connect(m_deletedDialog.get(), &RecentlyDeletedDialog::restoreRequested, this,
            &EntryController::restoreEntries);
    connect(m_deletedDialog.get(), &QDialog::finished, &m_deletedEntryJobs, &JobQueue::abandonAll);
    m_deletedDialog->open();
    loadDeletedEntries();
}

void EntryController::loadDeletedEntries()
{
    using Contents = std::pair<QList<RecentlyDeletedDialog::Group>, TrackerList>;
    m_deletedEntryJobs.abandonAll();
    m_deletedEntryJobs.run(
        [database = m_context.store.handle()](const Progress &progress) -> Result<Contents> {
            TRY_ASSIGN(const auto reader, EntryStore::open(database));
            TRY_ASSIGN(const auto entries, reader->deletedRecords(entryCollection().name, progress));
            TRY_ASSIGN(const auto trackers, reader->trackers());
            return Contents(RecentlyDeletedDialog::groupByTracker(entries), trackers);
        },
        [this](const Result<Contents> &contents, bool) {
            if (m_deletedDialog && contents)
                m_deletedDialog->setEntries(contents->first, contents->second);
            else if (m_deletedDialog)
                m_deletedDialog->showError(readErrorText(contents.error()));
        });
}

void EntryController::restoreEntries(const QList<RecordId> &ids)
{
    applyEdit(
        ids.size(), [ids](EntryStore &target) { return target.restoreEntries(ids); },
        [this, ids](const Result<void> &result) {
            if (result)
                showPeriodOf(ids.mid(0, BulkEditJob::maxSynchronousEntries));
            if (!m_deletedDialog) {
                reportIfFailed(result);
                return;
            }
            if (result)
                m_deletedDialog->showStatus(
                    tr("%Ln entry(s) restored.", nullptr, static_cast<int>(ids.size())));
            else if (result.error().kind != ErrorKind::Canceled)
                m_deletedDialog->showError(errorText(result.error()));
            loadDeletedEntries();
        });
}

void EntryController::showPeriodOf(const QList<RecordId> &ids)
{
    const auto entries = readEntries(m_context.store, ids);
    if (!entries) // The table reports read errors.
        return;
    QList<EntryFields> fields;
    for (const Entry &entry : *entries)
        fields += entry.fields;
    m_context.pages.entryPage().showPeriodOf(fields);
}

void EntryController::confirmDiscard(const RecordId &id)
{
    if (const auto record = m_context.store.record(id))
        m_entryActions.confirmDiscard(*record);
    else
        m_context.message.showError(record.error());
}

void EntryController::retryRejectedChanges(const QString &errorCode)
{
    applyEdit(m_context.session.recentViewState().entryCounts.needAttention,
              [errorCode](EntryStore &target) -> Result<void> {
                  TRY(target.retryRejectedChanges(errorCode));
                  return {};
              });
}

void EntryController::discardRejectedChanges(const QString &errorCode)
{
    applyEdit(m_context.session.recentViewState().entryCounts.needAttention,
              [errorCode](EntryStore &target) -> Result<void> {
                  TRY(target.discardRejectedChanges(errorCode));
                  return {};
              });
}

void EntryController::applyEdit(qsizetype entryCount, const BulkEditJob::Edit &edit, ResultHandler onFinished)
{
    if (!onFinished)
        onFinished = [this](const Result<void> &result) { reportIfFailed(result); };
    if (entryCount <= BulkEditJob::maxSynchronousEntries) {
        onFinished(edit(m_context.store));
        return;
    }
    if (!m_bulkEdit.isBusy())
        m_undoStateBeforeBulkEdit = m_context.store.undoState();
    m_bulkEditProgress.reset(
        new ProgressDialog(m_context.window.windowTitle(), tr("Changing entries…"), &m_context.window));
    connect(m_bulkEditProgress.get(), &QProgressDialog::canceled, &m_bulkEdit, &BulkEditJob::cancel);
    m_bulkEditHandlers += onFinished;
    m_bulkEdit.start(m_context.store, edit);
    m_context.session.updateViewState();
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

void EntryController::handleEntriesChanged(const QList<RecordId> &ids)
{
    if (m_detailsId && ids.contains(*m_detailsId))
        updateDetails();
}

void EntryController::handleStatus(const ViewState &status)
{
    if (status.undo != m_undoState && m_context.message.text() == m_revertedText)
        m_context.message.clear(); // Its Redo button would refer to another step.
    if (m_conflictDialog)
        m_conflictDialog->setConflictCount(status.entryCounts.conflicts);
}

void EntryController::updateDetails()
{
    if (!m_detailsId) {
        showDetails(std::nullopt);
        return;
    }
    if (const auto details = m_context.store.details(*m_detailsId))
        showDetails(*details);
    else if (details.error().kind == ErrorKind::NotFound)
        showDetails(std::nullopt);
}

void EntryController::showDetails(const std::optional<RecordDetails> &details)
{
    m_browser.setDetails(details);
    // If the user's own resolution ended the conflict, the dialog must not report it as an outside change.
    if (m_conflictDialog && !m_isResolving)
        m_conflictDialog->setConflict(m_browser.conflict());
}

} // namespace daybook
