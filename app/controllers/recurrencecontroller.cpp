#include "app/controllers/recurrencecontroller.h"

#include "models/calendar/datetimeformat.h"
#include "models/recurring/editing/recurrenceeditor.h"
#include "models/recurring/ruleentries.h"
#include "models/tracker/valuetext.h"
#include "ui/pages/entrypage.h"
#include "ui/presentation/errortext.h"
#include "ui/recurring/dueitemdialog.h"
#include "ui/recurring/recurrenceeditdialog.h"
#include "ui/recurring/recurrencelistdialog.h"

#include <QAction>

namespace daybook {

RecurrenceController::RecurrenceController(const ControllerContext &context) : m_context(context)
{
    connect(context.actions.recurringEntries, &QAction::triggered, this, &RecurrenceController::openList);
    connect(&context.pages, &PageArea::dueCommandChosen, this, &RecurrenceController::run);
}

QDate RecurrenceController::today() const
{
    return m_context.state.calendar().dayAt(m_context.store.handle().clock->now());
}

void RecurrenceController::run(DueItemList::Command command, const QList<DueItem> &items)
{
    const auto count = static_cast<int>(items.size());
    switch (command) {
    case DueItemList::Command::AddEntries: return add(items);
    case DueItemList::Command::EditAndAdd: return editAndAdd(items.first());
    case DueItemList::Command::UseSimilar:
        return m_context.edits.applyUndoable(
            count, [items](EntryStore &store) { return RecurrenceEditor(store).useSimilarEntries(items); },
            items.first().redundantRuleId.isNull()
                ? tr("The existing entry now counts as the recurring entry.")
                : tr("The duplicate was stopped. The other recurring entry continues."));
    case DueItemList::Command::SkipEntries:
        return m_context.edits.applyUndoable(
            count, [items](EntryStore &store) { return RecurrenceEditor(store).skipDueItems(items); },
            tr("%Ln entry(s) skipped.", nullptr, count));
    }
}

void RecurrenceController::add(const QList<DueItem> &items)
{
    QList<CheckedEntry> entries;
    QList<EntryFields> fields;
    for (const DueItem &item : items) {
        const Tracker tracker = m_context.state.trackers().forId(item.entry.trackerId);
        const auto entry = checkEntry(item.added(item.entry), tracker);
        if (!entry)
            return m_context.message.showWarning(
                tr("A due entry no longer fits “%1” (%2). Choose Edit, or skip it.")
                    .arg(tracker.title(), entry.error().detail));
        entries += *entry;
        fields += entry->fields();
    }
    m_context.edits.applyUndoable(
        entries.size(), [entries](EntryStore &store) { return store.addEntries(entries); },
        tr("%Ln entry(s) added.", nullptr, static_cast<int>(entries.size())));
    m_context.pages.entryPage().revealEntries(fields);
}

void RecurrenceController::editAndAdd(const DueItem &item)
{
    m_itemDialog.reset(
        new DueItemDialog({item.added(item.entry)}, m_context.state.trackers(), today(), &m_context.window));
    m_itemDialog->setLabelSuggestions(m_context.pages.labels(item.entry.trackerId));
    connect(m_itemDialog.get(), &DueItemDialog::addRequested, this, [this](const CheckedEntry &entry) {
        const auto added = m_context.store.addEntry(entry);
        if (!added && added.error().kind == ErrorKind::Stale)
            return m_itemDialog->showMessage(
                tr("This entry is no longer due. Cancel, and check the list of entries."));
        if (!added)
            return m_itemDialog->showError(added.error());
        m_itemDialog->accept();
        m_context.pages.entryPage().revealEntries({entry.fields()});
        m_context.message.showUndoable(tr("%Ln entry(s) added.", nullptr, 1));
    });
    m_itemDialog->open();
}

void RecurrenceController::openList()
{
    m_tracker = m_context.pages.currentTracker();
    m_list.reset(new RecurrenceListDialog(&m_context.window));
    connect(m_list.get(), &RecurrenceListDialog::editRequested, this, &RecurrenceController::openEditor);
    connect(m_list.get(), &RecurrenceListDialog::endRequested, this, [this](const Recurrence &original) {
        Recurrence ended = original;
        ended.until = today();
        if (const auto saved = save(ended); !saved)
            m_list->message().showError(errorText(saved.error()));
        else
            m_list->message().showSuccess(tr("The recurring entry was stopped. Its past entries are kept."));
    });
    const bool hasRules = showRules();
    m_list->open();
    if (!hasRules)
        openEditor({});
}

/// Lists the rules that have not ended. Returns false if there are none.
bool RecurrenceController::showRules()
{
    const auto trackers = m_context.store.trackers();
    if (!trackers) {
        m_list->message().showError(readErrorText(trackers.error()));
        return true;
    }
    m_tracker = trackers->forId(m_tracker.id);
    const QDate day = today();
    QList<Recurrence> rules = m_tracker.recurrences;
    rules.removeIf([day](const Recurrence &rule) { return !rule.isRunning(day); });
    m_list->setRules(m_tracker, rules, day);
    return !rules.isEmpty();
}

void RecurrenceController::openEditor(const std::optional<Recurrence> &original)
{
    m_list->message().clear();
    m_editor.reset(
        new RecurrenceEditDialog(m_tracker, m_context.state.trackers(), original, today(), m_list.get()));
    m_editor->setLabelSuggestions(m_context.pages.labels(m_tracker.id));
    connect(m_editor.get(), &RecurrenceEditDialog::saveRequested, this,
            [this, original](const Recurrence &rule) {
                if (const auto saved = save(rule); !saved)
                    return m_editor->showError(saved.error());
                if (original)
                    showFormerValues(*original, rule);
                m_editor->accept();
            });
    m_editor->open();
}

/// Names the entries that the change from \p original to \p edited leaves as they are.
void RecurrenceController::showFormerValues(const Recurrence &original, const Recurrence &edited)
{
    const auto entries = entriesWithFormerValues(m_context.store, original, edited);
    if (!entries || entries->isEmpty()) // The table reports read errors.
        return;
    constexpr qsizetype maxListedEntries = 6;
    const QLocale locale = m_list->locale();
    QStringList texts;
    for (const Entry &entry : entries->mid(0, maxListedEntries))
        //: A value and a day
        texts += tr("%1 (%2)").arg(formatValues(m_tracker, entry.fields, locale),
                                   locale.toString(entry.fields.recordedAt.date(), dateFormat(locale)));
    if (entries->size() > maxListedEntries)
        texts += QStringLiteral("…");
    m_list->message().showSuccess(
        tr("Entries that you have already added keep their values: %1. To change one, edit it in the list.")
            .arg(texts.join(QStringLiteral(", "))));
}

Result<void> RecurrenceController::save(Recurrence rule)
{
    if (rule.id.isNull())
        rule.id = m_context.store.newId();
    TRY(RecurrenceEditor(m_context.store).saveRecurrence(m_tracker, rule));
    showRules();
    return {};
}

} // namespace daybook
