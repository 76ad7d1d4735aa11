#pragma once

#include <DaybookSync/Global>

#include <QDebug>
#include <QString>

#include <cstdlib>
#include <functional>
#include <optional>
#include <type_traits>
#include <utility>

namespace daybook {

/// The error categories that callers can distinguish. The UI and the CLI map them to user-facing messages.
enum class ErrorKind {
    InvalidValue,     ///< not a number, more than three fraction digits, or out of range
    InvalidTime,      ///< a nonexistent time or a missing UTC offset
    InvalidText,      ///< too long, invalid Unicode, or contains a character that cannot be stored
    InvalidArgument,  ///< any other invalid input
    NotFound,         ///< the record, operation or account does not exist locally
    Stale,            ///< the row was changed concurrently
    Canceled,         ///< the caller canceled the task; see Progress
    StoreUnavailable, ///< the database file or its folder cannot be opened or created
    StoreReadOnly,    ///< the database file, its folder or the file system is read-only
    StoreBusy,        ///< another connection held the write lock beyond the busy timeout
    DiskFull,         ///< no space left; nothing was written
    StoreCorrupt,     ///< the file is damaged or is not a database
    StoreTooNew,      ///< a newer version of Daybook wrote the database
    Network,          ///< no valid response from the server
    Rejected,         ///< the server rejected the request; see the detail
    Credentials,      ///< the credentials were rejected, or the tokens cannot be stored
    Internal,         ///< a bug in Daybook
};

/// An error category with a description, which must not contain secrets. The description is translated in the
/// context `Error` if a user can cause the error, except for the parts that come from the server or SQLite.
struct Error
{
    ErrorKind kind = ErrorKind::Internal;
    QString detail;
    QString code = {}; ///< the protocol or client error code, if any

    bool operator==(const Error &) const = default;
};

inline QDebug operator<<(QDebug debug, const Error &error)
{
    const QDebugStateSaver saver(debug);
    return debug.nospace() << "Error(kind " << int(error.kind) << ", " << error.detail << ", " << error.code
                           << ')';
}

/// \cond
namespace detail {

/// Owns an optional Error. Nearly every function forwards errors, so inlining the code that copies and
/// destroys their strings would enlarge the programs and slow down their build.
class ErrorHolder
{
public:
    ErrorHolder() = default;
    explicit ErrorHolder(const Error &error) : m_error(copy(error)) {}
    ErrorHolder(const ErrorHolder &other) noexcept : m_error(other.m_error ? copy(*other.m_error) : nullptr)
    {
    }
    ErrorHolder &operator=(ErrorHolder other) noexcept
    {
        std::swap(m_error, other.m_error);
        return *this;
    }
    ~ErrorHolder()
    {
        if (m_error)
            destroy(m_error);
    }

    bool isEmpty() const { return m_error == nullptr; }
    const Error &error() const { return m_error ? *m_error : (std::abort(), *m_error); }

private:
    Q_DECL_COLD_FUNCTION Q_NEVER_INLINE static const Error *copy(const Error &error)
    {
        return new Error(error);
    }
    Q_DECL_COLD_FUNCTION Q_NEVER_INLINE static void destroy(const Error *error) noexcept { delete error; }

    const Error *m_error = nullptr;
};

} // namespace detail
/// \endcond

/// Holds either a value or an Error, like std::expected.
///
/// Accessing the wrong alternative aborts the process. The rvalue accessors return by value, so a range-based
/// `for` loop over `*read()` does not iterate over a destroyed temporary.
template<typename T>
class [[nodiscard]] Result
{
public:
    Result(T value) : m_value(std::in_place, std::move(value)) {}
    Result(const Error &error) : m_error(error) {}

    bool has_value() const { return m_value.has_value(); }
    explicit operator bool() const { return has_value(); }

    const T &value() const & { return m_value ? *m_value : (std::abort(), *m_value); }
    T &value() & { return m_value ? *m_value : (std::abort(), *m_value); }
    T value() && { return std::move(value()); }
    const T &operator*() const & { return value(); }
    T &operator*() & { return value(); }
    T operator*() && { return std::move(value()); }
    const T *operator->() const { return &value(); }
    T *operator->() { return &value(); }

