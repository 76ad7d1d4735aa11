#include "app/controllers/entries/undocontroller.h"

#include "models/tracker/trackerrecord.h"
#include "models/tracker/trackersettings.h"
#include "ui/pages/entrypage.h"
#include "ui/presentation/entrytext.h"
#include "ui/widgets/undokeyrouter.h"

#include <QAction>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Describes the effect of reverting \p count changes to entries, judging by the \p first change.
QString revertedEntriesText(const RecordChange &first, int count)
{
    if (!first.before)
        return UndoController::tr("%Ln entry(s) moved to Recently Deleted.", nullptr, count);
    if (!first.after)
        return UndoController::tr("%Ln entry(s) restored.", nullptr, count);
    return UndoController::tr("%Ln entry(s) changed back.", nullptr, count);
}

/// Describes the effect of reverting \p change, with placeholders for the entry's headline and time.
QString revertedEntryPattern(const RecordChange &change)
{
    if (!change.before)
        return UndoController::tr("“%1” (%2) was moved to Recently Deleted.");
    if (!change.after)
        return UndoController::tr("“%1” (%2) was restored.");
    return UndoController::tr("The entry was changed back to “%1” (%2).");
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
            return UndoController::tr("The tracker “%1” is no longer merged into “%2”.")
                .arg(restored.title(), trackers.forId(replaced.mergedInto).title());
        if (restored.isMerged() && !replaced.isMerged())
            return UndoController::tr("The tracker “%1” was merged into “%2”.")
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
    if (std::ranges::all_of(changes, skipsHabitDay)) {
        const bool isSkipped = changes.first().before.value_or(Fields()).contains(u"value"_s);
        if (changes.size() > 1)
            return isSkipped ? UndoController::tr("The days are paused again.")
                             : UndoController::tr("The days are no longer paused.");
        return isSkipped ? UndoController::tr("The day is skipped again.")
                         : UndoController::tr("The day is no longer skipped.");
    }
    if (!std::ranges::all_of(changes, skipsDueItems))
        return {};
    return direction == UndoHistory::Direction::Undo
               ? UndoController::tr("The skipped entries are due again.")
               : UndoController::tr("The due entries were skipped again.");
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
            return UndoController::tr("The recurring entry was changed back.");
        if (change.collection == trackerSettingCollection().name)
            return UndoController::tr("The settings of the tracker were changed back.");
        if (change.collection != trackerCollection().name)
            return UndoController::tr("The settings were changed back.");
        const Tracker tracker = decodeTracker(
            {trackerCollection(), change.id, change.before.value_or(change.after.value_or(Fields()))});
        const bool isRemoved =
            (!change.before || tracker.isRemoved()) && !trackers.forId(tracker.id).stored.latestEntryAt;
        if (isRemoved)
            return UndoController::tr("The tracker “%1” was removed.").arg(tracker.title());
        return UndoController::tr("The previous state of the tracker “%1” was restored.")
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

UndoController::UndoController(const ControllerContext &context) : m_context(context)
{
    connect(context.actions.undo, &QAction::triggered, this,
            [this] { revert(UndoHistory::Direction::Undo); });
    connect(context.actions.redo, &QAction::triggered, this,
            [this] { revert(UndoHistory::Direction::Redo); });
    connect(&context.store, &EntryStore::recordsChanged, &context.message, &ResultMessage::withdrawUndoOffer);
    connect(&context.state, &AccountState::statusChanged, this, [this](const ViewState &status) {
        if (status.undo != m_undoState && m_context.message.text() == m_revertedText)
            m_context.message.clear(); // Its Redo button would refer to another step.
    });
}

void UndoController::revert(UndoHistory::Direction direction)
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
    m_context.edits.applyEdit(recordCount, edit, [this, direction, text, entry](const Result<void> &result) {
        if (!m_context.edits.reportIfFailed(result))
            return;
        if (entry->has_value())
            m_context.pages.entryPage().showPeriodOf({entry->value()});
        showReverted(*text, direction);
    });
}

/// Confirms an undo or a redo with \p text. Offers Redo after an undo.
void UndoController::showReverted(const QString &text, UndoHistory::Direction direction)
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

} // namespace daybook
