#include "sync/storage/tables/checkpointlog.h"

#include "sync/internal/logging.h"
#include "sync/storage/sql/statement.h"

#include <algorithm>
#include <limits>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// A repair also sends checkpoints that are already covered, so that one request finds many lost ones.
constexpr qsizetype checkpointsPerRepairRequest = 100;

Result<HistoryPosition> readPosition(const Statement &row)
{
    return HistoryPosition{
        {}, row.number(0), row.number(1), row.flag(2), row.optionalNumber(3), row.number(4), row.flag(5)};
}

} // namespace

Result<HistoryPosition> CheckpointLog::position() const
{
    // Read the serial first. If another process adds a checkpoint in between, the request carries one more
    // checkpoint than necessary. In the other order, it would lack one.
    TRY_ASSIGN(
        HistoryPosition position,
        selectOne(
            m_connection,
            u"SELECT response_serial, repair_serial, repair_serial > repaired_serial, "
            "reuploaded_count, sign_in_number, repaired_serial = ? FROM accounts WHERE account_id = ?"_s,
            readPosition, carriedRepairSerial, m_account));
    Statement row(m_connection, u"SELECT serial, covered_serial, change_number, tag FROM server_checkpoints "
                                "WHERE account_id = ? AND lost = 0 ORDER BY serial DESC"_s);
    row.bind(m_account);
    const qsizetype minimumCount = position.isRepairing ? checkpointsPerRepairRequest : 0;
    QList<qint64> serials;
    for (qint64 coveredSerial = 0;;) {
        TRY_ASSIGN(const bool hasRow, row.next());
        if (!hasRow || (row.number(0) <= coveredSerial && serials.size() >= minimumCount))
            break;
        coveredSerial = std::max(coveredSerial, row.number(1));
        serials.prepend(row.number(0));
        position.checkpoints.prepend({row.number(2), row.number(3)});
    }
    if (serials.size() > maxCheckpointsPerRequest) { // The next request carries the others.
        position.checkpoints.resize(maxCheckpointsPerRequest);
        position.serial = std::min(position.serial, serials[maxCheckpointsPerRequest] - 1);
    }
    return position;
}

Result<bool> CheckpointLog::acceptResponse(Transaction &transaction, const HistoryPosition &sent,
                                           const Checkpoint &current)
{
    if (const QList<Checkpoint> unverified = sent.unverifiableBy(current); !unverified.isEmpty()) {
        TRY(beginRepair(transaction, sent, current.isNull() ? Cause::Rollback : Cause::Check, unverified));
        return false;
    }
    TRY_ASSIGN(const bool isCurrent, updateOne(m_connection,
                                               u"UPDATE accounts SET response_serial = response_serial + 1 "
                                               "WHERE account_id = ? AND repair_serial = ?"_s,
                                               m_account, sent.repairSerial));
    if (!isCurrent)
        return false;
    // Consecutive responses with the same checkpoint share a row.
    TRY(execute(
        m_connection,
        u"INSERT INTO server_checkpoints SELECT account_id, response_serial, ?, ?, ?, 0 FROM accounts "
        "WHERE account_id = ? AND NOT ifnull((SELECT tag = ? AND lost = 0 FROM server_checkpoints "
        "WHERE account_id = ? ORDER BY serial DESC LIMIT 1), 0)"_s,
        sent.serial, current.number, current.tag, m_account, current.tag, m_account));
    return true;
}

Result<qint64> CheckpointLog::firstUnverifiedSerial(const HistoryPosition &sent) const
{
    TRY_ASSIGN(const auto serial,
               selectFirst(m_connection,
                           u"SELECT serial FROM server_checkpoints WHERE account_id = ? AND serial > ? "
                           "AND tag <> (SELECT tag FROM server_checkpoints WHERE account_id = ? "
                           "ORDER BY serial DESC LIMIT 1) ORDER BY serial LIMIT 1"_s,
                           readNumber, m_account, sent.serial, m_account));
    return serial.value_or(std::numeric_limits<qint64>::max());
}

Result<void> CheckpointLog::beginRepair(Transaction &, const HistoryPosition &sent, Cause cause,
                                        const QList<Checkpoint> &lost)
{
    const bool isRollback = cause == Cause::Rollback;
    TRY_ASSIGN(const bool isStarted,
               updateOne(m_connection,
                         u"UPDATE accounts SET change_cursor = iif(?, '', change_cursor), "
                         "response_serial = response_serial + 1, "
                         "repair_serial = response_serial + 1, "
                         "reuploaded_count = ifnull(reuploaded_count, iif(?, 0, NULL)) "
                         "WHERE account_id = ? AND repair_serial = ?"_s,
                         isRollback, isRollback, m_account, sent.repairSerial));
    if (!isStarted)
        return {};
    qCDebug(lcStore) << "comparing all records with the server; lost checkpoints:" << lost.size();
    QJsonArray tags;
    for (const Checkpoint &checkpoint : lost)
        tags.append(checkpoint.tag);
    return execute(m_connection,
                   u"UPDATE server_checkpoints SET lost = 1 "
                   "WHERE account_id = ? AND tag IN (SELECT value FROM json_each(?))"_s,
                   m_account, tags);
}

Result<void> CheckpointLog::finishRepair(Transaction &)
{
    return execute(m_connection,
                   u"UPDATE accounts SET repaired_serial = repair_serial WHERE account_id = ?"_s, m_account);
}

/// A checkpoint's ancestors are the checkpoints that the client had when it sent the request. An ancestor
/// that is not lost belongs to both histories. Responses arrive almost in order, so the latest 16 ancestors
/// suffice.
Result<std::optional<qint64>> CheckpointLog::lastSharedChange(qint64 serial) const
{
    return selectFirst(m_connection, uR"(SELECT ifnull((SELECT max(change_number) FROM (
    SELECT change_number FROM server_checkpoints
    WHERE account_id = @account AND serial <= origin.covered_serial AND lost = 0 ORDER BY serial DESC LIMIT 16)), 0)
FROM accounts LEFT JOIN (SELECT * FROM server_checkpoints
    WHERE account_id = @account AND serial <= @serial ORDER BY serial DESC LIMIT 1) AS origin
WHERE accounts.account_id = @account AND iif(origin.tag > 0, origin.lost, reuploaded_count NOTNULL))"_s,
                       readNumber, m_account, serial);
}

Result<void> CheckpointLog::countReupload(Transaction &)
{
    return execute(
        m_connection,
        u"UPDATE accounts SET reuploaded_count = ifnull(reuploaded_count, 0) + 1 WHERE account_id = ?"_s,
        m_account);
}

Result<void> CheckpointLog::clearReuploadedCount(Transaction &)
{
    return execute(m_connection, u"UPDATE accounts SET reuploaded_count = NULL WHERE account_id = ?"_s,
                   m_account);
}

} // namespace daybook