    const Error &error() const { return m_error.error(); }

private:
    // std::variant<T, Error> would instantiate several times as many functions for each T, and slow down
    // builds.
    std::optional<T> m_value;
    detail::ErrorHolder m_error;
};

/// The result of a function that returns no value on success. A default-constructed object means success.
template<>
class [[nodiscard]] Result<void>
{
public:
    Result() = default;
    Result(const Error &error) : m_error(error) {}

    bool has_value() const { return m_error.isEmpty(); }
    explicit operator bool() const { return m_error.isEmpty(); }
    const Error &error() const { return m_error.error(); }

private:
    detail::ErrorHolder m_error;
};

/// The values of Error::code for failures of the storage.
namespace storecode {

/// The system could not read or write a file. The content may be intact. The kind is StoreUnavailable.
constexpr QLatin1StringView ioError("IO_ERROR");
/// The database was opened only for reading. See Connection::checkWritable(). The kind is DiskFull.
constexpr QLatin1StringView openedOnFullDisk("OPENED_ON_FULL_DISK");
/// The file has the schema of an earlier major version, and was not modified.
constexpr QLatin1StringView tooOld("DATABASE_TOO_OLD");

} // namespace storecode

/// Connects a long, blocking function to its caller: the function reports its progress, and the caller can
/// cancel it. A default-constructed object ignores the reports and never cancels.
///
/// Both callbacks are optional, and run in the thread of the long function.
struct DAYBOOKSYNC_EXPORT Progress
{
    /// The amount of completed work.
    struct Value
    {
        qint64 count = 0;    ///< records so far, if the function counts them
        double fraction = 0; ///< from 0 to 1, if the function knows its size
    };

    std::function<void(const Value &)> onReport = {};
    std::function<bool()> shouldCancel = {}; ///< called often, so it must be fast

    bool isCanceled() const { return shouldCancel && shouldCancel(); }

    /// Fails with Canceled if isCanceled() returns true.
    Result<void> check() const { return isCanceled() ? canceledError() : Result<void>(); }

    /// Passes \p value to the caller, and then works like check().
    Result<void> report(const Value &value) const
    {
        if (onReport)
            onReport(value);
        return check();
    }

    /// Returns the error of a canceled function.
    static Error canceledError() { return {ErrorKind::Canceled, QStringLiteral("the task was canceled")}; }
};

} // namespace daybook

/// Evaluates an expression of type Result<T>. If it holds an error, returns that error from the enclosing
/// function; otherwise discards the value. Does not compile for a move-only value, such as a transaction,
/// because discarding it would end its effect immediately.
///
///     DAYBOOK_TRY(transaction.commit());
#define DAYBOOK_TRY(...) DAYBOOK_TRY_IMPL(DAYBOOK_CONCAT(tryResult, __COUNTER__), __VA_ARGS__)

/// Like DAYBOOK_TRY(), but moves the value into \p target, which is a declaration or an existing variable.
///
///     DAYBOOK_TRY_ASSIGN(const auto record, store.record(id));
///
/// Expands to several statements, so it needs braces if it is the body of an `if` or a loop.
#define DAYBOOK_TRY_ASSIGN(target, ...)                                                                      \
    DAYBOOK_TRY_ASSIGN_IMPL(DAYBOOK_CONCAT(tryResult, __COUNTER__), target, __VA_ARGS__)

// NOLINTBEGIN(bugprone-macro-parentheses): the arguments are declarations.
#define DAYBOOK_CONCAT_IMPL(a, b) a##b
#define DAYBOOK_CONCAT(a, b) DAYBOOK_CONCAT_IMPL(a, b)
#define DAYBOOK_TRY_IMPL(result, ...)                                                                        \
    do {                                                                                                     \
        const auto &result = (__VA_ARGS__);                                                                  \
        static_assert(std::is_copy_constructible_v<std::remove_cvref_t<decltype(result)>>,                   \
                      "Use DAYBOOK_TRY_ASSIGN");                                                             \
        if (!result.has_value())                                                                             \
            return result.error();                                                                           \
    } while (false)
#define DAYBOOK_TRY_ASSIGN_IMPL(result, target, ...)                                                         \
    auto result = (__VA_ARGS__);                                                                             \
    if (!result.has_value())                                                                                 \
        return result.error();                                                                               \
    target = *std::move(result)
// NOLINTEND(bugprone-macro-parentheses)

// Daybook itself uses the short names.
#ifdef DAYBOOK_SHORT_MACROS
#define TRY DAYBOOK_TRY
#define TRY_ASSIGN DAYBOOK_TRY_ASSIGN
#endif
