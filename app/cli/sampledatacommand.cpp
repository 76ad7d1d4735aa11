#include "app/cli/commands.h"
#include "app/cli/formatting.h"
#include "app/profile/sampledata.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

ExitCode reportSampleData(Console &console, qint64 trackerCount, qint64 entryCount)
{
    QString text = u"The sample data was added before. Nothing was changed.\n"_s;
    if (trackerCount > 0)
        text = u"Added %1 sample trackers and %2.\n"_s.arg(trackerCount).arg(formatEntryCount(entryCount));
    return console.printResult({{u"trackers"_s, trackerCount}, {u"entries"_s, entryCount}}, text);
}

Result<ExitCode> runSampleData(const CommandContext &context)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const bool hasPulled, store->hasPulled());
    if (!store->account().isLocalOnly() && !hasPulled)
        return Error{ErrorKind::Rejected,
                     u"The account may have data on the server. Run 'daybook-cli sync' first."_s};

    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    const SampleData sample = createSampleData(context.clock.now());
    // The record remains after the user has renamed, merged or deleted the tracker.
    if (trackers.forId(sample.trackers.first().id).stored.record)
        return reportSampleData(context.console, 0, 0);
    if (!trackers.listed().isEmpty())
        return Error{ErrorKind::Rejected, u"Sample data can only be added to an empty account. Use --data "
                                          "with a new folder to try it."_s};
    TRY(saveSampleData(*store, sample));
    context.notifyDataChanged();
    return reportSampleData(context.console, sample.trackers.size(), sample.entries.size());
}

} // namespace

void addSampleDataCommand(Command parent)
{
    parent
        .addCommand("add-sample-data", "Add a year of sample data to an empty account",
                    {"--data ~/daybook-sample"}, "Running the command again has no effect.")
        .setHandler(runSampleData);
}

} // namespace daybook
