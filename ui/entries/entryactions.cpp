#include "ui/entries/entryactions.h"

#include "models/items/datetimeformat.h"
#include "ui/details/syncdetailspanel.h"
#include "ui/entries/entrybrowser.h"
#include "ui/entries/entrytableview.h"
#include "ui/mainwindow/dialogcontroller.h"
#include "ui/mainwindow/mainwindowactions.h"
#include "ui/presentation/entrytext.h"

#include <QAction>
#include <QClipboard>
#include <QGuiApplication>
#include <QLocale>

namespace daybook {

namespace {

/// Limits deleting and copying, which read every selected entry on the GUI thread.
constexpr int maxEntriesPerAction = 10'000;

QString confirmationSummary(const Entry &entry)
{
    const QLocale locale;
    return headlineText(entry.fields, locale) + QStringLiteral(", ") +
           dateTimeText(entry.fields.recordedAt, locale);
}

} // namespace

EntryActions::EntryActions(const MainWindowActions &actions, EntryBrowser &browser, DialogController &dialogs,
                           QObject *parent)
    : QObject(parent),
      m_browser(browser),
      m_dialogs(dialogs)
{
    const auto connectAction = [this](const QAction *action, const auto &handler) {
        connect(action, &QAction::triggered, this, handler);
    };
    connectAction(actions.edit, [this] { edit(); });
    connectAction(actions.remove, [this] { remove(); });
    connectAction(actions.undoDeletion,
                  [this] { emitForSelectedEntry(&EntryActions::undoDeletionRequested); });
    connectAction(actions.copyEntries, [this] { copyEntries(); });
    connectAction(actions.resolveConflict, [this] { resolveConflict(); });
    connectAction(actions.retry, [this] { emitForSelectedEntry(&EntryActions::retryRequested); });
    connectAction(actions.sendAsNew, [this] { emitForSelectedEntry(&EntryActions::sendAsNewRequested); });
    connectAction(actions.discard, [this] { discard(); });
    connectAction(actions.copyDetails, [this] { copyDetails(); });
    connect(&browser.table(), &EntryTableView::openRequested, this, &EntryActions::edit);
    const SyncDetailsPanel *panel = &browser.detailsPanel();
    connect(panel, &SyncDetailsPanel::editRequested, this, &EntryActions::edit);
    connect(panel, &SyncDetailsPanel::resolveRequested, this, &EntryActions::resolveConflict);
    connect(panel, &SyncDetailsPanel::discardRequested, this, &EntryActions::discard);
}

void EntryActions::emitForSelectedEntry(void (EntryActions::*signal)(const RecordId &))
{
    if (const auto entry = m_browser.selectedEntry())
        Q_EMIT(this->*signal)(entry->id);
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
    m_dialogs.confirm(tr("Delete %Ln entry(s)?", nullptr, static_cast<int>(ids.size())),
                      isSingle ? confirmationSummary(entries.first()) : QString(), tr("&Delete"),
                      [this, ids] {
                          const int row = m_browser.table().firstSelectedRow();
                          Q_EMIT deleteRequested(ids);
                          m_browser.table().selectNearestRow(row);
                      });
}

void EntryActions::discard()
{
    const auto entry = m_browser.selectedEntry();
    if (!entry)
        return;
    // Keeping an entry whose deletion the server has lost needs no confirmation, because no input is lost.
    if (const auto available = m_browser.availableActions(); available && available->isLostDeletion) {
        Q_EMIT discardRequested(entry->id);
        return;
    }
    const bool existsOnServer = entry->server && !entry->server->deleted;
    QString outcome = tr("The entry will be deleted, including any copy that has reached the server.");
    if (existsOnServer)
        outcome = entry->deleted ? tr("The deletion will be discarded, and the entry will be kept.")
                                 : tr("The entry will be reverted to the version on the server.");
    m_dialogs.confirm(tr("Discard this change?"), confirmationSummary(*entry) + QLatin1Char('\n') + outcome,
                      tr("&Discard"), [this, id = entry->id] { Q_EMIT discardRequested(id); });
}

void EntryActions::copyEntries()
{
    const QLocale locale;
    if (const int count = m_browser.table().selectedCount(); count > maxEntriesPerAction)
        Q_EMIT failed(
            tr("Cannot copy %Ln entry(s) at once. Select at most %1, or use File > Export.", nullptr, count)
                .arg(locale.toString(maxEntriesPerAction)));
    else if (const QList<Entry> entries = selectedEntries(); !entries.isEmpty())
        QGuiApplication::clipboard()->setText(clipboardText(entries, locale));
}

void EntryActions::copyDetails()
{
    QGuiApplication::clipboard()->setText(m_browser.detailsPanel().detailsText());
}

} // namespace daybook
