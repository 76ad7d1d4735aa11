#pragma once

#include <DaybookSync/Result>

#include <array>
#include <functional>

namespace daybook::server {

/// The tables that Citus distributes by `actor_id` and colocates. All others stay on the coordinator.
///
/// Each unique key of these tables must include `actor_id`. A statement that serves a request must compare
/// `actor_id` with a parameter for each of them, and must not name a table of the coordinator.
inline constexpr std::array distributedTables = {"account_state", "records",     "idempotency_records",
                                                 "history",       "collections", "outbox"};

/// Moves the distributedTables of the Citus coordinator at \p location to its workers, in one transaction.
/// Passes a line of text for each table to \p reportProgress. Does nothing if they are distributed already.
///
/// Fails without changes if the database has no workers or an older schema, or if a server is using it.
Result<void> distributeDatabase(const QString &location,
                                const std::function<void(const QString &)> &reportProgress);

} // namespace daybook::server
