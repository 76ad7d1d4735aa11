#pragma once

#include "models/entry/entrysource.h"
#include "sync/core/account.h"
#include "sync/core/result.h"

namespace daybook {

class Connection;

/// The maximum number of words in a search. Further words are ignored.
constexpr int maxSearchWords = 32;

/// Returns the FTS5 query that matches all entries of \p account.
QString accountExpression(AccountId account);

/// Returns the FTS5 query for the entries of \p account that match every search word of \p filter as a prefix
/// and contain the words of its category.
///
/// The query lists terms that are currently in the index, so it must not be cached. It is empty if the search
/// has no words. User input is never interpreted as FTS5 syntax.
Result<QString> searchExpression(Connection &connection, AccountId account, const EntryFilter &filter);

} // namespace daybook
