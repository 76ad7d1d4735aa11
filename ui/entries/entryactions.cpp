#include "ui/entries/entryactions.h"

#include "models/export/formats/spreadsheetformatter.h"
#include "ui/actions/mainwindowactions.h"
#include "ui/details/syncdetailspanel.h"
#include "ui/editor/entrylookup.h"
#include "ui/editor/entryvalidation.h"
#include "ui/editor/suggestionedit.h"
#include "ui/editor/trackerdialog.h"
#include "ui/entries/entrybrowser.h"
#include "ui/entries/entrytableview.h"
#include "ui/presentation/entrytext.h"
#include "ui/trackers/mappingeditor.h"
#include "ui/trackers/unitcorrectiondialog.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/prompts.h"

#include <QAction>
#include <QClipboard>
#include <QGuiApplication>
#include <QLabel>
#include <QLocale>
#include <QSet>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Limits deleting and copying, which read every selected entry on the GUI thread.
constexpr int maxEntriesPerAction = 10'000;

QString confirmationSummary(const Collection &collection, const Fields &fields, const TrackerList &trackers)
{
    const QString headline = headlineText(collection, fields, trackers, QLocale());
    const QString time = recordedAtText(collection, fields, QLocale());
    return time.isEmpty() ? headline : headline + u", "_s + time;
}

} // namespace

EntryActions::EntryActions(const MainWindowActions &actions, EntryBrowser &browser, const EntryLookup *lookup,
                           QObject *parent)
    : QObject(parent),
      m_browser(browser),
      m_lookup(lookup)
{
    const auto connectAction = [this](const QAction *action, const auto &handler) {
        connect(action, &QAction::triggered, this, handler);
    };
    connectAction(actions.edit, [this] { edit(); });
    connectAction(actions.remove, [this] { remove(); });
    connectAction(actions.moveToTracker, [this] { moveToTracker(); });
    connectAction(actions.changeLabel, [this] { changeLabel(); });
    connectAction(actions.correctUnit, [this] { correctUnit(); });
    connectAction(actions.undoDeletion, [this] { emitForShownRecord(&EntryActions::undoDeletionRequested); });
    connectAction(actions.copyEntries, [this] { copyEntries(); });
    connectAction(actions.resolveConflict, [this] { resolveConflict(); });
    connectAction(actions.retry, [this] { emitForShownRecord(&EntryActions::retryRequested); });
    connectAction(actions.sendAsNew, [this] { emitForShownRecord(&EntryActions::sendAsNewRequested); });
    connectAction(actions.discard, [this] { discard(); });
    connectAction(actions.copyDetails,
                  [this] { QGuiApplication::clipboard()->setText(m_browser.detailsPanel().detailsText()); });
    connect(&browser.table(), &EntryTableView::openRequested, this, &EntryActions::edit);
    connect(&browser, &EntryBrowser::correctRequested, this, &EntryActions::edit);
    const SyncDetailsPanel *panel = &browser.detailsPanel();
    connect(panel, &SyncDetailsPanel::editRequested, this, &EntryActions::edit);
    connect(panel, &SyncDetailsPanel::resolveRequested, this, &EntryActions::resolveConflict);
    connect(panel, &SyncDetailsPanel::discardRequested, this, &EntryActions::discard);
    connect(panel, &SyncDetailsPanel::undoDeletionRequested, this, &EntryActions::undoDeletionRequested);
    connect(panel, &SyncDetailsPanel::retryRequested, this, &EntryActions::retryRequested);
    connect(panel, &SyncDetailsPanel::sendAsNewRequested, this, &EntryActions::sendAsNewRequested);
    connect(&browser, &EntryBrowser::badgeActivated, this, [this, showDetails = actions.syncDetails] {
        if (m_browser.conflict())
            resolveConflict();
        else
            showDetails->setChecked(true);
    });
}

void EntryActions::emitForShownRecord(void (EntryActions::*signal)(const RecordId &))
{
    if (const auto details = m_browser.detailsPanel().details())
        Q_EMIT(this->*signal)(details->record.id);
}

TrackerList EntryActions::trackers() const
{
    const EntryTableModel *model = m_browser.table().entryModel();
    return model ? model->columns().trackers() : TrackerList();
}

