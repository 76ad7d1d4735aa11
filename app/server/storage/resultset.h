#pragma once

#include <QByteArray>
#include <QString>
#include <QStringDecoder>

#include <optional>

namespace daybook::server {

/// Classifies a failed statement by how the caller should react.
enum class Failure {
    InternalError, ///< a bug or corrupt data; a retry will not help
    Unavailable,   ///< a disk, memory or lock error; a later retry may succeed
    LockTimeout,   ///< another transaction held a row lock for too long
    ClaimTimeout,  ///< a lock timeout on an idempotency record: the operation is running elsewhere
    Retryable,     ///< a deadlock or a lost connection; an immediate retry may succeed
    NoResponse,    ///< the database did not respond in time; the connection is unusable
    Deferred,      ///< the task must wait for other tasks of its account; see Transaction::admit()
    WorkerFailing, ///< the task did not run, because the Citus worker of its account has just failed
};

/// The rows and the status of an executed statement. Must not outlive its Database.
///
/// The column accessors are valid only after next() has returned true.
class ResultSet
{
public:
    ResultSet() = default;
    virtual ~ResultSet() = default;
    Q_DISABLE_COPY_MOVE(ResultSet)

    /// Advances to the next row. Returns false after the last row and after a failure.
    virtual bool next() = 0;
    /// Returns the failure of the statement or of next(), which has already been logged.
    virtual std::optional<Failure> failure() const = 0;
    /// Returns whether an INSERT, UPDATE or DELETE without a RETURNING clause changed any rows.
    virtual bool hasAffectedRows() const = 0;

    virtual int columnCount() const = 0;
    virtual bool isNull(int column) const = 0;
    virtual qint64 integer(int column) const = 0;
    /// Returns the content of a blob, or any other value as UTF-8 text.
    virtual QByteArray bytes(int column) const = 0;
    /// Unlike QString::fromUtf8(), preserves a leading byte order mark.
    QString text(int column) const
    {
        return QStringDecoder(QStringDecoder::Utf8, QStringDecoder::Flag::ConvertInitialBom)(bytes(column));
    }
};

} // namespace daybook::server
