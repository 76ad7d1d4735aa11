#include "tests/simulation/fieldchecker.h"

#include "tests/simulation/release.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

const QString keptCase = u"unknown field: %1 is kept by an update"_s;
const QString outdatedCase = u"unknown field: %1 is outdated in an update"_s;
const QString restoredCase = u"unknown field: restored with a deleted record"_s;
const QString mergeGroupCase = u"merge group: concurrent edits of different members"_s;

} // namespace

FieldChecker::FieldChecker(const SimulatedServer &server, const FieldGenerator &generator, Trace &trace,
                           Coverage &coverage)
    : m_server(server),
      m_generator(generator),
      m_trace(trace),
      m_coverage(coverage)
{
    for (const Collection &collection : schemaOf(Release::WithGoals).collections) {
        for (const QString &field : unknownFieldNames(collection)) {
            coverage.expect(keptCase.arg(field));
            coverage.expect(outdatedCase.arg(field));
        }
    }
    coverage.expect(restoredCase);
    coverage.expect(mergeGroupCase);
}

void FieldChecker::recordServerState(const RecordId &id)
{
    const std::optional<ServerSideRecord> record = m_server.find(id);
    const State state = record ? record->liveFields() : std::nullopt;
    m_histories[id].states.append(state);
    checkMergeGroup(id, state);
}

void FieldChecker::recordRollback(const RecordId &id)
{
    recordServerState(id);
    m_histories[id].wasRolledBack = true;
}

void FieldChecker::checkMergeGroup(const RecordId &id, const std::optional<Fields> &fields)
{
    if (fields && m_generator.hasMixedMergeGroup(*fields))
        m_trace.fail(u"%1 has a mixed merge group: %2"_s.arg(id.toString(), describe(fields)));
}

void FieldChecker::checkSent(const Operation &operation, const Collection &known)
{
    checkMergeGroup(operation.recordId, operation.fields);
    const State remote = m_histories[operation.recordId].states.last();
    if (!operation.fields || !operation.base || !remote)
        return;
    const Fields local = withLatestTypes(operation.collection, *operation.fields);
    for (const QString &field : unknownFieldNames(known)) {
        if (local.value(field) != remote->value(field))
            m_coverage.count(outdatedCase.arg(field));
    }
    const auto changesOnly = [&base = *operation.base](const Fields &fields, const QString &changed,
                                                       const QString &unchanged) {
        return fields.value(changed) != base.value(changed) &&
               fields.value(unchanged) == base.value(unchanged);
    };
    const QString minimum = u"minimum"_s;
    const QString maximum = u"maximum"_s;
    if ((changesOnly(local, minimum, maximum) && changesOnly(*remote, maximum, minimum)) ||
        (changesOnly(local, maximum, minimum) && changesOnly(*remote, minimum, maximum)))
        m_coverage.count(mergeGroupCase);
}

/// Returns the states from which a device may take the value of a field that it does not know.
///
/// Normally this is only the current state. After a rollback, the device may also resend a lost value, and
/// RecoveryChecker verifies that it reverts nothing. A tombstone has no fields, so a device that brings back
/// a deleted record cannot know the last value, and must send a value that the record has had.
QList<FieldChecker::State> FieldChecker::History::permittedSources() const
{
    return states.last() && !wasRolledBack ? QList{states.last()} : states;
}

void FieldChecker::checkExecution(const Operation &operation, const Collection &known)
{
    const History previous = m_histories[operation.recordId];
    recordServerState(operation.recordId);
    const State before = previous.states.last();
    const State after = m_histories[operation.recordId].states.last();
    const bool isNewRecord = previous.states.size() == 1;
    if (!after || isNewRecord)
        return;
    const QList<State> permitted = previous.permittedSources();
    for (const QString &field : unknownFieldNames(known)) {
        const auto hasSameValue = [&](const State &state) {
            return state && state->value(field) == after->value(field);
        };
        if (std::none_of(permitted.begin(), permitted.end(), hasSameValue))
            m_trace.fail(u"operation %1 changes the unknown field %2: from %3 to %4"_s.arg(
                operation.id.toString(), field, describe(before), describe(after)));
        if (after->contains(field))
            m_coverage.count(before ? keptCase.arg(field) : restoredCase);
    }
}

} // namespace daybook
