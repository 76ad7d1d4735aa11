#pragma once

#include <array>

namespace daybook {

/// A deliberate bug that the mutation tests enable to verify that the simulation detects it.
///
/// Mutants are compiled in only with the CMake option DAYBOOK_MUTANTS.
enum class Mutant {
    None,
    NewIdPerAttempt,            ///< every attempt uses a new Idempotency-Key
    MergeByAttemptCount,        ///< an operation counts as unsent if no attempt counted toward its backoff
    NoFencing,                  ///< a result is accepted from a worker that has lost the lease
    OlderReplyOverwrites,       ///< an older server version replaces a newer version
    BaseVersionFromPull,        ///< an edit uses the latest pulled version as its merge base
    ReconcileInTwoTransactions, ///< the server state and the operation state are committed separately
    LeaseWithoutExpiry,         ///< an expired lease is never reclaimed
    ProxyRejectionTrusted,      ///< a 403 from a proxy counts as a rejection by the server
    DiscardWithoutReceipt,      ///< an operation that may have been applied is discarded without a receipt
    WrongAccountSent,           ///< operations of other accounts are sent
    CursorBeforePage,           ///< the cursor is saved before its page is applied
    PullOverwritesUnsynced,     ///< a pulled change overwrites an unsynced local change
    TransferKeepsSource,        ///< entries that move to an account also remain in the local-only account
    UnexportedChangesDiscarded, ///< changes made after an export are discarded with the exported changes
    TransferredTwice,           ///< entries from a restored data folder are moved to an account again
    RestoredServerTrusted,      ///< versions from a restored server are compared with earlier versions
};

inline constexpr std::array allMutants = {
    Mutant::NewIdPerAttempt,       Mutant::MergeByAttemptCount,        Mutant::NoFencing,
    Mutant::OlderReplyOverwrites,  Mutant::BaseVersionFromPull,        Mutant::ReconcileInTwoTransactions,
    Mutant::LeaseWithoutExpiry,    Mutant::ProxyRejectionTrusted,      Mutant::DiscardWithoutReceipt,
    Mutant::WrongAccountSent,      Mutant::CursorBeforePage,           Mutant::PullOverwritesUnsynced,
    Mutant::TransferKeepsSource,   Mutant::UnexportedChangesDiscarded, Mutant::TransferredTwice,
    Mutant::RestoredServerTrusted,
};

#ifdef DAYBOOK_MUTANTS
/// Returns true if \p mutant is enabled.
bool isMutant(Mutant mutant);
/// Enables \p mutant for the whole process. Call this before starting any thread.
void setMutant(Mutant mutant);
#else
constexpr bool isMutant(Mutant) { return false; }
#endif

/// Returns the command-line name of \p mutant, such as `new-id-per-attempt`.
const char *name(Mutant mutant);

} // namespace daybook
