#include "models/import/match/rowids.h"

#include "models/import/identity/rowidentity.h"
#include "models/import/parsers/vocabulary.h"

#include <numeric>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Calls \p visit for each entry of \p parts, with a text that locates the entry in the file.
template<typename Visitor>
void forEachEntry(const std::vector<ImportPlan::Part> &parts, const Visitor &visit)
{
    for (const ImportPlan::Part &part : parts) {
        const ProfileReader &reader = *part.reader;
        qint64 line = -1;
        int ordinal = 0;
        for (const RowEntry &entry : reader.entries()) {
            const RowContent content = reader.contentOf(entry);
            ordinal = std::exchange(line, content.row.line) == content.row.line ? ordinal + 1 : 0;
            visit(u"%1 %2 %3 "_s.arg(reader.table().fileIndex).arg(line).arg(ordinal) + reader.table().part,
                  reader, entry, content);
        }
    }
}

const ColumnRule *baseRuleFor(const ImportProfile &profile, ColumnRole role)
{
    const auto rule = std::ranges::find(profile.identity, role, &ColumnRule::role);
    return rule == profile.identity.end() ? nullptr : &*rule;
}

/// Returns true if the user can have rejected a sign or a tracker that the base profile takes from a column.
bool rejectsGuess(const ImportPlan::Part &part)
{
    const ImportProfile &profile = part.reader->profile();
    const ColumnRule *direction = profile.find(ColumnRole::Direction);
    if (direction) {
        for (const auto &[word, sign] : direction->words.asKeyValueRange()) {
            if (word.size() == 1 && sign && sign->thousandths() * directionOf(word) < 0)
                return true;
        }
    }
    return (!direction && baseRuleFor(profile, ColumnRole::Direction)) ||
           (!profile.find(ColumnRole::Tracker) && baseRuleFor(profile, ColumnRole::Tracker));
}

/// Returns \p entry with the sign that Daybook 3.0 takes from a single letter.
RowEntry withGuessedSign(const ProfileReader &reader, RowEntry entry, const RowContent &content)
{
    const ColumnRule *rule = reader.profile().find(ColumnRole::Direction);
    rule = rule ? rule : baseRuleFor(reader.profile(), ColumnRole::Direction);
    const QStringView word = rule ? content.row.cell(rule->column) : QStringView();
    if (word.size() == 1 && directionOf(word) != 0 && entry.layout == 0 && content.values.first())
        entry.isNegated = directionOf(word) < 0;
    return entry;
}

} // namespace

QList<qsizetype> numberOccurrences(QList<RecordId> &ids, const std::function<int(qsizetype)> &fileOf)
{
    std::vector<qint32> order(size_t(ids.size()));
    std::iota(order.begin(), order.end(), 0);
    std::ranges::sort(order, {}, [&ids](qint32 i) { return std::tuple(ids.at(i), i); });
    QList<qsizetype> overlapping;
    RecordId first;
    int file = -1;
    int occurrence = 0;
    int usedCount = 0;
    for (const qint32 i : order) {
        if (ids[i].isNull())
            continue;
        const bool isRepeated = std::exchange(first, ids[i]) == ids[i];
        const int previousFile = std::exchange(file, fileOf(i));
        occurrence = isRepeated && file == previousFile ? occurrence + 1 : 0;
        if (!isRepeated)
            usedCount = 0;
        if (occurrence > 0)
            ids[i] = IdScope(u"#%1"_s.arg(occurrence)).apply(first);
        if (occurrence < usedCount)
            overlapping += i;
        usedCount = std::max(usedCount, occurrence + 1);
    }
    return overlapping;
}

Result<Version3Ids> Version3Ids::of(const ImportPlan &plan, const Progress &progress)
{
    TRY_ASSIGN(const auto earlier, plan.version3Parts(progress));
    Version3Ids result;
    const bool rejectsGuesses = std::ranges::any_of(plan.parts(), rejectsGuess);
    const std::vector<ImportPlan::Part> &parts = earlier.empty() ? plan.parts() : earlier;
    result.areCertain = !rejectsGuesses && !(plan.source().inVersion3 && plan.source().hasGuessedEncoding);
    if (earlier.empty() && !rejectsGuesses &&
        std::ranges::none_of(plan.parts(),
                             [](const ImportPlan::Part &part) { return part.reader->hasSharedIds(); }))
        return result;
    QHash<QString, RecordId> ids;
    forEachEntry(parts, [&](const QString &location, const ProfileReader &reader, const RowEntry &entry,
                            const RowContent &content) {
        const RowEntry guessed = rejectsGuesses ? withGuessedSign(reader, entry, content) : entry;
        ids.insert(location, rowId(reader, guessed, reader.contentOf(guessed),
                                   reader.textOf(content.row, ColumnRole::Id)));
    });
    TRY(progress.check());
    forEachEntry(plan.parts(),
                 [&](const QString &location, const auto &...) { result.ids += ids.value(location); });

    // A correction can separate rows that had one tracker, or join rows that had two.
    const bool canDiffer = plan.options().tracker.isEmpty() && (rejectsGuesses || !earlier.empty());
    for (const ImportPlan::Part &part : parts) {
        for (const QList<RecordId> trackerIds = plan.earlierDestinationsOf(part.reader->table());
             const RecordId &id : trackerIds) {
            if (canDiffer || plan.trackers().contains(id))
                result.trackerIds += id;
        }
    }
    return result;
}

} // namespace daybook
