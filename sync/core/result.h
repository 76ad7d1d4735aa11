#pragma once

#include <DaybookSync/Error>

#include <concepts>
#include <cstdlib>
#include <optional>
#include <type_traits>
#include <utility>

namespace daybook {

/// \cond
namespace detail {

/// Owns an optional error. Nearly every function forwards errors, so inlining the code that copies and
/// destroys their strings would enlarge the programs and slow down their build.
template<typename E>
class ErrorHolder
{
public:
    ErrorHolder() = default;
    explicit ErrorHolder(const E &error) : m_error(copy(error)) {}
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
    const E &error() const { return m_error ? *m_error : (std::abort(), *m_error); }

private:
    Q_DECL_COLD_FUNCTION Q_NEVER_INLINE static const E *copy(const E &error) { return new E(error); }
    Q_DECL_COLD_FUNCTION Q_NEVER_INLINE static void destroy(const E *error) noexcept { delete error; }

    const E *m_error = nullptr;
};

} // namespace detail
/// \endcond

/// Holds either a value of type \p T or an error of type \p E, like std::expected. The types must differ.
///
/// Accessing the wrong alternative aborts the process. The rvalue accessors return by value, so a range-based
/// `for` loop over `*read()` does not iterate over a destroyed temporary.
template<typename T, typename E = Error>
class [[nodiscard]] Result
{
public:
    Result(T value) : m_value(std::in_place, std::move(value)) {}
    Result(const E &error) : m_error(error) {}
    /// Converts a result whose error converts to \p E, such as an AccountResult to a Result.
    template<std::convertible_to<E> OtherError>
    Result(const Result<T, OtherError> &other) : Result(other ? Result(*other) : Result(other.error()))
    {
    }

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

    const E &error() const { return m_error.error(); }

private:
    // std::variant<T, E> would instantiate several times as many functions for each T, and slow down builds.
    std::optional<T> m_value;
    detail::ErrorHolder<E> m_error;
};

/// The result of a function that returns no value on success. A default-constructed object means success.
template<typename E>
class [[nodiscard]] Result<void, E>
{
public:
    Result() = default;
    Result(const E &error) : m_error(error) {}
    /// Converts a result whose error converts to \p E.
    template<std::convertible_to<E> OtherError>
    Result(const Result<void, OtherError> &other) : Result(other ? Result() : Result(other.error()))
    {
    }

    bool has_value() const { return m_error.isEmpty(); }
    explicit operator bool() const { return m_error.isEmpty(); }
    const E &error() const { return m_error.error(); }

private:
    detail::ErrorHolder<E> m_error;
};

} // namespace daybook

/// Evaluates an expression of type Result. If it holds an error, returns that error from the enclosing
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
