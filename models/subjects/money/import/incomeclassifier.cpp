#include "models/subjects/money/import/incomeclassifier.h"

#include "models/subjects/money/counterparty.h"
#include "models/tracker/valuetext.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

bool containsWords(const QString &description, const QString &words)
{
    return u" %1 "_s.arg(description).contains(u" %1 "_s.arg(words));
}

QString noteOrLabel(const EntryFields &entry) { return entry.note.isEmpty() ? entry.label : entry.note; }

QString descriptionOf(const Tracker &tracker, const EntryFields &entry)
{
    const QString words = descriptionWords(noteOrLabel(entry));
    return words.isEmpty() ? paymentOf(tracker, entry).value_or(Payment()).amount.toString() : words;
}

} // namespace

bool isDescribedBy(const Tracker &tracker, const EntryFields &row, const QString &text)
{
    const QString words = descriptionWords(text);
    const QStringList accounts = accountNumbers(text);
    const bool isOnlyAccount = accounts.contains(text.toUpper().remove(u' '));
    const QString description = descriptionOf(tracker, row);
    if (!containsWords(description, words) && !containsWords(withoutMonths(description), words) &&
        !isOnlyAccount)
        return false;
    const QStringList own = accounts.isEmpty() ? QStringList() : accountNumbers(row.note);
    return std::ranges::all_of(accounts, [&own](const QString &account) { return own.contains(account); });
}

IncomeClassifier::IncomeClassifier(Tracker tracker, const QList<Entry> &entries, const ImportOptions &options)
    : m_tracker(std::move(tracker)),
      m_options(options)
{
    for (auto entry = entries.crbegin(); entry != entries.crend(); ++entry) {
        if (const auto payment = paymentOf(m_tracker, entry->fields);
            payment && payment->isReceived && payment->kind != PaymentKind::Transfer)
            m_earlierKinds.insert(withoutMonths(descriptionOf(m_tracker, entry->fields)), payment->kind);
    }
}

std::optional<PaymentKind> IncomeClassifier::chosenKind(const EntryFields &row) const
{
    if (m_options.receipts.isEmpty() ||
        paymentOf(m_tracker, row).value_or(Payment()).kind != PaymentKind::Refund)
        return {};
    std::optional<PaymentKind> kind;
    qsizetype matchedLength = 0;
    for (const auto &[text, chosen] : m_options.receipts.asKeyValueRange()) {
        const qsizetype length = descriptionWords(text).size();
        if (length > matchedLength && isDescribedBy(m_tracker, row, text)) {
            matchedLength = length;
            kind = chosen;
        }
    }
    return kind;
}

bool IncomeClassifier::classify(qint64 number, const EntryFields &row)
{
    if (paymentOf(m_tracker, row).value_or(Payment()).kind != PaymentKind::Refund)
        return false;
    const PaymentKind earlier = m_earlierKinds.value(withoutMonths(descriptionOf(m_tracker, row)));
    std::optional<PaymentKind> kind = chosenKind(row);
    if (!kind)
        kind = earlier == PaymentKind::Income ? earlier : m_options.otherReceipts;
    // Only a tracker from the template has always had income, so the user has decided on its refunds.
    if (!kind && earlier == PaymentKind::Refund && m_tracker.field(u"income"_s))
        kind = earlier;
    if (!kind)
        m_undecided.insert(number, row);
    else if (kind == PaymentKind::Income)
        ++m_incomeCount;
    else
        ++m_refundCount;
    return kind == PaymentKind::Income;
}

void IncomeClassifier::addTo(ImportReport &report) const
{
    if (m_undecided.isEmpty()) {
        if (m_incomeCount + m_refundCount > 0)
            report.notices += tr("Rows that count as income in “%3”: %L1. Rows that count as refunds: %L2.")
                                  .arg(m_incomeCount)
                                  .arg(m_refundCount)
                                  .arg(m_tracker.title());
        return;
    }
    const TrackerField &spending = *m_tracker.spendingField();
    // The total of a plain list of bookings is their balance, so the difference does not matter.
    if (m_incomeCount == 0 && !m_tracker.hasIncome() && !spending.hasTarget() &&
        (spending.spendingSign < 0 || !m_tracker.isInUse())) {
        report.notices += tr("The total of “%1” includes the money received. To show income separately, "
                             "right-click its entries in the window and choose Mark As > Income.")
                              .arg(m_tracker.title());
        return;
    }
    const auto amountOf = [this](const EntryFields &row) {
        return paymentOf(m_tracker, row).value_or(Payment()).amount;
    };
    const auto found =
        std::max_element(m_undecided.cbegin(), m_undecided.cend(),
                         [&](const auto &a, const auto &b) { return amountOf(a) < amountOf(b); });
    const EntryFields &largest = *found;
    const QString description = withoutMonths(descriptionOf(m_tracker, largest));
    const QLocale locale;
    constexpr qsizetype maxTextLength = 80;
    const QStringList summary{
        locale.toString(largest.recordedAt.date(), QLocale::ShortFormat),
        withUnit(formatNumber(spending, Rational(amountOf(largest).thousandths(), 1000), 3, locale),
                 spending.unit, locale),
        noteOrLabel(largest).simplified().left(maxTextLength)};
    ImportQuestion question{ImportQuestion::Topic::Income,
                            tr("Is “%1” income, a refund that reduces your spending, or a transfer from your "
                               "own account, which does not count?")
                                .arg(summary.join(u' ').trimmed()),
                            {{tr("Income"), {.receipts = {{description, PaymentKind::Income}}}},
                             {tr("Refund"), {.receipts = {{description, PaymentKind::Refund}}}},
                             {tr("Transfer"), {.rows = {{found.key(), {.isTransfer = true}}}}}}};
    if (m_undecided.size() > 1) {
        question.text += u' ' + tr("Rows left to decide: %L1.").arg(m_undecided.size());
        question.answers.append(
            {tr("All %L1 Are Income").arg(m_undecided.size()), {.otherReceipts = PaymentKind::Income}});
        question.answers.append(
            {tr("All %L1 Are Refunds").arg(m_undecided.size()), {.otherReceipts = PaymentKind::Refund}});
    }
    report.ask(question);
}

} // namespace daybook
