#include "ui/subjects/meter/advancedialog.h"

#include "models/subjects/meter/registers.h"
#include "models/tracker/valuetext.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "ui/editor/changedateedit.h"
#include "ui/editor/datetimeedit.h"
#include "ui/editor/entryvalidation.h"
#include "ui/editor/valueedit.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/screenfitter.h"

#include <QFormLayout>
#include <QGridLayout>
#include <QLabel>
#include <QPushButton>
#include <QSpinBox>

namespace daybook {

using namespace Qt::StringLiterals;

AdvanceDialog::AdvanceDialog(const Tracker &tracker, QDate today, QWidget *parent)
    : TrackerDialog(tr("Advance"), tr("&Save"), parent),
      m_tracker(tracker),
      m_billing(Billing::of(tracker)),
      m_today(today),
      m_grid(new QGridLayout),
      m_yearStart(new DateTimeEdit(DateTimeEdit::Parts::Date, [today] { return today; })),
      m_paymentCount(new QSpinBox),
      m_used(new ValueEdit),
      m_fedIn(new ValueEdit)
{
    addWidget(createWrappingLabel(
        tr("Each advance applies from its first payment until the next one. To remove an advance, "
           "clear it. The cost is complete only if the prices include the standing charge.")));
    m_grid->addWidget(new QLabel(tr("From")), 0, 0);
    m_grid->addWidget(new QLabel(tr("Monthly advance")), 0, 1);
    m_grid->setColumnStretch(1, 1);
    QPushButton *addButton =
        createIconButton("add"_L1, tr("&Add Advance"), tr("Add an advance from a later date"));
    addButton->setObjectName(u"addAdvanceButton"_s);
    addRows(m_grid, addButton);
    addWidget(createYearForm());
    for (const Advance &advance : std::as_const(m_billing.advances))
        addRow(advance);
    if (m_rows.isEmpty())
        addRow({});
    chainTabOrder(m_lastControl, {addButton, m_yearStart, m_paymentCount, m_used, m_fedIn});
    m_rows.last().amount->setFocus();
    resize((QSize(36, 28) * fontMetrics().height()).boundedTo(availableClientArea(*this).size()));

    connect(this, &TrackerDialog::submitted, this, &AdvanceDialog::save);
    connect(addButton, &QPushButton::clicked, this, [this] {
        addRow({});
        DateTimeEdit *from = m_rows.last().from;
        from->setDate(m_today);
        from->show();
        from->selectAll();
        from->setFocus();
    });
}

QWidget *AdvanceDialog::createYearForm()
{
    m_yearStart->setObjectName(u"billingYearEdit"_s);
    m_yearStart->setDate(m_billing.yearOf(m_today).from);
    m_paymentCount->setObjectName(u"paymentCountSpinBox"_s);
    m_paymentCount->setRange(1, Billing::monthsPerYear);
    m_paymentCount->setValue(m_billing.paymentCount);
    m_paymentCount->setToolTip(
        tr("With fewer than 12 payments, the first months of the billing year have none."));
    m_used->setObjectName(u"billedUseEdit"_s);
    m_fedIn->setObjectName(u"billedFeedInEdit"_s);
    const LastBill bill = m_billing.lastBillOn(m_today);
    const TrackerField field = billedField(m_tracker);
    for (const auto &[edit, total] : {std::pair(m_used, bill.used), std::pair(m_fedIn, bill.fedIn)}) {
        edit->setUnit(unitSymbol(field.unit, locale()));
        edit->setText(total ? formatValue(field, *total, locale()) : QString());
    }

    auto *widget = new QWidget;
    auto *form = new QFormLayout(widget);
    form->setContentsMargins({});
    form->addRow(tr("&Billing year starts:"), m_yearStart);
    form->addRow(tr("&Payments per year:"), m_paymentCount);
    form->addRow(createHintLabel(
        tr("Without last year’s readings, a forecast needs the total from last year’s bill.")));
    form->addRow(tr("&Used last year:"), m_used);
    form->addRow(tr("&Fed in last year:"), m_fedIn);
    form->setRowVisible(m_fedIn, !registersOf(m_tracker, RegisterRole::FedIn).isEmpty());
    return widget;
}

void AdvanceDialog::addRow(const std::optional<Advance> &advance)
{
    const Row row{new DateTimeEdit(DateTimeEdit::Parts::Date, [this] { return m_today; }), new ValueEdit,
                  new ChangeDateEdit(m_today), new InlineMessage, advance};
    row.from->setObjectName(u"advanceFromEdit"_s);
    row.from->setAccessibleName(tr("From"));
    row.from->setPlaceholderText(tr("The start"));
    row.amount->setObjectName(u"advanceEdit"_s);
    row.amount->setAccessibleName(tr("Monthly advance"));
    row.error->setObjectName(u"advanceMessage"_s);
    const TrackerField field = advanceField(m_tracker);
    row.amount->setUnit(
        unitSymbol(advance && !advance->currency.isEmpty() ? advance->currency : field.unit, locale()));
    if (advance) {
        row.from->setDate(advance->from);
        row.amount->setText(formatValue(field, Rational(advance->amount), locale()));
    }
    const int gridRow = static_cast<int>(1 + 3 * m_rows.size());
    m_grid->addWidget(row.from, gridRow, 0);
    m_grid->addWidget(row.amount, gridRow, 1);
    m_grid->addWidget(row.changeDate, gridRow + 1, 0, 1, 2);
    m_grid->addWidget(row.error, gridRow + 2, 0, 1, 2);
    if (m_lastControl)
        setTabOrder(m_lastControl, row.from);
    m_lastControl = row.changeDate->appendToTabOrder(chainTabOrder(row.from, {row.amount}));
    m_rows += row;

    connect(row.from, &QLineEdit::textEdited, row.error, &InlineMessage::clear);
    connect(row.changeDate, &ChangeDateEdit::edited, row.error, &InlineMessage::clear);
    connect(row.amount, &QLineEdit::textChanged, this, [this, row, field](const QString &text) {
        row.error->clear();
        const auto typed = parseValue(field, text, locale());
        row.changeDate->setVisible(typed && row.stored && row.stored->from < m_today &&
                                   typed->number != row.stored->amount);
    });
}

/// Adds the advances of \p row to \p billing. Shows an error and returns false if the row is invalid.
bool AdvanceDialog::readRow(const Row &row, Billing &billing)
{
    const auto fail = [&row](QLineEdit *edit, const QString &text) {
        row.error->showError(text);
        edit->setFocus();
        return false;
    };
    if (cleanText(*row.amount).isEmpty())
        return true;
    const TrackerField field = advanceField(m_tracker);
    const auto amount = validateValue(field, row.amount->text(), locale());
    if (!amount)
        return fail(row.amount, amount.error().text);
    if (amount->number < Decimal())
        return fail(row.amount, tr("Enter the amount that you pay, without a minus sign."));
    if (!row.from->text().isEmpty() && !row.from->value())
        return fail(row.from, row.from->errorText());
    const auto changeDate = row.changeDate->validate(row.from->date(), *row.error);
    if (!changeDate)
        return false;
    const bool isSameAmount = row.stored && row.stored->amount == amount->number;
    QList<Advance> added{
        {row.from->date(), amount->number, isSameAmount ? row.stored->currency : field.unit}};
    if (row.stored && changeDate->isValid()) {
        added.append({row.from->date(), row.stored->amount, row.stored->currency});
        added.first().from = *changeDate;
    }
    for (const Advance &advance : std::as_const(added)) {
        if (std::ranges::count(billing.advances, advance.from, &Advance::from) > 0)
            return fail(row.from, tr("Another advance starts on this day. Choose a different date."));
        insertSetting(billing.advances, advance);
    }
    return true;
}

/// Changes \p total if the user has edited it. Shows an error and returns false if the text is invalid.
bool AdvanceDialog::readTotal(ValueEdit *edit, std::optional<Quantity> &total)
{
    const TrackerField field = billedField(m_tracker);
    if (total && edit->text() == formatValue(field, *total, locale()))
        return true;
    total.reset();
    if (cleanText(*edit).isEmpty())
        return true;
    const auto value = validateValue(field, edit->text(), locale());
    if (value && value->number >= Decimal()) {
        total = *value;
        return true;
    }
    showMessage(value ? tr("Enter the total without a minus sign.") : value.error().text, edit);
    return false;
}

void AdvanceDialog::save()
{
    Billing billing = m_billing;
    billing.advances.clear();
    for (const Row &row : std::as_const(m_rows)) {
        if (!readRow(row, billing))
            return;
    }
    if (m_yearStart->date().isNull())
        return showMessage(m_yearStart->errorText(), m_yearStart);
    if (m_yearStart->date() != m_billing.yearOf(m_today).from)
        billing.yearStart = m_yearStart->date();
    billing.paymentCount = m_paymentCount->value();
    LastBill bill = m_billing.lastBillOn(m_today);
    bill.from = m_today;
    if (!readTotal(m_used, bill.used) || !readTotal(m_fedIn, bill.fedIn))
        return;
    billing.setLastBill(bill);
    Tracker edited = m_tracker;
    billing.writeTo(edited);
    Q_EMIT saveRequested(edited);
}

} // namespace daybook
