#pragma once

#include <QTest>

#include <memory>

namespace daybook {

/// The time in milliseconds that a test waits for a condition. QtTest's default of 5 s is too short on a
/// loaded machine. Only a failing test waits this long.
inline constexpr int testTimeoutMs = 30'000;

/// Replaces testTimeoutMs if the expiry of a request or a long poll, both fixed at 30 s, would also satisfy
/// the condition and hide a failure.
inline constexpr int beforeExpiryTimeoutMs = 20'000;

/// Returns true under `tests/run --full`, which sets the environment variable DAYBOOK_TEST_FULL.
inline bool isFullRun() { return !qEnvironmentVariableIsEmpty("DAYBOOK_TEST_FULL"); }

/// Returns the size or repetition count for the current tier: \p full if isFullRun(), otherwise \p modest.
inline int testSize(int modest, int full) { return isFullRun() ? full : modest; }

using TestFactory = std::unique_ptr<QObject> (*)();

/// Registers a test class under the base name of \p sourceFile and returns true. Use DAYBOOK_TEST instead.
bool registerTest(const char *sourceFile, TestFactory factory);

} // namespace daybook

/// Adds \p Class to the test executable of its folder. Replaces QTEST_MAIN.
#define DAYBOOK_TEST(Class)                                                                                  \
    [[maybe_unused]] static const bool isRegistered = ::daybook::registerTest(                               \
        __FILE__, []() -> std::unique_ptr<QObject> { return std::make_unique<Class>(); });

/// QTRY_VERIFY and QTRY_COMPARE with testTimeoutMs.
#define WAIT_VERIFY(condition) QTRY_VERIFY_WITH_TIMEOUT(condition, ::daybook::testTimeoutMs)
#define WAIT_COMPARE(actual, expected) QTRY_COMPARE_WITH_TIMEOUT(actual, expected, ::daybook::testTimeoutMs)
