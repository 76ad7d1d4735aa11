#pragma once

#include "app/cli/commandline.h"
#include "models/subjects/money/splitpayment.h"

namespace daybook {

/// The options `--as` and `--split` of the commands that edit an entry or a rule.
struct PaymentArguments
{
    std::optional<PaymentKind> kind;
    QStringList parts;

    void addOptionsTo(Command command);

    /// Returns \p entry after assignValueWords() and these options. A transfer stays one unless `kind` is
    /// set. A new label ends a split.
    Result<EntryFields> apply(const Tracker &tracker, const EntryFields &entry, const QStringList &valueWords,
                              bool hasNewLabel) const;
};

} // namespace daybook
