#include "app/cli/commands.h"
#include "app/cli/entrytext.h"
#include "app/cli/formatting.h"
#include "app/cli/recordformat.h"
#include "app/cli/sharedoptions.h"
#include "app/cli/texttable.h"
#include "app/platform/terminal.h"
#include "models/entry/fieldtext.h"
#include "models/store/readingquery.h"
#include "models/subjects/meter/rowfigures.h"
#include "models/tracker/valuetext.h"
#include "sync/internal/text.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr int defaultListLimit = 50;
constexpr int listPageSize = 1000;

struct ListArguments
{
    std::optional<QString> tracker; ///< a name for resolveTracker()
    RangeArguments range;
    EntryFilter::Sync sync = EntryFilter::Sync::All;
    std::optional<QString> errorCode;
    QString search;
    std::optional<QString> label;
    EntryOrder order;
    bool reverse = false;
    std::optional<int> limit;
    bool all = false;
    bool isPlain = false;
    bool listsDeleted = false;

    /// Returns a limit that leaves room for one more id.
    int effectiveLimit() const
    {
        return std::min(all ? Query::noLimit : limit.value_or(defaultListLimit), Query::noLimit - 1);
    }
};

QStringList sortFieldNames()
{
    QStringList names{u"time"_s, u"value"_s, u"tracker"_s, u"note"_s};
    for (const Field &field : additionalEntryFields())
        names += field.name;
    return names << EntryOrder::syncStateField;
}

Result<EntryOrder> parseOrder(const QString &text)
{
    if (!sortFieldNames().contains(text))
        return expectedError(u"one of "_s + sortFieldNames().join(", "_L1), text);
    return text == "time"_L1 ? EntryOrder() : EntryOrder{text, Qt::AscendingOrder};
}

/// Returns the trackers and settings that `list` shows in addition to the entries that match \p filter.
Result<QList<Record>> matchingOtherRecords(const EntryStore &store, const EntryFilter &filter)
{
    const bool selectsSyncState = filter.sync != EntryFilter::Sync::All || filter.errorCode;
    if (!selectsSyncState || !filter.search.isEmpty() || filter.label || filter.from.isValid() ||
        filter.to.isValid())
        return QList<Record>();
    TRY_ASSIGN(auto records, otherRecords(store));
    const EntryFilter syncFilter{.sync = filter.sync, .errorCode = filter.errorCode};
    records.removeIf([&](const Record &record) {
        return !syncFilter.matches({record.id, {}, record.deleted, record.server, record.sync}) ||
               (filter.trackerId && record.id != *filter.trackerId &&
                record.fields.value(u"tracker"_s) != FieldValue(filter.trackerId->toString()));
    });
    return records;
}

Result<EntryFilter> listFilter(const CommandContext &context, const EntryStore &store,
                               const TrackerList &trackers, const ListArguments &arguments)
{
    TRY_ASSIGN(const Tracker tracker,
               arguments.tracker ? resolveTracker(trackers, *arguments.tracker) : Result(Tracker()));
    TRY_ASSIGN(const Present present, context.present(store, tracker));
    TRY_ASSIGN(EntryFilter filter, arguments.range.toFilter(present));
    if (arguments.tracker)
        filter.trackerId = tracker.id;
    filter.sync = arguments.sync;
    filter.errorCode = arguments.errorCode;
    filter.search = arguments.search;
    filter.label = arguments.label;
    filter.trackers = trackers;
    return filter;
}

/// The consumption or the economy of the listed entries.
struct ListedFigures
{
    QList<TrackerField> fields = {};
    RowFigures values = {};

    QList<std::pair<QString, QString>> cellsOf(const RecordId &id) const
    {
        QList<std::pair<QString, QString>> cells;
        for (const TrackerField &field : fields) {
            const QString number = rowFigureText(values, field, id, QLocale::c());
            cells.append(
                {field.name, number.isEmpty() ? number : withUnit(number, field.unit, QLocale::c())});
        }
        return cells;
    }
};

/// Reads the figures for the entries \p ids, if they are shown in a table of one tracker.
Result<ListedFigures> readListedFigures(const EntryStore &store, const TrackerList &trackers,
                                        const EntryFilter &filter, const QList<RecordId> &ids, bool isByTime)
{
    const auto fields =
        filter.trackerId ? rowFigureFields(trackers.forId(*filter.trackerId)) : QList<TrackerField>();
    if (!filter.trackerId || fields.isEmpty() || ids.isEmpty())
        return ListedFigures();
    DateRange days{filter.from, filter.to};
    TRY_ASSIGN(const auto outermost, readEntries(store, {ids.first(), ids.last()}));
    if (isByTime && !outermost.isEmpty()) {
        const QDate first = outermost.first().fields.recordedAt.date();
        const QDate last = outermost.last().fields.recordedAt.date();
        days = {std::min(first, last), std::max(first, last)};
    }
    TRY_ASSIGN(const RowFigures values, ReadingQuery(store).rowFigures(*filter.trackerId, days));
    return ListedFigures{fields, values};
}

