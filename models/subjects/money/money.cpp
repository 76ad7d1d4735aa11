#include "models/figures/numbertext.h"
#include "models/subjects/money/cashflow.h"
#include "models/subjects/money/monthlyspending.h"
#include "models/subjects/money/payment.h"
#include "models/subjects/subject.h"
#include "models/tracker/valuetext.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Spending and income, with a budget.
class MoneySubject final : public Subject
{
    Q_DECLARE_TR_FUNCTIONS(MoneySubject)

public:
    MoneySubject()
        : Subject({.name = u"money"_s, .hasPayments = true, .limits = SubjectTraits::Limits::Upper})
    {
    }

    QList<TrackerTemplate> templates(const QLocale &locale) const override
    {
        TrackerField income = moneyField(u"income"_s, tr("Income"), locale);
        income.isIncome = true;
        return {createTemplate(Home, tr("Spending and budget"), 2,
                               {.name = tr("Money"),
                                .kind = TrackerKind::Amount,
                                .fields = {moneyField(u"amount"_s, tr("Amount"), locale), income},
                                .targetPeriod = PeriodUnit::Month})};
    }

    QList<SetupQuestion> questions(const SetupEditor &setup) const override
    {
        const SetupQuestion currency{u"currency"_s, setCurrency, tr("Currency"), setup.first.unit, u"EUR"_s};
        if (setup.original.targetPeriod != PeriodUnit::Month)
            return {currency};
        return {currency,
                {u"budget"_s, setBudget, tr("Budget per month"), setup.valueText(setup.first.maximum)},
                {u"payday"_s, setPayday, tr("Day on which your month starts"),
                 setup.locale.toString(setup.original.monthStartDay)}};
    }

    Result<void> addStatistics(TrackerStatistics &statistics, ReadingSource &source) const override
    {
        TRY_ASSIGN(const MonthlySpending spending, readMonthlySpending(statistics, source));
        statistics.details = QVariant::fromValue(spending);
        return {};
    }

    QList<Figure> figures(const FigureBuilder &builder) const override
    {
        const TrackerStatistics &statistics = builder.statistics();
        const TrackerField spending = statistics.tracker.visibleFields().constFirst();
        QList<Figure> figures = builder.totals();
        if (spending.spendingSign != 0)
            figures.first().title = tr("Spending");
        if (builder.isTargetPeriod())
            figures.prepend(budgetFigure(builder));
        else
            figures << builder.target();
        if (const auto flow = cashFlowOf(statistics.tracker, statistics.overall);
            flow && flow->income.sign() != 0)
            figures << cashFigures(spending, *flow, builder.locale());
        return figures << builder.comparisons();
    }

    SummaryText describe(const Tracker &tracker, const TrackerSummary &summary,
                         const QLocale &locale) const override
    {
        const TrackerField field = tracker.visibleFields().at(targetFieldIndex(tracker).value_or(0));
        if (!summary.latest || !summary.total || !hasBudget(field))
            return summaryOfKind(tracker, summary, locale);
        const Rational left = budgetLeft(field, *summary.total + summary.dueTotal);
        const QString value =
            (left.sign() < 0 ? tr("%1 over") : tr("%1 left")).arg(exactQuantity(field, left.abs(), locale));
        const QString spent = exactQuantity(field, *summary.total * field.targetFactor(), locale);
        const QString due = exactQuantity(field, summary.dueTotal * field.targetFactor(), locale);
        return totalSummary(tracker, summary, locale, value,
                            summary.dueTotal.sign() == 0 ? tr("%1 spent").arg(spent)
                                                         : tr("%1 spent, %2 due").arg(spent, due));
    }

private:
    static bool hasBudget(const TrackerField &field) { return field.upperLimit() && !field.lowerLimit(); }

    /// Returns the part of the budget of \p field that \p total leaves. It is negative if the budget is
    /// exceeded.
    static Rational budgetLeft(const TrackerField &field, const Rational &total)
    {
        return field.upperLimit().value_or(Rational()) - total * field.targetFactor();
    }

    static Figure budgetFigure(const FigureBuilder &builder)
    {
        const TrackerStatistics &statistics = builder.statistics();
        const qsizetype index = targetFieldIndex(statistics.tracker).value_or(0);
        const TrackerField field = statistics.tracker.visibleFields().at(index);
        if (!hasBudget(field))
            return builder.target();
        const Rational total = statistics.overall.fields[index].total.value_or(Rational());
        const Rational left = budgetLeft(field, total + statistics.dueTotal);
        const QString limit = exactQuantity(field, field.upperLimit().value_or(Rational()), builder.locale());
        const QString detail =
            statistics.dueTotal.sign() == 0 ? tr("budget: %1") : tr("of %1, after due items");
        return {u"target"_s, left.sign() < 0 ? tr("Over budget") : tr("Left"),
                exactQuantity(field, left.abs(), builder.locale()), detail.arg(limit), left.sign() < 0};
    }

    static QList<Figure> cashFigures(const TrackerField &field, const CashFlow &flow, const QLocale &locale)
    {
        const QString balance = formatChange(TrackerKind::Amount, field, flow.income, flow.spending, locale);
        return {
            {u"income"_s, tr("Income"), exactQuantity(field, flow.income, locale), tr("without refunds")},
            {u"balance"_s, tr("Balance"), withUnit(balance, field.unit, locale), tr("income less spending")}};
    }

    static Problem setCurrency(SetupEditor &setup)
    {
        const QString previous = setup.field().unit;
        if (setup.text.isEmpty() || isSpellingOf(setup.text, previous))
            return {};
        const QString code = canonicalUnit(isCurrency(setup.text) ? setup.text : setup.text.toUpper());
        if (!isCurrency(code) || !currencyCandidates(code, setup.locale).isEmpty())
            return setup.impossible(
                tr("“%1” does not name one currency. Enter its three-letter code, such as EUR or USD.")
                    .arg(setup.quoted()));
        for (TrackerField &other : setup.edited.fields) {
            if (other.unit == previous && (other.key == setup.field().key || other.isIncome)) {
                other.unit = code;
                other.decimals = currencyDecimals(code);
            }
        }
        return {};
    }

    static Problem setBudget(SetupEditor &setup) { return setup.readPositive(setup.field().maximum); }

    static Problem setPayday(SetupEditor &setup)
    {
        const int day = setup.text.isEmpty()
                            ? 1
                            : QString(setup.text).remove(QRegularExpression(u"(\\.|st|nd|rd|th)$"_s)).toInt();
        if (day < 1 || day > 31)
            return setup.impossible(
                tr("“%1” is not a day of the month. Enter a number from 1 to 31.").arg(setup.quoted()));
        setup.edited.monthStartDay = day;
        return {};
    }
};

} // namespace

std::unique_ptr<Subject> createMoney() { return std::make_unique<MoneySubject>(); }

} // namespace daybook