/// Opens a dialog that passes the entered text to \p submit. If \p submit returns an error message, the
/// dialog shows it and stays open.
SuggestionEdit *EntryActions::askForText(const TextPrompt &prompt,
                                         const std::function<QString(const QString &)> &submit)
{
    auto *dialog = new TrackerDialog(prompt.title, prompt.acceptText, m_browser.window());
    dialog->setObjectName(u"bulkEditDialog"_s);
    m_dialog.reset(dialog);
    auto *edit = new SuggestionEdit;
    edit->setObjectName(u"textEdit"_s);
    edit->setSuggestions(prompt.suggestions);
    edit->setText(prompt.initialText);
    edit->selectAll();
    edit->setMinimumWidth(edit->fontMetrics().averageCharWidth() * 50);
    QLabel *label = createBuddyLabel(prompt.label, edit);
    QLabel *hint = createHintLabel(prompt.hint);
    for (QWidget *widget : QWidgetList{label, edit, hint})
        dialog->addWidget(widget);
    if (prompt.details)
        dialog->addWidget(prompt.details);
    connect(dialog, &TrackerDialog::submitted, this, [dialog, edit, submit] {
        const QString problem = submit(TrackerDialog::cleanText(*edit));
        if (problem.isEmpty())
            dialog->accept();
        else
            dialog->showMessage(problem, edit);
    });
    edit->setFocus();
    dialog->open();
    return edit;
}

void EntryActions::moveToTracker()
{
    const QList<RecordId> ids = m_browser.table().selectedIds();
    if (ids.isEmpty())
        return;
    // The trackers of a very large selection are unknown without reading it, so assume all that it can have.
    QList<Tracker> sources;
    if (const auto shown = m_browser.table().entryModel()->columns().tracker()) {
        sources = {*shown};
    } else if (ids.size() > maxEntriesPerAction) {
        sources = trackers().listed();
    } else {
        QSet<RecordId> trackerIds;
        for (const Entry &entry : m_browser.selectedEntries())
            trackerIds += entry.fields.trackerId;
        for (const RecordId &trackerId : std::as_const(trackerIds))
            sources += trackers().forId(trackerId);
    }
    std::ranges::sort(sources, {}, &Tracker::title);
    auto *editor = new MappingEditor;
    const auto submit = [this, ids, editor](const QString &name) {
        QString problem = name.isEmpty() ? tr("Choose a tracker.") : trackerNameProblem(name);
        if (!problem.isEmpty())
            return problem;
        const auto mappings = editor->mappings();
        if (!mappings)
            return mappings.error().detail;
        if (!mappings->isEmpty())
            Q_EMIT moveRequested(ids, *mappings);
        return QString();
    };
    SuggestionEdit *edit = askForText(
        {tr("Move to Tracker"),
         tr("&Move"),
         tr("Move %Ln entry(s) &to:", nullptr, static_cast<int>(ids.size())),
         tr("Choose a tracker, or type a name to create one with the same fields. Units are converted."),
         activeTrackerNames(trackers()),
         {},
         editor},
        submit);
    edit->setInlineCompletionEnabled(false);
    connect(edit, &QLineEdit::textChanged, editor, [edit, editor, sources, all = trackers()] {
        const QString name = TrackerDialog::cleanText(*edit);
        std::optional<Tracker> target = all.findByTitle(name);
        QList<TrackerMapping> mappings;
        const auto widest = std::ranges::max_element(sources, {}, [](const Tracker &source) {
            return std::pair(source.fields.size(), source.stored.record.has_value());
        });
        if (!target && widest != sources.end()) {
            mappings += TrackerMapping::toNewTracker(*widest, name);
            target = mappings.first().target;
        }
        for (const Tracker &source : sources) {
            if (source.id != target->id && (mappings.isEmpty() || source.id != mappings.first().source.id))
                mappings += TrackerMapping::propose(source, *target);
        }
        editor->setMappings(name.isEmpty() ? QList<TrackerMapping>() : mappings);
    });
}

/// Lets the user declare that the numbers of the selected entries were meant in another unit.
void EntryActions::correctUnit()
{
    const int count = m_browser.table().selectedCount();
    const QList<Entry> entries = count > maxEntriesPerAction ? QList<Entry>() : m_browser.selectedEntries();
    const Tracker tracker = trackers().forId(entries.value(0).fields.trackerId);
    const auto isInTracker = [&tracker](const Entry &entry) { return entry.fields.trackerId == tracker.id; };
    if (!std::ranges::all_of(entries, isInTracker) || !UnitCorrectionDialog::canCorrect(tracker, entries)) {
        Q_EMIT failed(tr("Select up to %L1 entries of one tracker whose unit can be converted. To correct "
                         "another unit, edit the tracker.")
                          .arg(maxEntriesPerAction));
        return;
    }
    auto *dialog = new UnitCorrectionDialog(tracker, entries, m_browser.window());
    m_dialog.reset(dialog);
    connect(dialog, &UnitCorrectionDialog::correctionRequested, this,
            [this, dialog, tracker,
             ids = m_browser.table().selectedIds()](const QList<UnitCorrection> &corrections) {
                dialog->accept();
                Q_EMIT unitCorrectionRequested(ids, tracker, corrections);
            });
    dialog->open();
}

