#include "sync/internal/protocol/changemessages.h"

#include "sync/internal/errordetail.h"
#include "sync/internal/protocol/fieldcodec.h"
#include "sync/internal/protocol/jsonwriter.h"
#include "sync/internal/protocol/membernames.h"
#include "sync/internal/protocol/objectreader.h"
#include "sync/internal/protocol/recordcodec.h"
#include "sync/internal/protocol/rules.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr QLatin1StringView changes("changes");
constexpr QLatin1StringView nextCursor("nextCursor");
constexpr QLatin1StringView hasMore("hasMore");
constexpr QLatin1StringView collectionMember("collection");

RemoteChange readChange(const Schema &schema, const JsonValue &element)
{
    ObjectReader members(element);
    const QString name = members.text(collectionMember);
    const UntranslatedErrors untranslated; // RemoteChange::error is stored, and appears in support reports.
    const Collection *known = schema.find(name);
    RemoteChange change{known ? *known : Collection{name}, {}, members.optionalBoolean(member::deleted)};
    if (change.deleted) {
        change.record.id = members.recordId(member::id);
        change.record.version = members.integer(member::version, 1);
    } else {
        change.record = readResource(members, change.collection);
    }
    if (members.has(member::changeNumber))
        change.changeNumber = members.integer(member::changeNumber, 1);

    if (!members.isValid()) {
        change.error = RuleViolation{rule::feedPage, u"in a change, "_s + members.firstError()}.toText(200);
        change.isMalformed = true;
    } else if (!known) {
        change.error = u"the collection is unknown"_s;
    } else if (!change.deleted) {
        if (const auto checked = known->check(change.record.fields); !checked)
            change.error = checked.error().detail;
        else if (const auto limited = checkFieldLimits(*known, change.record.fields); !limited)
            change.error = limited.error().detail;
    }
    return change;
}

} // namespace

QString ChangeRange::toString() const { return u"%1-%2"_s.arg(first).arg(last); }

std::optional<ChangeRange> ChangeRange::fromString(const QString &text)
{
    const ChangeRange range{text.section(u'-', 0, 0).toLongLong(), text.section(u'-', 1).toLongLong()};
    const bool isValid = range.first > 0 && range.first <= range.last && range.toString() == text;
    return isValid ? std::optional(range) : std::nullopt;
}

QByteArray encodeChange(const RemoteChange &change)
{
    JsonWriter writer;
    writer.text(collectionMember, change.collection.name);
    if (change.deleted)
        writer.text(member::id, change.record.id.toString()).number(member::version, change.record.version);
    else
        writeResource(writer, change.record);
    if (change.changeNumber > 0)
        writer.number(member::changeNumber, change.changeNumber);
    return writer.boolean(member::deleted, change.deleted).object();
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

std::optional<ChangePage> decodeChangePage(const Schema &schema, const QByteArray &body, QString *error)
{
    const auto read = [&schema](ObjectReader &members) {
        ChangePage page;
        const JsonArray &elements = members.array(changes);
        page.changes.reserve(elements.size());
        for (const JsonValue &element : elements)
            page.changes.push_back(readChange(schema, element));
        page.nextCursor = members.text(nextCursor);
        page.hasMore = members.boolean(hasMore);
        return page;
    };
    return decodeResponse(body, read, error, maximumPageValues);
}

} // namespace daybook
