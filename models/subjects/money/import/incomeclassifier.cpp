#include "models/subjects/money/import/incomeclassifier.h"

#include "models/tracker/valuetext.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

bool containsWords(const QString &description, const QString &words)
{
    return u" %1 "_s.arg(description).contains(u" %1 "_s.arg(words));
}

QString noteOrLabel(const EntryFields &entry) { return entry.note.isEmpty() ? entry.label : entry.note; }

} // namespace

IncomeClassifier::IncomeClassifier(Tracker tracker, const QList<Entry> &entries, const ImportOptions &options)
    : m_tracker(std::move(tracker)),
      m_options(options)
{
    for (auto entry = entries.crbegin(); entry != entries.crend(); ++entry) {
        if (const auto payment = paymentOf(m_tracker, entry->fields); payment && payment->outflow() < 0)
            m_earlierKinds.insert(descriptionOf(entry->fields), payment->kind);
    }
}

QString IncomeClassifier::descriptionOf(const EntryFields &entry) const
{
    const QString words = descriptionWords(noteOrLabel(entry));
    return words.isEmpty() ? paymentOf(m_tracker, entry).value_or(Payment()).amount.toString() : words;
}

bool IncomeClassifier::isTransfer(const EntryFields &row, const QStringList &transfers) const
{
    if (transfers.isEmpty() || paymentOf(m_tracker, row).value_or(Payment()).kind != PaymentKind::Refund)
        return false;
    return std::ranges::any_of(transfers, [description = descriptionOf(row)](const QString &text) {
        return containsWords(description, descriptionWords(text));
    });
}

bool IncomeClassifier::classify(const EntryFields &row)
{
    if (paymentOf(m_tracker, row).value_or(Payment()).kind != PaymentKind::Refund)
        return false;
    const QString description = descriptionOf(row);
    // An earlier refund shows nothing, because the user may never have been asked about it.
    std::optional<PaymentKind> kind = m_options.otherReceipts;
    if (m_earlierKinds.value(description) == PaymentKind::Income)
        kind = PaymentKind::Income;
    qsizetype matchedLength = 0;
    for (const auto &[text, chosen] : m_options.receipts.asKeyValueRange()) {
        const QString words = descriptionWords(text);
        if (words.size() > matchedLength && containsWords(description, words)) {
            matchedLength = words.size();
            kind = chosen;
        }
    }
    if (!kind)
        m_undecided += row;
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
    const EntryFields &largest = *std::ranges::max_element(m_undecided, {}, amountOf);
    const QString description = descriptionOf(largest);
    const QLocale locale;
    constexpr qsizetype maxTextLength = 80;
    const QStringList summary{
        locale.toString(largest.recordedAt.date(), QLocale::ShortFormat),
        withUnit(formatNumber(spending, Rational(amountOf(largest).thousandths(), 1000), 3, locale),
                 spending.unit, locale),
        noteOrLabel(largest).simplified().left(maxTextLength)};
    ImportQuestion question{ImportQuestion::Topic::Income,
                            tr("Is “%1” income, a refund that reduces your spending, or a transfer from your "
                               "own account, which is skipped?")
                                .arg(summary.join(u' ').trimmed()),
                            {{tr("Income"), u"income"_s, description},
                             {tr("Refund"), u"refund"_s, description},
                             {tr("Transfer"), u"transfer"_s, description}}};
    if (m_undecided.size() > 1) {
        question.text += u' ' + tr("Rows left to decide: %L1.").arg(m_undecided.size());
        question.answers.append(
            {tr("All %L1 Are Income").arg(m_undecided.size()), u"received"_s, u"income"_s});
        question.answers.append(
            {tr("All %L1 Are Refunds").arg(m_undecided.size()), u"received"_s, u"refund"_s});
    }
    report.ask(question);
}

} // namespace daybook
