#include "app/controllers/entries/recentlydeletedcontroller.h"

#include "ui/entries/recentlydeleteddialog.h"
#include "ui/pages/entrypage.h"

#include <QAction>

namespace daybook {

RecentlyDeletedController::RecentlyDeletedController(const ControllerContext &context) : m_context(context)
{
    connect(context.actions.recentlyDeleted, &QAction::triggered, this,
            &RecentlyDeletedController::openDialog);
}

void RecentlyDeletedController::openDialog()
{
    m_dialog.reset(new RecentlyDeletedDialog(&m_context.window));
    connect(m_dialog.get(), &RecentlyDeletedDialog::restoreRequested, this,
            &RecentlyDeletedController::restoreEntries);
    connect(m_dialog.get(), &QDialog::finished, &m_jobs, &JobQueue::abandonAll);
    connect(&m_context.edits, &EditRunner::stopped, m_dialog.get(), &RecentlyDeletedDialog::showStatus);
    m_dialog->open();
    load();
}

void RecentlyDeletedController::load()
{
    using Contents = std::pair<QList<RecentlyDeletedDialog::Group>, TrackerList>;
    m_jobs.abandonAll();
    m_jobs.run(
        [database = m_context.store.handle()](const Progress &progress) -> Result<Contents> {
            TRY_ASSIGN(const auto reader, EntryStore::open(database));
            TRY_ASSIGN(const auto entries, reader->deletedRecords(entryCollection().name, progress));
            TRY_ASSIGN(const auto trackers, reader->trackers());
            return Contents(RecentlyDeletedDialog::groupByTracker(entries), trackers);
        },
        [this](const Result<Contents> &contents, bool) {
            if (m_dialog && contents)
                m_dialog->setEntries(contents->first, contents->second);
            else if (m_dialog)
                m_dialog->showError(readErrorText(contents.error()));
        });
}

void RecentlyDeletedController::restoreEntries(const QList<RecordId> &ids)
{
    m_context.edits.applyEdit(
        ids.size(), [ids](EntryStore &target) { return target.restoreEntries(ids); },
        [this, ids](const Result<void> &result) {
            if (result)
                showPeriodOf(ids.mid(0, EditRunner::maxSynchronousEntries));
            if (!m_dialog) {
                m_context.edits.reportIfFailed(result);
                return;
            }
            if (result)
                m_dialog->showStatus(tr("%Ln entry(s) restored.", nullptr, static_cast<int>(ids.size())));
            else if (result.error().kind != ErrorKind::Canceled)
                m_dialog->showError(errorText(result.error()));
            load();
        });
}

void RecentlyDeletedController::showPeriodOf(const QList<RecordId> &ids)
{
    const auto entries = readEntries(m_context.store, ids);
    if (!entries) // The table reports read errors.
        return;
    QList<EntryFields> fields;
    for (const Entry &entry : *entries)
        fields += entry.fields;
    m_context.pages.entryPage().showPeriodOf(fields);
}

} // namespace daybook
