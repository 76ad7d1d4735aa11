#pragma once

#include "sync/server/storage/database.h"

#include <QVariant>

#include <functional>
#include <initializer_list>
#include <type_traits>

namespace daybook::server {

class Transaction;

/// The rows of one executed statement; resets the statement when it ends.
class Rows
{
public:
    Rows(Transaction &transaction, QSqlQuery *query) : m_transaction(transaction), m_query(query) {}
    ~Rows();
    Q_DISABLE_COPY_MOVE(Rows)

    bool next();
    /// Whether the statement inserted, updated or deleted anything.
    bool hasAffectedRows() const { return m_query != nullptr && m_query->numRowsAffected() > 0; }

    bool isNull(int column) const { return m_query->isNull(column); }
    bool flag(int column) const { return integer(column) != 0; }
    qint64 integer(int column) const { return m_query->value(column).toLongLong(); }
    QString text(int column) const { return m_query->value(column).toString(); }
    QByteArray bytes(int column) const { return m_query->value(column).toByteArray(); }
    /// The value a column was read as; one that could not be read spoils the transaction.
    template<typename Read>
    auto required(const Read &value) const;

private:
    Transaction &m_transaction;
    QSqlQuery *m_query;
};

/// What one piece of work reads and writes, all of it or nothing. The first statement that fails spoils it:
/// no later one is run, and `Storage` undoes the work and ignores what it made of the missing rows. So work
/// needs no error paths of its own.
///
/// Where others write at the same time, rows are locked in this order: session, claim, account, all the rest.
class Transaction
{
public:
    enum class Access { Read, Write };

    Transaction(Database &database, Access access) : m_database(database), m_access(access) {}

    /// \p sql must be a literal; \p values for its question marks. One statement has one Rows at a time.
    Rows execute(const char *sql, std::initializer_list<QVariant> values = {});

    /// Whether others write at the same time.
    bool isShared() const { return m_database.hasConcurrentWriters(); }
    /// Lets nobody else change the rows that \p sql selects `FOR UPDATE` before the end. What was read of
    /// them earlier may have changed. Nothing is done where there is only one writer. False: there is no such
    /// row.
    bool lock(const char *sql, std::initializer_list<QVariant> values);
    /// Runs an INSERT that does nothing where the row exists: whoever makes it does the work. False: somebody
    /// else has done it.
    bool claim(const char *sql, std::initializer_list<QVariant> values);

    /// Runs \p part so that a fault in it, or a claim that somebody else holds, undoes that part alone, and
    /// says what it was. Any other failure spoils all of the transaction.
    std::optional<Failure> withSavepoint(const std::function<void()> &body);

    bool isWritable() const { return m_access == Access::Write; }
    /// From work that only reads and finds that it must write: it is run again as a write instead.
    void restartAsWrite() { m_needsRestartAsWrite = true; }
    bool needsRestartAsWrite() const { return m_needsRestartAsWrite; }

    /// Before this run the same work went into a COMMIT that was never answered: it may be done already, so
    /// that no refusal may say that it is not.
    void setPreviousCommitInDoubt() { m_isPreviousCommitInDoubt = true; }
    bool isPreviousCommitInDoubt() const { return m_isPreviousCommitInDoubt; }

    bool hasFailed() const { return m_failure.has_value(); }
    std::optional<Failure> failure() const { return m_failure; }
    void fail(const char *sql, const QSqlError &error);
    /// What has been read is not so any more: the work is run again.
    void requestRetry();

private:
    /// Runs a statement that has no values and no rows.
    void executeControl(const char *sql);

    Database &m_database;
    Access m_access;
    bool m_needsRestartAsWrite = false;
    bool m_isPreviousCommitInDoubt = false;
    bool m_hasClaimTimedOut = false; ///< for a claim: not again as long for each of the parts to come
    std::optional<Failure> m_failure;
};

template<typename Read>
auto Rows::required(const Read &value) const
{
    if (value)
        return *value;
    m_transaction.fail("reading a column", QSqlError(QStringLiteral("the stored value is out of range")));
    return std::decay_t<decltype(*value)>();
}

} // namespace daybook::server
