#pragma once

#include "ui/editor/splitedit.h"

class QCheckBox;

namespace daybook {

/// The check boxes that make a payment a transfer or split it, for EntryInputs.
///
/// The amount of a transfer is typed in the inputs for spending and income; see withEditableTransfer().
class PaymentInputs final : public QWidget
{
    Q_OBJECT

public:
    /// Shows \p parts while the payment is split. \p parts must outlive this widget.
    PaymentInputs(const QString &namePrefix, SplitEdit &parts, QWidget *parent = nullptr);

    bool isTransfer() const;
    bool isSplit() const;
    void startSplit(const QString &label); ///< Shows and focuses the parts. A first part gets \p label.

    void setEntry(const Tracker &tracker, const EntryFields &entry);
    QMap<QString, QString> texts() const; ///< see EntryInputs::texts()
    void setTexts(const QMap<QString, QString> &texts);
    /// Returns \p entry, which has the typed amount, as a transfer or with its parts.
    Result<EntryFields, SplitEdit::Problem> applyTo(const Tracker &tracker, EntryFields entry) const;

Q_SIGNALS:
    void changed(); ///< Emitted after isTransfer() or isSplit() has changed.
    void transferClicked();
    void splitStarted(); ///< Emitted after the user has checked Split.

private:
    QCheckBox *m_transfer;
    QCheckBox *m_split;
    SplitEdit &m_parts;
    QMap<QString, QString> m_storedParts; ///< the texts of the parts after setEntry()
    std::optional<Payment> m_storedPayment;
};

} // namespace daybook
