#include "ui/entries/entryactions.h"

#include "sync/widgets/support/widgetutils.h"
#include "ui/actions/mainwindowactions.h"
#include "ui/details/syncdetailspanel.h"
#include "ui/editor/entrylookup.h"
#include "ui/editor/entryvalidation.h"
#include "ui/editor/suggestionedit.h"
#include "ui/entries/entrybrowser.h"
#include "ui/entries/entrytableview.h"
#include "ui/presentation/entrytext.h"
#include "ui/trackers/trackerdialog.h"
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

/// Explains why \p text cannot be stored in the entry field \p name. Returns an empty string if it can.
QString textProblem(const QString &name, const QString &text)
{
    const auto result = validateTexts({}, {{name, text}}, QLocale());
    const auto *error = std::get_if<FieldError>(&result);
    return error ? error->text : QString();
}

/// Returns the names of the visible fields of \p sources that have no field at their position in \p target.
QStringList unmatchedFieldNames(const QList<Tracker> &sources, const Tracker &target)
{
    QStringList names;
    for (const Tracker &source : sources) {
        for (const TrackerField &field : source.visibleFields().mid(target.visibleFields().size()))
            names += field.name;
    }
    names.removeDuplicates();
    return names;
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
    connectAction(actions.undoDeletion, [this] { emitForShownRecord(&EntryActions::undoDeletionRequested); });
    connectAction(actions.copyEntries, [this] { copyEntries(); });
    connectAction(actions.resolveConflict, [this] { resolveConflict(); });
    connectAction(actions.retry, [this] { emitForShownRecord(&EntryActions::retryRequested); });
    connectAction(actions.sendAsNew, [this] { emitForShownRecord(&EntryActions::sendAsNewRequested); });
    connectAction(actions.discard, [this] { discard(); });
    connectAction(actions.copyDetails, [this] { copyDetails(); });
    connect(&browser.table(), &EntryTableView::openRequested, this, &EntryActions::edit);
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
void EntryActions::askForText(const TextPrompt &prompt, const std::function<QString(const QString &)> &submit)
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
    auto *label = new QLabel(prompt.label);
    QLabel *hint = createWrappingLabel();
    hint->setText(prompt.hint);
    hint->setForegroundRole(QPalette::PlaceholderText);
    for (QWidget *widget : QWidgetList{label, edit, hint})
        dialog->addWidget(widget);
    label->setBuddy(edit);
    connect(dialog, &TrackerDialog::submitted, this, [dialog, edit, submit] {
        const QString problem = submit(TrackerDialog::cleanText(*edit));
        if (problem.isEmpty()) {
            dialog->accept();
            return;
        }
        dialog->showMessage(problem);
        edit->setFocus();
    });
    edit->setFocus();
    dialog->open();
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
        QSet<QString> trackerKeys;
        for (const Entry &entry : m_browser.selectedEntries())
            trackerKeys += entry.fields.trackerKey;
        for (const QString &trackerKey : std::as_const(trackerKeys))
            sources += trackers().forKey(trackerKey);
    }
    const auto submit = [this, ids, sources, warnedName = QString()](const QString &name) mutable {
        QString problem = name.isEmpty() ? tr("Choose a tracker.") : textProblem(u"category"_s, name);
        if (!problem.isEmpty())
            return problem;
        const Tracker target = trackers().resolve(name);
        const bool exists = target.latestEntryAt || (target.record && !target.isHidden);
        const QStringList hidden = exists ? unmatchedFieldNames(sources, target) : QStringList();
        if (!hidden.isEmpty() && std::exchange(warnedName, name) != name)
            return tr("“%1” has no fields for these values: %2. They will be kept, but will not appear in "
                      "columns, charts or statistics. Choose another tracker, or click Move again.")
                .arg(target.title(), hidden.join(", "_L1));
        Q_EMIT moveRequested(ids, exists ? target : Tracker::forKey(name));
        return QString();
    };
    askForText({tr("Move to Tracker"), tr("&Move"),
                tr("Move %Ln entry(s) &to:", nullptr, static_cast<int>(ids.size())),
                tr("Choose a tracker, or type a name to create one with the same fields. The values keep "
                   "their order and are not converted."),
                activeTrackerNames(trackers())},
               submit);
}

void EntryActions::changeLabel()
{
    const EntryTableView &table = m_browser.table();
    const QList<RecordId> ids = table.selectedIds();
    if (ids.isEmpty())
        return;
    const EntryFields first = table.entryModel()->entry(table.firstSelectedRow()).value_or(Entry()).fields;
    askForText({tr("Change Label"), tr("C&hange"),
                tr("&Label for %Ln entry(s):", nullptr, static_cast<int>(ids.size())),
                tr("Leave the field empty to remove the label."),
                m_lookup ? m_lookup->labels(first.trackerKey) : QStringList(), first.label},
               [this, ids](const QString &label) {
                   QString problem = textProblem(u"label"_s, label);
                   if (problem.isEmpty())
                       Q_EMIT labelChangeRequested(ids, label);
                   return problem;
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
    QList<Entry> entries = selectedEntries();
    entries.removeIf([](const Entry &entry) { return entry.deleted; });
    if (entries.isEmpty())
        return;
    QList<RecordId> ids;
    for (const Entry &entry : entries)
        ids.append(entry.id);
    const bool isSingle = ids.size() == 1;
    openConfirmation(m_browser.window(), tr("Delete %Ln entry(s)?", nullptr, static_cast<int>(ids.size())),
                     isSingle ? confirmationSummary(entryCollection(), entries.first().fields, trackers())
                              : QString(),
                     tr("&Delete"), [this, ids] {
                         const int row = m_browser.table().firstSelectedRow();
                         Q_EMIT deleteRequested(ids);
                         m_browser.table().selectNearestRow(row);
                     });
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
    if (!holdsEntries(record.collection))
        outcome = existsOnServer
                      ? tr("The version on the server will be restored. No entries will be deleted.")
                      : tr("The default will be restored. No entries will be deleted.");
    else if (existsOnServer)
        outcome = record.deleted ? tr("The deletion will be discarded, and the entry will be kept.")
                                 : tr("The entry will be reverted to the version on the server.");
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
        QGuiApplication::clipboard()->setText(clipboardText(entries, trackers(), locale));
}

void EntryActions::copyDetails()
{
    QGuiApplication::clipboard()->setText(m_browser.detailsPanel().detailsText());
}

} // namespace daybook