QString entryPageText(const QList<Entry> &entries, const TrackerList &trackers, const ListedFigures &figures,
                      const ListArguments &arguments)
{
    QString lines;
    QList<EntryRow> rows;
    for (const Entry &entry : entries) {
        if (arguments.isPlain)
            lines += toLine(entry.toRecord(), trackers);
        else
            rows.append(
                {shortId(entry.id), entry.fields, syncRemark(entry.toRecord()), figures.cellsOf(entry.id)});
    }
    return lines + entryTable(rows, trackers, u"ID"_s, u"SYNC"_s, arguments.tracker.has_value());
}

QString otherRecordsText(const QList<Record> &records, const TrackerList &trackers, bool isPlain)
{
    QString lines;
    TextTable table({{u"ID"_s}, {u"SYNC"_s}, {u"TRACKER OR SETTING"_s, TextTable::Layout::Elided}});
    for (const Record &record : records) {
        if (isPlain)
            lines += toLine(record, trackers);
        else
            table.addRow({shortId(record.id), syncRemark(record), describeRecord(record, trackers)});
    }
    return lines + table.toString(terminalWidth());
}

QJsonObject searchTotalsJson(const SearchTotals &totals)
{
    constexpr std::array kindNames{"spending"_L1, "income"_L1, "other"_L1};
    QJsonArray sums;
    for (const SearchTotals::Sum &sum : totals.sums)
        sums.append(QJsonObject{{"kind"_L1, kindNames.at(sum.kind)},
                                {"title"_L1, sum.title},
                                {"total"_L1, sum.value.toString().toDouble()},
                                {"exactTotal"_L1, sum.value.toString()},
                                {"unit"_L1, sum.field.displayUnit()}});
    return {{"count"_L1, totals.count}, {"sums"_L1, sums}};
}

/// Lists the recently deleted entries that match \p filter, latest deletion first.
Result<ExitCode> listDeletedEntries(Console &console, const EntryStore &store, const TrackerList &trackers,
                                    const EntryFilter &filter, const ListArguments &arguments)
{
    TRY_ASSIGN(const auto records, store.deletedRecords(entryCollection().name));
    QJsonArray entries;
    QString lines;
    QList<EntryRow> rows;
    for (const auto &record : records) {
        const Revision &revision = record.revision;
        const EntryFields fields = EntryFields::from(revision.fields);
        if (!filter.matches({record.id, fields}))
            continue;
        QJsonObject entry = toJson(entryCollection(), revision);
        entry[u"clientEntryId"_s] = record.id.toString();
        entries.append(entry);
        if (arguments.isPlain)
            lines += record.id.toString() + "  "_L1 + toLine(entryCollection(), revision, trackers);
        else
            rows.append({shortId(record.id), fields,
                         withLocalOffset(revision.replacedAt).wallClock().date().toString(Qt::ISODate)});
    }
    console.printResult({{u"entries"_s, entries}}, lines + entryTable(rows, trackers, u"ID"_s, u"DELETED"_s,
                                                                      arguments.tracker.has_value()));
    if (entries.isEmpty())
        console.printHint(u"No recently deleted entry matches."_s);
    return ExitCode::Success;
}

