#include "ui/editor/paymentinputs.h"

#include <QCheckBox>
#include <QLineEdit>
#include <QVBoxLayout>

namespace daybook {

using namespace Qt::StringLiterals;

PaymentInputs::PaymentInputs(const QString &namePrefix, SplitEdit &parts, QWidget *parent)
    : QWidget(parent),
      m_transfer(new QCheckBox(tr("Tran&sfer"))),
      m_split(new QCheckBox(tr("S&plit"))),
      m_parts(parts)
{
    m_transfer->setObjectName(namePrefix + "Transfer"_L1);
    m_transfer->setToolTip(
        tr("Money that moves between your own accounts counts neither as spending nor as income"));
    m_split->setObjectName(namePrefix + "Split"_L1);
    m_split->setToolTip(tr("Divide the payment among several labels"));
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(m_transfer);
    column->addWidget(m_split);
    m_parts.hide();

    for (const QCheckBox *box : {m_transfer, m_split}) {
        connect(box, &QCheckBox::toggled, this, [this] {
            m_split->setEnabled(!isTransfer());
            m_parts.setVisible(isSplit());
            Q_EMIT changed();
        });
    }
    connect(m_transfer, &QCheckBox::clicked, this, &PaymentInputs::transferClicked);
    connect(m_split, &QCheckBox::clicked, this, [this](bool isChecked) {
        if (isChecked)
            Q_EMIT splitStarted();
    });
}

bool PaymentInputs::isTransfer() const { return m_transfer->isChecked(); }

bool PaymentInputs::isSplit() const { return m_split->isChecked() && !isTransfer(); }

void PaymentInputs::startSplit(const QString &label)
{
    m_split->setChecked(true);
    if (m_parts.texts().isEmpty())
        m_parts.firstLabel().setText(label);
    m_parts.firstLabel().setFocus();
}

void PaymentInputs::setEntry(const Tracker &tracker, const EntryFields &entry)
{
    m_storedPayment = paymentOf(tracker, entry);
    m_parts.setParts(tracker, typedPartsOf(tracker, entry));
    m_storedParts = m_parts.texts();
    m_transfer->setChecked(m_storedPayment && m_storedPayment->kind == PaymentKind::Transfer);
    m_split->setChecked(!entry.parts.isEmpty());
}

QMap<QString, QString> PaymentInputs::texts() const
{
    QMap<QString, QString> texts = m_split->isChecked() ? m_parts.texts() : QMap<QString, QString>();
    if (isTransfer())
        texts[u"transfer"_s] = u"yes"_s;
    return texts;
}

void PaymentInputs::setTexts(const QMap<QString, QString> &texts)
{
    m_parts.setTexts(texts);
    m_transfer->setChecked(texts.contains(u"transfer"_s));
    m_split->setChecked(!m_parts.texts().isEmpty());
}

Result<EntryFields, SplitEdit::Problem> PaymentInputs::applyTo(const Tracker &tracker,
                                                               EntryFields entry) const
{
    if (!m_split->isChecked())
        entry.parts.clear();
    const auto payment = paymentOf(tracker, entry);
    if (isTransfer() && !payment)
        return SplitEdit::Problem{tr("Enter the amount of the transfer.")};
    if (isTransfer())
        return withPaymentKind(tracker, entry, PaymentKind::Transfer);
    const bool isUnchanged = !entry.parts.isEmpty() && m_parts.texts() == m_storedParts &&
                             payment.value_or(Payment()).amount == m_storedPayment.value_or(Payment()).amount;
    if (!isSplit() || isUnchanged)
        return entry;
    return m_parts.applyTo(tracker, entry);
}

} // namespace daybook
