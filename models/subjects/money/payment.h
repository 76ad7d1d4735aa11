#pragma once

#include "models/tracker/tracker.h"

namespace daybook {

/// Specifies how an amount of money counts. See "Income" in statistics.md.
enum class PaymentKind { Spending, Refund, Income, Transfer };

/// The money in an entry.
struct Payment
{
    PaymentKind kind = PaymentKind::Spending;
    Decimal amount; ///< positive
    QString currency = {};
    bool isReceived = false; ///< true for a refund and for income; a transfer has either direction

    /// Returns the money that has left the account, in thousandths. It is negative for money received.
    qint64 outflow() const { return isReceived ? -amount.thousandths() : amount.thousandths(); }
};

/// Returns no value unless \p entry has exactly one of these: an amount in the Tracker::spendingField() of
/// \p tracker, positive income, or a transferKey. An unknown sign of spending counts as positive.
std::optional<Payment> paymentOf(const Tracker &tracker, const EntryFields &entry);

/// Returns the other party of the payment \p entry: its EntryFields::payee, or else its note.
QString payeeOf(const EntryFields &entry);
/// Returns \p entry with the payee \p text, which is shortened as necessary.
EntryFields withPayee(EntryFields entry, const QString &text);
/// Returns a text that is equal for payments with the same payeeOf(). It is empty if there is no payee.
QString payeeKey(const EntryFields &entry);
/// Returns the words of \p text without case and punctuation. Omits words with digits, because dates and
/// references vary, unless \p text has no other words.
QString descriptionWords(const QString &text);

/// Returns \p entry with its amount as a payment of \p kind. Returns it unchanged if it has no paymentOf(),
/// or if \p tracker has no field for \p kind. A transfer keeps the direction of the payment.
EntryFields withPaymentKind(const Tracker &tracker, EntryFields entry, PaymentKind kind);

/// Returns a transfer as the spending, income or refund in its direction, so that the inputs of \p tracker
/// can edit it. withPaymentKind() reverses this. Returns any other \p entry unchanged.
EntryFields withEditableTransfer(const Tracker &tracker, const EntryFields &entry);
/// Returns \p entry with \p payment instead of its money, or unchanged if \p tracker has no field for income.
EntryFields withPayment(const Tracker &tracker, EntryFields entry, const Payment &payment);

/// Returns the key of the income field that shares one input with the spending of a tracker for money.
/// Returns no value for other subjects, and if \p tracker has no income in the currency of its spending.
std::optional<QString> pairedIncomeKey(const Tracker &tracker);

/// Converts \p value of the field \p fieldKey from its stored sign to the sign that a user types, or back.
///
/// If \p tracker has a pairedIncomeKey(), typed spending is positive and a refund is negative, even if the
/// tracker stores the signs of a bank statement. All other values are returned unchanged.
Quantity withTypedSign(const Tracker &tracker, const QString &fieldKey, Quantity value);

/// Returns a field for spending in the currency of \p locale.
TrackerField moneyField(const QString &key, const QString &name, const QLocale &locale);
/// Returns \p tracker with a field for income in the currency of its Tracker::spendingField(), which must
/// exist. Devices that add this field to the same definition choose the same key.
Tracker withIncomeField(Tracker tracker);

} // namespace daybook
