#include "sync/testhooks/mutant.h"

namespace daybook {

#ifdef DAYBOOK_MUTANTS
namespace {

/// Global state is acceptable here because only test builds contain it.
Mutant activeMutant = Mutant::None;

} // namespace

bool isMutant(Mutant mutant) { return mutant == activeMutant; }

void setMutant(Mutant mutant) { activeMutant = mutant; }
#endif

const char *name(Mutant mutant)
{
    switch (mutant) {
    case Mutant::None: return "none";
    case Mutant::NewIdPerAttempt: return "new-id-per-attempt";
    case Mutant::MergeByAttemptCount: return "merge-by-attempt-count";
    case Mutant::NoFencing: return "no-fencing";
    case Mutant::OlderReplyOverwrites: return "older-reply-overwrites";
    case Mutant::BaseVersionFromPull: return "base-version-from-pull";
    case Mutant::ReconcileInTwoTransactions: return "reconcile-in-two";
    case Mutant::LeaseWithoutExpiry: return "lease-without-expiry";
    case Mutant::ProxyRejectionTrusted: return "foreign-refusal-believed";
    case Mutant::DiscardWithoutReceipt: return "discard-without-receipt";
    case Mutant::WrongAccountSent: return "wrong-owner-sent";
    case Mutant::CursorBeforePage: return "cursor-before-page";
    case Mutant::PullOverwritesUnsynced: return "pull-overwrites-unsynced";
    case Mutant::TransferKeepsSource: return "adopted-stays-behind";
    case Mutant::UnexportedChangesDiscarded: return "unseen-given-up";
    case Mutant::TransferredTwice: return "moved-in-twice";
    case Mutant::RestoredServerTrusted: return "restored-server-trusted";
    }
    return nullptr;
}

} // namespace daybook
