#include "ui/editor/splitedit.h"

#include "models/tracker/valuetext.h"
#include "sync/internal/widgets/flowlayout.h"
#include "ui/editor/entryvalidation.h"
#include "ui/editor/suggestionedit.h"
#include "ui/editor/trackerdialog.h"
#include "ui/editor/valueedit.h"

#include <QEvent>
#include <QHBoxLayout>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

QString partLabelKey(qsizetype row) { return u"parts.%1.label"_s.arg(row); }
QString partAmountKey(qsizetype row) { return u"parts.%1.amount"_s.arg(row); }

} // namespace

bool SplitEdit::Row::isEmpty() const
{
    return label->text().trimmed().isEmpty() && amount->text().trimmed().isEmpty();
}

SplitEdit::SplitEdit(std::function<QStringList()> labels, QWidget *parent)
    : QWidget(parent),
      m_labels(std::move(labels))
{
    auto *flow = new FlowLayout;
    flow->setContentsMargins(0, 0, 0, 0);
    flow->setSpacing(fontMetrics().height() / 2);
    setLayout(flow);
    addRow();
    addRow();
}

void SplitEdit::addRow()
{
    const Row row{new SuggestionEdit, new ValueEdit};
    const qsizetype number = m_rows.size() + 1;
    row.label->setObjectName(u"splitLabel%1"_s.arg(number));
    row.label->setAccessibleName(tr("Label of part %1").arg(number));
    row.label->setPlaceholderText(tr("Label"));
    row.label->setInlineCompletionEnabled(true);
    row.label->installEventFilter(this);
    row.amount->setObjectName(u"splitAmount%1"_s.arg(number));
    row.amount->setAccessibleName(tr("Amount of part %1").arg(number));
    row.amount->setPlaceholderText(number == 1 ? tr("Amount") : tr("The rest"));
    auto *cell = new QWidget(this);
    auto *line = new QHBoxLayout(cell);
    line->setContentsMargins(0, 0, fontMetrics().height() / 2, 0);
    line->setSpacing(2);
    for (QLineEdit *edit : std::initializer_list<QLineEdit *>{row.label, row.amount}) {
        line->addWidget(edit);
        connect(edit, &QLineEdit::textEdited, this, &SplitEdit::edited);
        connect(edit, &QLineEdit::textChanged, this, &SplitEdit::updateRows);
    }
    layout()->addWidget(cell);
    if (!m_rows.isEmpty())
        setTabOrder(m_rows.last().amount, row.label);
    setTabOrder(row.label, row.amount);
    m_rows += row;
}

/// Shows the parts and one empty row, but at least two rows.
void SplitEdit::updateRows()
{
    if (!m_rows.last().isEmpty())
        addRow();
    bool isShown = false;
    for (qsizetype index = m_rows.size() - 1; index >= 0; --index) {
        const Row &row = m_rows.at(index);
        isShown = isShown || index < 2 || !m_rows.at(index - 1).isEmpty() || row.label->hasFocus() ||
                  row.amount->hasFocus();
        row.label->parentWidget()->setVisible(isShown);
    }
}

QMap<QString, QString> SplitEdit::texts() const
{
    QMap<QString, QString> texts;
    for (qsizetype index = 0; index < m_rows.size(); ++index) {
        if (m_rows[index].isEmpty())
            continue;
        texts[partLabelKey(index)] = m_rows[index].label->text();
        texts[partAmountKey(index)] = m_rows[index].amount->text();
    }
    return texts;
}

void SplitEdit::setTexts(const QMap<QString, QString> &texts)
{
    for (qsizetype index = 0; index < m_rows.size(); ++index) { // Each text can add a row.
        const Row row = m_rows.at(index);
        row.label->setText(texts.value(partLabelKey(index)));
        row.amount->setText(texts.value(partAmountKey(index)));
    }
}

void SplitEdit::setParts(const Tracker &tracker, const QList<TypedPart> &parts)
{
    const TrackerField field = tracker.spendingField() ? *tracker.spendingField() : TrackerField();
    QMap<QString, QString> texts;
    for (qsizetype index = 0; index < parts.size(); ++index) {
        texts[partLabelKey(index)] = parts[index].label;
        if (const auto &amount = parts[index].amount)
            texts[partAmountKey(index)] = formatValue(field, {*amount, field.unit}, locale());
    }
    setTexts(texts);
}

Result<EntryFields, SplitEdit::Problem> SplitEdit::applyTo(const Tracker &tracker,
                                                           const EntryFields &entry) const
{
    const TrackerField field{.key = {},
                             .name = tr("Amount"),
                             .unit = paymentOf(tracker, entry).value_or(Payment()).currency,
                             .spendingSign = 1};
    QList<Row> rows = m_rows;
    rows.removeIf(std::mem_fn(&Row::isEmpty));
    if (rows.isEmpty())
        return Problem{tr("Enter the parts of the payment, or uncheck Split."), &firstLabel()};
    QList<TypedPart> parts;
    for (const Row &row : std::as_const(rows)) {
        parts.append({TrackerDialog::cleanText(*row.label)});
        if (row.amount->text().trimmed().isEmpty())
            continue;
        const auto amount = validateValue(field, row.amount->text(), locale());
        if (!amount)
            return Problem{amount.error().text, row.amount};
        parts.last().amount = amount->number;
    }
    const auto split = withParts(tracker, entry, parts, locale());
    if (!split)
        return Problem{split.error().text, rows.at(split.error().part).amount};
    return *split;
}

QLineEdit &SplitEdit::firstLabel() const { return *m_rows.first().label; }

bool SplitEdit::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::FocusIn)
        static_cast<SuggestionEdit *>(watched)->setSuggestions(m_labels());
    return false;
}

} // namespace daybook
