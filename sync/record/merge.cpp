#include "sync/record/merge.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <algorithm>

namespace daybook {

namespace {

/// The JSON text of each element of a TextSet or member of a Map, by its text or key.
using Members = QMap<QString, QByteArray>;

/// Splits a TextSet or a Map. QJsonDocument would change the notation of numbers, and thus fingerprints.
Members splitMembers(const FieldValue &value)
{
    Members members;
    const auto *text = std::get_if<JsonText>(&value);
    const QByteArray json = text ? text->json.trimmed() : QByteArray();
    QString key;
    for (qsizetype i = 1, start = 1, depth = 0, stringCount = 0; i < json.size(); ++i) {
        if (json[i] == '"') {
            const qsizetype quote = i;
            for (++i; i < json.size() && json[i] != '"'; ++i)
                i += json[i] == '\\' ? 1 : 0;
            if (stringCount++ == 0)
                key = QJsonDocument::fromJson('[' + json.mid(quote, i + 1 - quote) + ']')
                          .array()
                          .at(0)
                          .toString();
        } else if (depth == 0 && (json[i] == ',' || i == json.size() - 1)) {
            if (std::exchange(stringCount, 0) > 0)
                members.insert(key, json.mid(start, i - start));
            start = i + 1;
        } else if (json[i] == '[' || json[i] == '{') {
            ++depth;
        } else if (json[i] == ']' || json[i] == '}') {
            --depth;
        }
    }
    return members;
}

FieldValue joinMembers(const Field &field, const Members &members)
{
    const QByteArray content = QByteArrayList(members.cbegin(), members.cend()).join(',');
    const JsonText joined{field.type == Field::Map ? '{' + content + '}' : '[' + content + ']'};
    return members.isEmpty() ? FieldValue() : joined;
}

/// Returns true if \p field is merged by member, and the three values are absent or have its type.
bool isMergedByMember(const Field *field, std::initializer_list<Fields> states)
{
    return field && field->mergeGroup == 0 && (field->type == Field::TextSet || field->type == Field::Map) &&
           std::ranges::all_of(states, [field](const Fields &state) {
               return !state.contains(field->name) || field->accepts(state.value(field->name));
           });
}

/// Applies the changes from \p base to \p remote to the members of \p field in \p result.
void mergeMembers(const Field &field, const Fields &base, const Fields &remote, MergeResult &result)
{
    const Members baseMembers = splitMembers(base.value(field.name));
    const Members remoteMembers = splitMembers(remote.value(field.name));
    Members members = splitMembers(result.fields.value(field.name));
    bool hasConflict = false;
    QStringList keys = baseMembers.keys();
    keys += remoteMembers.keys();
    for (const QString &key : std::as_const(keys)) {
        const QByteArray theirs = remoteMembers.value(key);
        if (theirs == baseMembers.value(key) || theirs == members.value(key))
            continue;
        if (members.value(key) != baseMembers.value(key))
            hasConflict = true;
        else if (theirs.isEmpty())
            members.remove(key);
        else
            members.insert(key, theirs);
    }
    result.fields.set(field.name, joinMembers(field, members));
    if (hasConflict)
        result.conflicts.append(field.name);
}

} // namespace

MergeResult mergeFields(const Collection &collection, const Fields &base, const Fields &local,
                        const Fields &remote)
{
    if (remote == base)
        return {local, {}};
    const QStringList localChanges = differingFields(base, local);
    const QStringList remoteChanges = differingFields(base, remote);
    MergeResult result{local, {}};
    for (const QString &name : differingFields(local, remote)) {
        const QStringList unit = collection.mergeUnit(name);
        const auto touchesUnit = [&unit](const QStringList &changes) {
            return std::ranges::find_first_of(changes, unit) != changes.end();
        };
        if (!touchesUnit(remoteChanges))
            continue;
        if (!touchesUnit(localChanges))
            result.fields.set(name, remote.value(name));
        else if (const Field *field = collection.field(name); isMergedByMember(field, {base, local, remote}))
            mergeMembers(*field, base, remote, result);
        else
            result.conflicts.append(name);
    }
    return result;
}

Fields withKeptKeys(const Collection &collection, Fields fields, const Fields &other)
{
    for (const Field &field : collection.fields) {
        if (!field.keepsKeys || !isMergedByMember(&field, {fields, other}))
            continue;
        Members members = splitMembers(other.value(field.name));
        members.insert(splitMembers(fields.value(field.name)));
        fields.set(field.name, joinMembers(field, members));
    }
    return fields;
}

} // namespace daybook