void EntryActions::changeLabel()
{
    const EntryTableView &table = m_browser.table();
    const QList<RecordId> ids = table.selectedIds();
    if (ids.isEmpty())
        return;
    const EntryFields first = table.entryModel()->entry(table.firstSelectedRow()).value_or(Entry()).fields;
    const QStringList suggestions = m_lookup ? m_lookup->labels(first.trackerId) : QStringList();
    askForText({tr("Change Label"), tr("C&hange"),
                tr("&Label for %Ln entry(s):", nullptr, static_cast<int>(ids.size())),
                tr("Leave the field empty to remove the label."), suggestions, first.label},
               [this, ids](const QString &label) {
                   if (const auto result = validateTexts({}, {{u"label"_s, label}}, QLocale()); !result)
                       return result.error().text;
                   Q_EMIT labelChangeRequested(ids, label);
                   return QString();
               });
}

/// Requests the conflict dialog for an entry in conflict, because the editor shows only the local version.
void EntryActions::edit()
{
    if (m_browser.conflict())
        resolveConflict();
    else if (const auto entry = m_browser.selectedEntry(); entry && !entry->deleted)
        Q_EMIT editorRequested(*entry);
}

void EntryActions::resolveConflict()
{
    if (const auto conflict = m_browser.conflict())
        Q_EMIT conflictDialogRequested(*conflict);
}

QList<Entry> EntryActions::selectedEntries()
{
    const QList<Entry> entries = m_browser.selectedEntries();
    if (entries.isEmpty())
        Q_EMIT failed(tr("The list has changed. Select the entries again."));
    return entries;
}

void EntryActions::remove()
{
    // A conflicting entry that is already deleted locally can only be resolved.
    if (const auto conflict = m_browser.conflict(); conflict && !conflict->local) {
        resolveConflict();
        return;
    }
    const QLocale locale;
    if (const int count = m_browser.table().selectedCount(); count > maxEntriesPerAction) {
        Q_EMIT failed(tr("Cannot delete %Ln entry(s) at once. Select at most %1.", nullptr, count)
                          .arg(locale.toString(maxEntriesPerAction)));
        return;
    }
    QList<RecordId> ids;
    for (const Entry &entry : selectedEntries()) {
        if (!entry.deleted)
            ids.append(entry.id);
    }
    const auto requestDeletion = [this, ids] {
        const int row = m_browser.table().firstSelectedRow();
        Q_EMIT deleteRequested(ids);
        m_browser.table().selectNearestRow(row);
    };
    if (ids.size() == 1)
        requestDeletion();
    else if (!ids.isEmpty())
        openConfirmation(m_browser.window(),
                         tr("Delete %Ln entry(s)?", nullptr, static_cast<int>(ids.size())), {}, tr("&Delete"),
                         requestDeletion);
}

void EntryActions::discard()
{
    const std::optional<RecordDetails> details = m_browser.detailsPanel().details();
    if (!details)
        return;
    // Keeping an entry whose deletion the server has lost needs no confirmation, because no input is lost.
    if (const auto available = m_browser.availableActions(); available && available->isLostDeletion)
        Q_EMIT discardRequested(details->record.id);
    else
        confirmDiscard(details->record);
}

void EntryActions::confirmDiscard(const Record &record)
{
    const bool existsOnServer = record.server && !record.server->deleted;
    QString outcome = tr("The entry will be deleted, including any copy that has reached the server.");
    const bool isEntry = holdsEntries(record.collection);
    if (!isEntry && existsOnServer)
        outcome = tr("The version on the server will be restored. No entries will be deleted.");
    else if (!isEntry)
        outcome = tr("The default will be restored. No entries will be deleted.");
    else if (existsOnServer && record.deleted)
        outcome = tr("The deletion will be discarded, and the entry will be kept.");
    else if (existsOnServer)
        outcome = tr("The entry will be reverted to the version on the server.");
    openConfirmation(m_browser.window(), tr("Discard this change?"),
                     confirmationSummary(record.collection, record.fields, trackers()) + QLatin1Char('\n') +
                         outcome,
                     tr("&Discard"), [this, id = record.id] { Q_EMIT discardRequested(id); });
}

void EntryActions::copyEntries()
{
    const QLocale locale;
    if (const int count = m_browser.table().selectedCount(); count > maxEntriesPerAction)
        Q_EMIT failed(
            tr("Cannot copy %Ln entry(s) at once. Select at most %1, or use File > Export.", nullptr, count)
                .arg(locale.toString(maxEntriesPerAction)));
    else if (const QList<Entry> entries = selectedEntries(); !entries.isEmpty())
        QGuiApplication::clipboard()->setText(
            SpreadsheetFormatter::clipboardText(entries, trackers(), locale));
}

} // namespace daybook
