#include "sync/protocol/changemessages.h"

#include "sync/protocol/entrycodec.h"
#include "sync/protocol/json/jsonwriter.h"
#include "sync/protocol/json/objectreader.h"
#include "sync/protocol/membernames.h"

namespace daybook {

namespace {

constexpr QLatin1StringView changes("changes");
constexpr QLatin1StringView nextCursor("nextCursor");
constexpr QLatin1StringView hasMore("hasMore");
constexpr QLatin1StringView deleted("deleted");

RemoteChange readChange(ObjectReader &members)
{
    RemoteChange change;
    change.deleted = members.boolean(deleted);
    if (!change.deleted) {
        change.entry = readEntry(members);
        return change;
    }
    change.entry.clientEntryId = members.entryId(member::clientEntryId);
    change.entry.version = members.integer(member::version, 1);
    return change;
}

} // namespace

QByteArray encodeChange(const RemoteChange &change)
{
    JsonWriter writer;
    if (change.deleted)
        writer.text(member::clientEntryId, change.entry.clientEntryId.toString())
            .number(member::version, change.entry.version);
    else
        writeEntry(writer, change.entry);
    return writer.boolean(deleted, change.deleted).object();
}

QByteArray encodeChangePage(const ChangePage &page)
{
    QList<QByteArray> elements;
    for (const RemoteChange &change : page.changes)
        elements.append(encodeChange(change));
    return JsonWriter()
        .rawJson(changes, jsonArray(elements))
        .text(nextCursor, page.nextCursor)
        .boolean(hasMore, page.hasMore)
        .object();
}

std::optional<ChangePage> decodeChangePage(const QByteArray &body)
{
    return decodeResponse(body, [](ObjectReader &members) {
        ChangePage page;
        for (const JsonValue &element : members.array(changes)) {
            ObjectReader change(element);
            page.changes.push_back(readChange(change));
            if (!change.isValid())
                members.reject(changes, QStringLiteral("must contain valid entries"));
        }
        page.nextCursor = members.text(nextCursor);
        page.hasMore = members.boolean(hasMore);
        return page;
    });
}

} // namespace daybook
