#include "tests/simulation/trafficchecker.h"

#include "sync/protocol/endpoints.h"
#include "sync/queue/operationqueue.h"
#include "sync/queue/payload.h"
#include "tests/simulation/expectations.h"
#include "tests/simulation/operationexchange.h"
#include "tests/support/faketransport.h"
#include "tests/support/storefixture.h"

namespace daybook {

Witness::Witness(Story &story, Ledger &ledger, Coverage &coverage)
    : m_story(story),
      m_ledger(ledger),
      m_coverage(coverage)
{
}

void Witness::noteElsewhere(Owner owner, const ClientEntryId &id, const EntryFields &before,
                            const std::optional<EntryFields> &after)
{
    m_ledger[owner][id].isContested = true;
    m_story.tell(QStringLiteral("another device makes %1 %2").arg(id.toString(), describe(after)));
    noteUnseen(id, before, after);
}

void Witness::noteUnseen(const ClientEntryId &id, const EntryFields &before,
                         const std::optional<EntryFields> &after, const Computer *writer)
{
    QList<Foreign> &foreign = m_foreign[id];
    const QStringList was = partsOf(before);
    const QStringList is = after ? partsOf(*after) : QStringList();
    foreign.resize(is.size());
    for (qsizetype i = 0; i < is.size(); ++i) {
        if (is[i] != was[i])
            foreign[i] = {is[i], writer};
    }
}

bool Witness::isLatest(const ClientEntryId &id, const EntryFields &fields) const
{
    const auto found = m_foreign.find(id);
    const QStringList is = partsOf(fields);
    for (qsizetype i = 0; found != m_foreign.end() && i < found->second.size(); ++i) {
        const QString &part = found->second[i].part;
        if (!part.isNull() && part != is.value(i))
            return false;
    }
    return true;
}

void Witness::noteRestored(const Computer &computer)
{
    for (auto &[id, parts] : m_foreign)
        for (Foreign &foreign : parts)
            if (foreign.writer == &computer)
                foreign.writer = nullptr;
}

void Witness::noteLostByServer(const ClientEntryId &id)
{
    std::erase_if(m_executions, [&](const auto &execution) {
        const std::optional<Known> known = find(execution.first);
        return !known || known->operation.entryId == id;
    });
    m_latest.erase(id);
    m_foreign.erase(id);
}

void Witness::noteExecution(Owner owner, const QByteArray &key)
{
    const QString name = QLatin1String(key);
    m_story.tell(QStringLiteral("the server executes ") + name);
    if (++m_executions[key] > 1)
        return m_story.fail(QStringLiteral("operation %1 was executed twice").arg(name));
    const std::optional<Known> known = find(key);
    if (!known)
        return m_story.fail(QStringLiteral("operation %1 was executed, which no computer has").arg(name));
    if (known->owner != owner)
        return m_story.fail(QStringLiteral("operation %1 was executed for another account").arg(name));
    const Operation &operation = known->operation;
    // What is forgotten leaves its number to others.
    const std::optional<Known> latest = find(std::exchange(m_latest[operation.entryId], key));
    const bool isOfSameQueue = latest && &latest->computer == &known->computer;
    if (isOfSameQueue && latest->operation.sequence >= operation.sequence)
        m_story.fail(QStringLiteral("operation %1 was executed after a later one").arg(name));
    checkNothingUnseenIsLost(*known);
}

/// What was written elsewhere may be changed only by somebody who had it before them.
void Witness::checkNothingUnseenIsLost(const Known &known)
{
    const Operation &operation = known.operation;
    QList<Foreign> &foreign = m_foreign[operation.entryId];
    if (operation.type == OperationType::CreateEntry)
        foreign.clear(); // which the server does only where nothing is
    const QStringList seen = operation.base ? partsOf(*operation.base) : QStringList();
    const auto after = operation.type == OperationType::DeleteEntry
                           ? std::nullopt
                           : std::optional(must(payloadFields(operation)));
    const QStringList is = after ? partsOf(*after) : QStringList();
    for (qsizetype i = 0; i < foreign.size(); ++i) {
        const auto &[part, writer] = foreign[i];
        if (part.isNull() || is.value(i) == part)
            continue;
        if (seen.value(i) != part && writer != &known.computer)
            m_story.fail(QStringLiteral("operation %1 takes \"%2\" away, which was not seen")
                             .arg(operation.id.toString(), part));
        foreign[i] = {};
    }
    if (operation.base) // from now on that is foreign to all others
        noteUnseen(operation.entryId, *operation.base, after, &known.computer);
}

void Witness::noteSent(const Process &process, const TransportRequest &operation, int underWay)
{
    const QByteArray key = operation.header(header::idempotencyKey);
    const std::optional<Known> known = find(key);
    if (!known)
        return m_story.fail(
            QStringLiteral("a request bears the id %1 of no operation").arg(QLatin1String(key)));
    m_story.tell(QStringLiteral("%1 sends %2, %3 %4")
                     .arg(nameOf(process), QLatin1String(key), QLatin1String(operation.method),
                          known->operation.entryId.toString()));
    // A clock that was set may end a lease early; the same operation sent twice does no harm then.
    if (underWay > 1 && !known->computer.wasClockSetLately())
        m_story.fail(QStringLiteral("operation %1 is under way twice").arg(QLatin1String(key)));
}

void Witness::noteDelivery(const Process &process, const Delivery &delivery,
                           const std::function<void()> &handle)
{
    const bool isForeign = delivery.mishap == Mishap::Foreign || delivery.mishap == Mishap::Gateway;
    std::vector<Operation> before;
    for (const Told &told : answersIn(delivery.request, delivery.reply)) {
        const std::optional<Known> known = find(told.key);
        if (!known)
            continue;
        const QString result = resultName({told.request, told.reply, delivery.mishap});
        m_coverage.count(result);
        m_story.tell(
            QStringLiteral("%1 hears of %2: %3").arg(nameOf(process), QLatin1String(told.key), result));
        if (delivery.mishap == Mishap::Refusal)
            m_ledger[known->owner][known->operation.entryId].wasRefused = true;
        before.push_back(known->operation);
    }
    handle();
    for (const Operation &operation : isForeign ? before : std::vector<Operation>()) {
        const OperationState state = find(operation.id.toString().toLatin1())->operation.state;
        const bool isDecided = state == OperationState::PermanentFailed || state == OperationState::Done;
        if (isDecided && state != operation.state)
            m_story.fail(QStringLiteral("an answer of somebody else was believed"));
    }
}

std::optional<Witness::Known> Witness::find(const QByteArray &key) const
{
    const auto id = OperationId::fromString(QString::fromLatin1(key));
    if (!id)
        return std::nullopt;
    for (Computer *computer : m_computers) {
        for (const Owner owner : computer->owners()) {
            const OperationQueue queue(computer->connection(), computer->accountOf(owner));
            if (const auto operation = must(queue.find(*id)))
                return Known{*computer, owner, *operation};
        }
    }
    return std::nullopt;
}

QString Witness::nameOf(const Process &process) const
{
    for (const Computer *computer : m_computers) {
        if (computer->window && computer->window->process.get() == &process)
            return computer->name;
        if (computer->commandLine && computer->commandLine->process.get() == &process)
            return computer->name + QStringLiteral("'s command line");
    }
    return QStringLiteral("somebody");
}

} // namespace daybook
