#pragma once

#include <array>

namespace daybook {

/// Named mistakes that the program can be made to make, to see whether its tests notice. Built in only with
/// the CMake option DAYBOOK_MUTANTS; otherwise asking is nothing.
enum class Mutant {
    None,
    NewIdPerAttempt,            ///< every attempt sends another Idempotency-Key
    MergeByAttemptCount,        ///< what was leased and ended uncharged counts as never sent
    NoFencing,                  ///< a result counts whoever holds the lease by now
    OlderReplyOverwrites,       ///< an older version replaces a newer one
    BaseVersionFromPull,        ///< an edit starts from whatever version is known when it is saved
    ReconcileInTwoTransactions, ///< the server's state and the end of the operation are two transactions
    LeaseWithoutExpiry,         ///< a lease is never taken over
    ProxyRejectionTrusted,      ///< a 403 of a proxy counts
    DiscardWithoutReceipt,      ///< what may have arrived is given up without asking
    WrongAccountSent,           ///< the account of an operation is not looked at
    CursorBeforePage,           ///< the cursor moves on before its page is taken
    PullOverwritesUnsynced,     ///< what another device wrote is shown over a change that was not sent yet
    TransferKeepsSource,        ///< what moves into an account is still without one, too
    UnexportedChangesDiscarded, ///< what changed since it was exported is given up with the rest
    TransferredTwice,      ///< what a restored data folder has beside what had moved into an account is new
    RestoredServerTrusted, ///< versions of a restored server are compared with the former ones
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
bool isMutant(Mutant mutant);
/// For the whole process; before any thread is started.
void setMutant(Mutant mutant);
#else
constexpr bool isMutant(Mutant) { return false; }
#endif

/// As the simulation takes it, such as `new-id-per-attempt`.
const char *name(Mutant mutant);

} // namespace daybook
