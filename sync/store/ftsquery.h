#pragma once

#include "models/entry/entrysource.h"
#include "sync/core/account.h"
#include "sync/core/result.h"

namespace daybook {

class Connection;

/// No more words than this are looked at in one search.
constexpr int maxSearchWords = 32;

/// What `entries_search MATCH` takes for all entries of \p account.
QString accountExpression(AccountId account);

/// What `entries_search MATCH` takes now for the entries of \p account in which each word of the filter's
/// search begins a word; with a category, only those that hold its words too. Another entry may have another
/// word, so it is good for one statement. Empty where nothing is searched for, also where the search has no
/// word in it. No text makes it anything but words.
Result<QString> searchExpression(Connection &connection, AccountId account, const EntryFilter &filter);

} // namespace daybook
