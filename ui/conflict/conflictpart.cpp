#include "ui/conflict/conflictpart.h"

#include "ui/presentation/entrytext.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

Fields objectAt(Fields record, const QStringList &path)
{
    for (const QString &name : path)
        record = membersOf(record.value(name));
    return record;
}

/// Returns a part for each differing property in \p map, which holds a tracker's fields or formulas. A
/// definition that only one side has is a single part.
QList<ConflictPart> definitionParts(const QString &map, const Fields &local, const Fields &remote)
{
    const QStringList unitProperties{u"unit"_s, u"hadOtherUnit"_s};
    QList<ConflictPart> parts;
    for (const QStringList keys = differingFields(objectAt(local, {map}), objectAt(remote, {map}));
         const QString &key : keys) {
        const Fields localDefinition = objectAt(local, {map, key});
        const Fields remoteDefinition = objectAt(remote, {map, key});
        if (localDefinition.isEmpty() || remoteDefinition.isEmpty()) {
            parts += ConflictPart{{map}, {key}};
            continue;
        }
        for (const QStringList names = differingFields(localDefinition, remoteDefinition);
             const QString &name : names) {
            const QStringList properties = unitProperties.contains(name) ? unitProperties : QStringList{name};
            parts += ConflictPart{{map, key}, properties};
        }
    }
    return parts;
}

/// Returns those of the record's fields \p names that have a line of their own.
QStringList titledFields(const RecordConflict &conflict, QStringList names)
{
    names.removeIf([&conflict](const QString &name) {
        // The tracker shares its part with the values, but rarely differs.
        const bool isSameTracker =
            name == u"tracker" && conflict.local->value(name) == conflict.remote->value(name);
        return isSameTracker || recordFieldTitle(conflict.collection, name).isEmpty();
    });
    return names;
}

} // namespace

QList<ConflictPart> ConflictPart::differencesIn(const RecordConflict &conflict)
{
    if (!conflict.local || !conflict.remote)
        return {};
    const QStringList conflicts = conflict.conflictingFields();
    QList<ConflictPart> parts;
    for (const Field &field : conflict.collection.fields) {
        // Choosing a side of a set would drop the elements that the other side has added.
        if (field.type == Field::TextSet && !conflicts.contains(field.name))
            continue;
        QList<ConflictPart> candidates;
        if (field.mergeDepth > 1)
            candidates = definitionParts(field.name, *conflict.local, *conflict.remote);
        else
            candidates += ConflictPart{{}, conflict.collection.mergeUnit(field.name)};
        for (const ConflictPart &part : std::as_const(candidates)) {
            if (part.differs(*conflict.local, *conflict.remote) && !parts.contains(part))
                parts += part;
        }
    }
    return parts;
}

bool ConflictPart::differs(const Fields &first, const Fields &second) const
{
    const QStringList differing = differingFields(objectAt(first, path), objectAt(second, path));
    return std::ranges::find_first_of(differing, names) != differing.end();
}

Fields ConflictPart::copied(const Fields &source, const Fields &record) const
{
    Fields object = objectAt(record, path);
    for (const QString &name : names)
        object.set(name, objectAt(source, path).value(name));
    for (qsizetype depth = path.size() - 1; depth >= 0; --depth)
        object = objectAt(record, path.first(depth)).set(path[depth], objectOf(object));
    return object;
}

QString ConflictPart::title(const RecordConflict &conflict) const
{
    if (!path.isEmpty()) {
        const QStringList member = path + names;
        return definitionTitle(*conflict.local, member[0], member[1], member.value(2));
    }
    QStringList lines;
    for (const QStringList titled = titledFields(conflict, names); const QString &name : titled)
        lines += recordFieldTitle(conflict.collection, name);
    return lines.join(u'\n');
}

QString ConflictPart::text(const RecordConflict &conflict, const Fields &side, const TrackerList &trackers,
                           const QLocale &locale) const
{
    if (!path.isEmpty()) {
        const QStringList member = path + names;
        return fieldText(definitionText(side, member[1], member.value(2), locale), locale);
    }
    QStringList lines;
    for (const QStringList titled = titledFields(conflict, names); const QString &name : titled)
        lines += recordFieldText(conflict.collection, side, name, trackers, locale);
    return lines.join(u'\n');
}

} // namespace daybook
