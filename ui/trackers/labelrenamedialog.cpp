#include "ui/trackers/labelrenamedialog.h"

#include "models/tracker/valuetext.h"
#include "sync/internal/textsearch.h"
#include "ui/editor/suggestionedit.h"
#include "ui/widgets/controls.h"

#include <QComboBox>
#include <QFormLayout>
#include <QLabel>
#include <QPushButton>

namespace daybook {

using namespace Qt::StringLiterals;

LabelRenameDialog::LabelRenameDialog(const Tracker &tracker, const QStringList &labels, const QString &label,
                                     QWidget *parent)
    : TrackerDialog(tr("Rename Label"), tr("&Rename"), parent),
      m_tracker(tracker),
      m_labels(labels + settingLabels(tracker)),
      m_form(new QFormLayout(new QWidget(this))),
      m_from(new SuggestionEdit),
      m_to(new SuggestionEdit),
      m_budget(new QComboBox),
      m_effect(createHintLabel())
{
    m_labels.removeDuplicates();
    m_from->setObjectName(u"oldLabelEdit"_s);
    m_from->setSuggestions(m_labels);
    m_from->setText(label);
    m_to->setObjectName(u"newLabelEdit"_s);
    if (const QString current = currentLabel(tracker, label); current != label)
        m_to->setText(current);
    m_budget->setObjectName(u"budgetComboBox"_s);
    m_form->setContentsMargins({});
    m_form->addRow(tr("&Label:"), m_from);
    m_form->addRow(tr("&New name:"), m_to);
    m_form->addRow(m_effect); // The list of suggestions must not cover the budget.
    m_form->addRow(tr("&Budget:"), m_budget);
    addWidget(m_form->parentWidget(), 1);
    updateEffect();
    resize(QSize(28, 14) * fontMetrics().height());
    (label.isEmpty() ? m_from : m_to)->setFocus();

    for (const SuggestionEdit *edit : {m_from, m_to})
        connect(edit, &QLineEdit::textChanged, this, &LabelRenameDialog::updateEffect);
    connect(this, &TrackerDialog::submitted, this, &LabelRenameDialog::submit);
}

void LabelRenameDialog::showError(const Error &error)
{
    if (error.code == unknownLabel)
        showMessage(tr("This tracker has no label “%1”. Choose one from the list.").arg(cleanText(*m_from)),
                    m_from);
    else
        TrackerDialog::showError(error);
}

QString LabelRenameDialog::budgetText(const Target &budget) const
{
    const QString amount =
        formatQuantity(m_tracker.visibleFields().constFirst(), budget.maximum.value_or(Quantity()), locale());
    return (budget.period == PeriodUnit::Week ? tr("%1 per week") : tr("%1 per month")).arg(amount);
}

void LabelRenameDialog::updateEffect()
{
    const LabelRename rename{cleanText(*m_from), cleanText(*m_to)};
    // Completing the new name to the old one would prevent a shorter name, and a change of case.
    QStringList others = m_labels;
    others.removeIf([&rename](const QString &label) { return foldCase(label) == foldCase(rename.from); });
    m_to->setSuggestions(others);
    const bool isMerge = others.contains(rename.to, Qt::CaseInsensitive);
    acceptButton().setText(isMerge ? tr("&Merge") : tr("&Rename"));
    m_effect->setText(
        isMerge ? tr("“%1” is in use, so the two labels become one, with their entries, budgets and "
                     "recurring entries.")
                      .arg(rename.to)
                : tr("All entries, budgets and recurring entries with this label get the new name. To merge "
                     "two labels, enter the other one."));

    const auto pair = rename.budgetPair(m_tracker);
    m_budget->clear();
    m_form->setRowVisible(m_budget, pair.has_value());
    if (!pair)
        return;
    using enum LabelRename::Budget;
    const QString keepText = tr("Keep that of “%1”: %2");
    if (const auto sum = pair->sum())
        m_budget->addItem(tr("Add both: %1").arg(budgetText(*sum)), int(Sum));
    m_budget->addItem(keepText.arg(rename.to, budgetText(pair->newBudget)), int(New));
    m_budget->addItem(keepText.arg(rename.from, budgetText(pair->oldBudget)), int(Old));
    // A budget that has arrived after the rename is a change of the same budget, and not a second one.
    if (currentLabel(m_tracker, rename.from) == rename.to)
        m_budget->setCurrentIndex(m_budget->findData(int(Old)));
}

void LabelRenameDialog::submit()
{
    LabelRename rename{cleanText(*m_from), cleanText(*m_to)};
    if (rename.from.isEmpty())
        return showMessage(tr("Enter the label to rename."), m_from);
    if (const QString problem = nameProblem(rename.to); !problem.isEmpty())
        return showMessage(problem, m_to);
    if (m_budget->count() > 0)
        rename.budget = LabelRename::Budget(m_budget->currentData().toInt());
    Q_EMIT renameRequested(rename);
}

} // namespace daybook
