#pragma once

#include "models/tracker/editing/unitcorrection.h"
#include "ui/editor/trackerdialog.h"

namespace daybook {

/// Asks which currency a stored symbol such as `$` means, and replaces it throughout one tracker.
class CurrencyDialog final : public TrackerDialog
{
    Q_OBJECT

public:
    /// \p tracker must have an ambiguousSymbol().
    CurrencyDialog(const Tracker &tracker, QWidget *parent);

    /// Returns the first unit of \p tracker or its prices that has currencyCandidates(), or an empty string.
    static QString ambiguousSymbol(Tracker tracker);

Q_SIGNALS:
    /// Requests BulkEditor::correctUnits(). \p corrections is empty if no field has the symbol.
    void correctionRequested(const daybook::Tracker &edited,
                             const QList<daybook::UnitCorrection> &corrections);
};

} // namespace daybook
