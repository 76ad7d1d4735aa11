#include "app/cli/commands.h"
#include "app/cli/entrytext.h"
#include "app/cli/recordformat.h"
#include "models/store/bulkeditor.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

Result<ExitCode> runJoin(const CommandContext &context, const QStringList &words)
{
    TRY_ASSIGN(const auto store, context.openStore());
    QList<RecordId> ids;
    for (const QString &word : words) {
        TRY_ASSIGN(const RecordId id, resolveEntryId(*store, word));
        if (!ids.contains(id))
            ids += id;
    }
    TRY_ASSIGN(const Entry joined, BulkEditor(*store).joinPayments(ids));
    context.notifyDataChanged();
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    TRY_ASSIGN(const Record record, store->record(joined.id));
    return context.console.printResult(toJson(record, trackers),
                                       u"The entries are now one payment: %1 (id %2).\n"_s.arg(
                                           describeEntry(joined.fields, trackers), shortId(joined.id)));
}

} // namespace

void addJoinCommand(Command parent)
{
    const Command command =
        parent.addCommand("join", "Join entries that record the same payment", {"3f2a9c1 8b01d77"},
                          "The amount of an imported row wins, or else that of the later entry. The typed\n"
                          "date, label and note stay. Several typed entries become the parts of one row.");
    command
        .addRemainingWords("ID", "The ids from 'list'",
                           command.setHandler(runJoin, CommandKind::ChangesEntries))
        .required();
}

} // namespace daybook