Result<ExitCode> runList(const CommandContext &context, const ListArguments &arguments)
{
    Console &console = context.console;
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    TRY_ASSIGN(const EntryFilter filter, listFilter(context, *store, trackers, arguments));
    if (arguments.listsDeleted)
        return listDeletedEntries(console, *store, trackers, filter, arguments);

    EntryOrder order = arguments.order;
    if (!order.isByTime())
        order.trackers = trackers;
    if (arguments.reverse)
        order.direction = order.direction == Qt::AscendingOrder ? Qt::DescendingOrder : Qt::AscendingOrder;
    // The extra id shows whether the list continues.
    TRY_ASSIGN(auto ids, store->entryIds(filter, order, arguments.effectiveLimit() + 1));
    const bool hasMore = ids.size() > arguments.effectiveLimit();
    if (hasMore)
        ids.removeLast();

    TRY_ASSIGN(const auto otherMatches, matchingOtherRecords(*store, filter));
    const QJsonArray others = toJsonArray(otherMatches, trackers);
    if (!console.isJson())
        console.print(otherRecordsText(otherMatches, trackers, arguments.isPlain));

    ListedFigures figures; // They need all readings, so the formats for scripts do not have them.
    if (!console.isJson() && !arguments.isPlain) {
        TRY_ASSIGN(figures, readListedFigures(*store, trackers, filter, ids, order.isByTime()));
    }
    // Each page is a table of its own, so that a long list needs little memory.
    QJsonArray entries;
    for (qsizetype first = 0; first < ids.size(); first += listPageSize) {
        TRY_ASSIGN(const auto page, readEntries(*store, ids.mid(first, listPageSize)));
        if (console.isJson()) {
            for (const Entry &entry : page)
                entries.append(toJson(entry.toRecord(), trackers));
            continue;
        }
        const bool followsTable = !arguments.isPlain && (first > 0 || !otherMatches.isEmpty());
        console.print((followsTable ? u"\n"_s : QString()) +
                      entryPageText(page, trackers, figures, arguments));
    }
    QJsonObject json{{u"entries"_s, entries}, {u"otherRecords"_s, others}, {u"hasMore"_s, hasMore}};
    // Each line of a plain list is an entry.
    if (!filter.search.isEmpty() && (console.isJson() || !arguments.isPlain)) {
        TRY_ASSIGN(const SearchTotals totals, ReadingQuery(*store).searchTotals(filter));
        json["matches"_L1] = searchTotalsJson(totals);
        if (!console.isJson() && totals.count > 0)
            console.print(toSingleLine(totals.texts(QLocale::c()).join("; "_L1)) + u'\n');
    }
    console.printResult(json, {});
    if (filter.trackerId && console.canAsk())
        TRY(warnAboutUnlikelyEntries(context, *store, *filter.trackerId, {filter.from, filter.to}));
    if (ids.isEmpty() && otherMatches.isEmpty())
        console.printHint(u"No entry matches. To record one, run 'daybook-cli add TRACKER VALUE'."_s);
    if (hasMore && !arguments.limit && !console.isJson()) {
        const QLatin1StringView position = order == EntryOrder() ? "newest"_L1 : "first"_L1;
        console.printDiagnostic(
            u"Showing the %1 %2 entries. Use --all or --limit to see more.\n"_s.arg(position).arg(
                defaultListLimit));
    }
    return ExitCode::Success;
}

} // namespace

void addListCommand(Command parent)
{
    const Command command = parent.addCommand(
        "list", "List entries, newest first",
        {"Weight", "Expenses --period \"last month\" --sort value --reverse", "--show unsynced",
         "--all --json"},
        DateArgument::help +
            std::string("\nSorting by any field other than time lists the lowest value first."));
    ListArguments &arguments = command.setHandler(runList);
    command.addOption("TRACKER", "", "Only entries of this tracker", arguments.tracker, parseNonEmpty);
    addRangeOptions(command, arguments.range);
    command.addOption("--search", "WORDS", "Only entries whose text contains every word", arguments.search);
    command.addOption("--label", "TEXT", "Only entries with this label, also in a part", arguments.label);
    using enum EntryFilter::Sync;
    const Option show = command.addChoiceOption(
        "--show", "FILTER", "Sync state", arguments.sync,
        Choices<EntryFilter::Sync>{
            {"all", All}, {"unsynced", NotSynced}, {"attention", NeedsAttention}, {"conflicts", Conflicts}});
    const Option cause =
        command.addOption("--cause", "CODE", "Only entries with this error code", arguments.errorCode);
    const Option sort =
        command
            .addOption("--sort", "FIELD", "Sort by " + sortFieldNames().join(", "_L1).toStdString(),
                       arguments.order, parseOrder)
            .offers(sortFieldNames());
    const Option reverse = command.addFlag("--reverse", "Reverse the sort order", arguments.reverse);
    const Option limit = command.addOption("--limit", "N", "List at most N entries (default: 50)",
                                           arguments.limit, parsePositive);
    command.addFlag("--all", "List all matching entries", arguments.all).excludes(limit);
    const Option deleted =
        command.addFlag("--deleted", "List all recently deleted entries instead", arguments.listsDeleted);
    for (const Option &other : {show, cause, sort, reverse, limit})
        deleted.excludes(other);
    command.addFlag("--plain", "One complete line per entry, for grep", arguments.isPlain);
}

} // namespace daybook
