#include "app/cli/paymentoptions.h"

#include "app/cli/sharedoptions.h"
#include "sync/internal/text.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Parses `LABEL=AMOUNT`, `=AMOUNT` or `LABEL`.
Result<TypedPart> parsePart(const TrackerField &field, const QString &text)
{
    const qsizetype separator = text.lastIndexOf(u'=');
    TypedPart part{removeUnstorableCharacters(text.left(separator)).trimmed()};
    if (separator >= 0) {
        TRY_ASSIGN(const Quantity amount, parseValueArgument(field, text.mid(separator + 1)));
        if (amount.unit != field.unit)
            return expectedError(u"a part in %1"_s.arg(field.unit), text);
        part.amount = amount.number;
    }
    return part;
}

} // namespace

void PaymentArguments::addOptionsTo(Command command)
{
    using enum PaymentKind;
    command.addChoiceOption(
        "--as", "KIND", "How money counts", kind,
        Choices<PaymentKind>{
            {"spending", Spending}, {"refund", Refund}, {"income", Income}, {"transfer", Transfer}});
    command.addListOption("--split", "LABEL=AMOUNT", "A part of the payment; LABEL alone takes the rest",
                          parts, parseNonEmpty);
}

Result<EntryFields> PaymentArguments::apply(const Tracker &tracker, const EntryFields &entry,
                                            const QStringList &valueWords, bool hasNewLabel) const
{
    const EntryFields editable = withEditableTransfer(tracker, entry);
    EntryFields edited = editable;
    TRY(assignValueWords(tracker, valueWords, edited.values));
    if (hasNewLabel && !parts.isEmpty())
        return Error{ErrorKind::InvalidArgument,
                     u"A payment has either --label or --split. Omit one of them."_s};
    if (hasNewLabel)
        edited.parts.clear();
    if (kind || editable != entry)
        edited = withPaymentKind(tracker, edited, kind.value_or(PaymentKind::Transfer));
    const auto payment = paymentOf(tracker, edited);
    if (!payment && (kind || !parts.isEmpty()))
        return Error{ErrorKind::InvalidArgument,
                     u"--as and --split need one amount of money other than 0."_s};
    if (kind && payment->kind != kind)
        return Error{
            ErrorKind::InvalidArgument,
            u"'%1' has no field for income. Add one with 'daybook-cli tracker edit'."_s.arg(tracker.title())};
    if (parts.isEmpty())
        return edited;

    QList<TypedPart> typed;
    for (const QString &text : parts) {
        TRY_ASSIGN(const TypedPart part, parsePart({.key = {}, .unit = payment->currency}, text));
        typed += part;
    }
    const auto split = withParts(tracker, edited, typed, QLocale::c());
    if (!split)
        return Error{ErrorKind::InvalidArgument, split.error().text};
    return *split;
}

} // namespace daybook
