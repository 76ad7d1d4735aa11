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
            for (++i; i < json.size() && json[i] != '"'; ++i) {
                if (json[i] == '\\')
                    ++i; // Skip the escaped character.
            }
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

/// Returns the position of the value in \p member, which is an element of Members for an object.
qsizetype valueStart(const QByteArray &member)
{
    qsizetype i = member.indexOf('"') + 1;
    while (i < member.size() && member[i] != '"')
        i += member[i] == '\\' ? 2 : 1;
    return member.indexOf(':', i) + 1;
}

bool hasObject(const QByteArray &member) { return member.trimmed().endsWith('}'); }

Members propertiesOf(const QByteArray &member)
{
    return hasObject(member) ? splitMembers(JsonText{member.sliced(valueStart(member))}) : Members();
}

QByteArray withProperties(const QByteArray &member, const Members &properties)
{
    const QByteArrayList texts = properties.values();
    return member.first(valueStart(member)) + '{' + texts.join(',') + '}';
}

/// Applies the changes from \p base to \p remote to \p members, and to \p depth levels of objects. Returns
/// false if there is a conflict.
bool mergeMembers(const Members &base, const Members &remote, Members &members, int depth)
{
    bool isConflictFree = true;
    Members all = base;
    all.insert(remote);
    for (const QStringList keys = all.keys(); const QString &key : keys) {
        const QByteArray ours = members.value(key);
        const QByteArray theirs = remote.value(key);
        if (theirs == base.value(key) || theirs == ours)
            continue;
        if (ours == base.value(key) && theirs.isEmpty()) {
            members.remove(key);
        } else if (ours == base.value(key)) {
            members.insert(key, theirs);
        } else if (depth > 1 && hasObject(ours) && hasObject(theirs)) {
            Members properties = propertiesOf(ours);
            if (!mergeMembers(propertiesOf(base.value(key)), propertiesOf(theirs), properties, depth - 1))
                isConflictFree = false;
            members.insert(key, withProperties(ours, properties));
        } else {
            isConflictFree = false;
        }
    }
    return isConflictFree;
}

/// Applies the changes from \p base to \p remote to the members of \p field in \p result.
void mergeMembers(const Field &field, const Fields &base, const Fields &remote, MergeResult &result)
{
    Members members = splitMembers(result.fields.value(field.name));
    if (!mergeMembers(splitMembers(base.value(field.name)), splitMembers(remote.value(field.name)), members,
                      field.mergeDepth))
        result.conflicts.append(field.name);
    result.fields.set(field.name, joinMembers(field, members));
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
        if (field.removalMark.isEmpty() || !isMergedByMember(&field, {fields, other}))
            continue;
        Members members = splitMembers(other.value(field.name));
        for (QByteArray &member : members) {
            Members properties = propertiesOf(member);
            properties.insert(field.removalMark, '"' + field.removalMark.toUtf8() + "\":true");
            member = withProperties(member, properties);
        }
        members.insert(splitMembers(fields.value(field.name)));
        fields.set(field.name, joinMembers(field, members));
    }
    return fields;
}

} // namespace daybook
