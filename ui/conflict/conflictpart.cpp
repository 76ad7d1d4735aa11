#include "ui/conflict/conflictpart.h"

#include "sync/internal/text.h"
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
    const QStringList removalProperties{u"removed"_s, u"combinedInto"_s};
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
            QStringList properties{name};
            for (const QStringList &group : {unitProperties, removalProperties}) {
                if (group.contains(name))
                    properties = group;
            }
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

/// Returns the note of \p side. If all versions are long, omits most of the start and the end that they
/// share, so that the user finds the difference.
QString differingPassage(const RecordConflict &conflict, const Fields &side)
{
    constexpr qsizetype contextLength = 100;
    const auto noteOf = [](const Fields &fields) { return fields.get<QString>(u"note"_s); };
    const QString local = noteOf(*conflict.local);
    const QString note = noteOf(side);
    qsizetype start = local.size();
    qsizetype end = local.size();
    qsizetype minLength = local.size();
    for (const QString &other : {noteOf(*conflict.remote), noteOf(conflict.base.value_or(*conflict.local))}) {
        const auto differsAt = std::mismatch(local.begin(), local.end(), other.begin(), other.end());
        const auto endsAt = std::mismatch(local.rbegin(), local.rend(), other.rbegin(), other.rend());
        start = std::min<qsizetype>(start, differsAt.first - local.begin());
        end = std::min<qsizetype>(end, endsAt.first - local.rbegin());
        minLength = std::min(minLength, other.size());
    }
    if (minLength <= maximumNoteCodePoints)
        return note;
    end = std::max<qsizetype>(std::min(end, minLength - start) - contextLength, 0);
    start = std::max<qsizetype>(start - contextLength, 0);
    // A cut can split a surrogate pair.
    const QString passage = removeUnstorableCharacters(note.chopped(end).sliced(start));
    return (start > 0 ? u"…"_s : QString()) + passage + (end > 0 ? u"…"_s : QString());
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
    Fields shown = side;
    if (holdsEntries(conflict.collection) && names.contains(u"note"))
        shown.set(u"note"_s, differingPassage(conflict, side));
    QStringList lines;
    for (const QStringList titled = titledFields(conflict, names); const QString &name : titled)
        lines += recordFieldText(conflict.collection, shown, name, trackers, locale);
    return lines.join(u'\n');
}

} // namespace daybook
