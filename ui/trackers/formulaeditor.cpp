#include "ui/trackers/formulaeditor.h"

#include "models/subjects/subject.h"
#include "models/tracker/calculator.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "sync/internal/widgets/themedicon.h"
#include "ui/editor/changedateedit.h"
#include "ui/editor/trackerdialog.h"
#include "ui/editor/unitinput.h"
#include "ui/editor/valueedit.h"
#include "ui/widgets/controls.h"

#include <QComboBox>
#include <QGridLayout>
#include <QLabel>
#include <QPushButton>
#include <QToolButton>

namespace daybook {

using namespace Qt::StringLiterals;

FormulaEditor::FormulaEditor(const Tracker &tracker, QDate today, QWidget *parent)
    : QWidget(parent),
      m_tracker(tracker),
      m_today(today),
      m_layout(new QVBoxLayout(this)),
      m_heading(new QLabel(tr("Calculated fields"))),
      m_addButton(createIconButton("add"_L1, tr("Add Ca&lculated Field"),
                                   tr("Compute a value from other fields, or name a constant")))
{
    m_layout->setContentsMargins({});
    m_layout->addWidget(m_heading);
    m_layout->addWidget(m_addButton, 0, Qt::AlignLeft);
    m_addButton->setObjectName(u"addFormulaButton"_s);
    for (const CalculatedField &field : tracker.calculatedFields)
        addRow(tracker, field);
    connect(m_addButton, &QPushButton::clicked, this, [this] {
        addRow({}, {uniqueKey(u"formula"_s, systemRandom())});
        m_rows.last().widget->show();
        m_rows.last().name->setFocus();
        Q_EMIT edited();
    });
    updateRows();
}

void FormulaEditor::showAllOptions()
{
    m_showsAllOptions = true;
    updateRows();
}

void FormulaEditor::addRow(const Tracker &tracker, const CalculatedField &field)
{
    const QString text = Calculator::formulaText(tracker, field, locale());
    QToolButton *removeButton = createToolButton(themedIcon("close"_L1), tr("Remove calculated field"));
    const Row row{field,
                  text,
                  new QWidget,
                  new QLineEdit(field.name),
                  new ValueEdit(text),
                  new QLineEdit(field.unit),
                  new QComboBox,
                  removeButton,
                  new ChangeDateEdit(m_today),
                  new InlineMessage,
                  createElidedLabel(u"formulaUnits"_s, QPalette::PlaceholderText)};
    row.name->setPlaceholderText(tr("Name"));
    row.formula->setPlaceholderText(tr("Number or formula"));
    row.unit->setPlaceholderText(tr("Unit"));
    for (int decimals = 0; decimals <= 3; ++decimals)
        row.decimals->addItem(tr("%n decimal(s)", nullptr, decimals));
    row.decimals->setCurrentIndex(field.decimals);
    row.error->setObjectName(u"formulaMessage"_s);

    auto *grid = new QGridLayout(row.widget);
    grid->setContentsMargins({});
    grid->setVerticalSpacing(2);
    m_layout->insertWidget(m_layout->count() - 1, row.widget);
    QWidget *previous = m_addButton;
    if (!m_rows.isEmpty())
        previous = m_rows.last().changeDate->appendToTabOrder(m_rows.last().removeButton);
    const auto addControl = [&](QWidget *control, const QString &objectName, const QString &accessibleName,
                                int column, int stretch) {
        control->setObjectName(objectName);
        control->setAccessibleName(accessibleName);
        control->setAccessibleDescription(field.name);
        grid->addWidget(control, 0, column);
        grid->setColumnStretch(column, stretch);
        setTabOrder(std::exchange(previous, control), control);
    };
    addControl(row.name, u"formulaNameEdit"_s, tr("Calculated field"), 0, 2);
    grid->addWidget(new QLabel(u"="_s), 0, 1);
    addControl(row.formula, u"formulaEdit"_s, row.formula->placeholderText(), 2, 5);
    addControl(row.unit, u"formulaUnitEdit"_s, tr("Unit"), 3, 2);
    addControl(row.decimals, u"formulaDecimalsComboBox"_s, tr("Decimals"), 4, 0);
    addControl(removeButton, u"removeFormulaButton"_s, removeButton->toolTip(), 5, 0);
    grid->addWidget(row.units, 1, 2, 1, 4);
    grid->addWidget(row.changeDate, 2, 0, 1, 6);
    row.changeDate->appendToTabOrder(removeButton);
    grid->addWidget(row.error, 3, 0, 1, 6);

    for (const QLineEdit *edit : {row.name, row.formula, row.unit}) {
        connect(edit, &QLineEdit::textEdited, row.error, &InlineMessage::clear);
        connect(edit, &QLineEdit::textEdited, this, &FormulaEditor::edited);
        connect(edit, &QLineEdit::textEdited, this, &FormulaEditor::updateUnits);
        if (tracker.stored.latestEntryAt)
            connect(edit, &QLineEdit::textChanged, this,
                    [row] { row.changeDate->setVisible(isConstantChanged(row)); });
    }
    connect(row.changeDate, &ChangeDateEdit::edited, row.error, &InlineMessage::clear);
    connect(row.decimals, &QComboBox::activated, this, &FormulaEditor::edited);
    connect(removeButton, &QToolButton::clicked, this, [this, widget = row.widget] {
        m_rows.removeIf([widget](const Row &other) { return other.widget == widget; });
        updateRows();
        m_addButton->setFocus();
        widget->hide();
        widget->deleteLater();
        Q_EMIT edited();
    });
    m_rows += row;
    updateRows();
}

void FormulaEditor::updateRows()
{
    m_heading->setHidden(m_rows.isEmpty());
    m_addButton->setVisible(m_showsAllOptions);
    m_addButton->setEnabled(m_rows.size() < maximumCalculatedFields);
    for (const Row &row : std::as_const(m_rows)) {
        row.decimals->setVisible(m_showsAllOptions);
        row.removeButton->setVisible(m_showsAllOptions);
    }
    updateUnits();
}

void FormulaEditor::setEditedFields(const QList<TrackerField> &fields)
{
    for (const TrackerField &field : fields) {
        if (TrackerField *stored = m_tracker.field(field.key))
            *stored = field;
    }
    // A formula that is not edited keeps its units, so its text must name them.
    for (Row &row : m_rows) {
        const QString text = Calculator::formulaText(m_tracker, row.field, locale());
        if (row.field.isConstant() || row.formula->text() != row.initialText || text == row.initialText)
            continue;
        row.initialText = text;
        row.formula->setText(text);
    }
    updateUnits();
}

/// Shows below each formula the units in which it reads its fields.
void FormulaEditor::updateUnits()
{
    m_tracker.calculatedFields.clear();
    for (const Row &row : std::as_const(m_rows))
        m_tracker.calculatedFields += typedField(row);
    for (const Row &row : std::as_const(m_rows)) {
        Tracker typed = m_tracker;
        const bool isValid = row.formula->text() == row.initialText ||
                             Calculator::setFormula(typed, row.field.key, row.formula->text(), locale(), {},
                                                    traitsOf(typed).heightKey);
        row.units->setText(isValid
                               ? Calculator::unitsText(typed, typed.calculatedField(row.field.key)->formula)
                               : QString());
        row.units->setHidden(row.units->text().isEmpty());
    }
}

/// Returns the field of \p row with its initial formula.
CalculatedField FormulaEditor::typedField(const Row &row)
{
    return {row.field.key,
            TrackerDialog::cleanText(*row.name),
            typedUnit(*row.unit, row.field.unit),
            row.decimals->currentIndex(),
            row.field.formula,
            row.field.constants};
}

bool FormulaEditor::isConstantChanged(const Row &row)
{
    return !row.field.constants.isEmpty() &&
           (row.formula->text() != row.initialText || typedUnit(*row.unit, row.field.unit) != row.field.unit);
}

bool FormulaEditor::applyTo(Tracker &tracker)
{
    const auto fail = [](const Row &row, QLineEdit *edit, const QString &text) {
        row.error->showError(text);
        edit->setFocus();
        return false;
    };
    QStringList names;
    for (const TrackerField &field : tracker.visibleFields())
        names += field.name;
    tracker.calculatedFields.clear();
    for (const Row &row : std::as_const(m_rows)) {
        row.error->clear();
        const CalculatedField field = typedField(row);
        if (const QString problem = TrackerDialog::nameProblem(field.name); !problem.isEmpty())
            return fail(row, row.name, problem);
        if (names.contains(field.name, Qt::CaseInsensitive))
            return fail(row, row.name, tr("Another field has this name. Choose a different name."));
        if (!checkTypedUnit(*row.unit, row.field.unit, *row.error))
            return false;
        names += field.name;
        tracker.calculatedFields += field;
    }
    // An unchanged text can have the former name of a field, and is not parsed again.
    for (const Row &row : std::as_const(m_rows)) {
        if (row.formula->text() == row.initialText && !isConstantChanged(row))
            continue;
        const QDate previousStart = row.field.constants.isEmpty() ? QDate() : row.field.constants.last().from;
        const auto from = row.changeDate->validate(previousStart, *row.error);
        if (!from)
            return false;
        const auto set = Calculator::setFormula(tracker, row.field.key, row.formula->text(), locale(), *from,
                                                traitsOf(tracker).heightKey);
        if (!set)
            return fail(row, row.formula, set.error().detail);
    }
    for (Row &row : m_rows) {
        if (const QString problem = Calculator(tracker, row.field.key).problem(); !problem.isEmpty()) {
            row.initialText.clear(); // Saving again confirms the formula for changed units.
            return fail(row, row.formula, problem);
        }
    }
    return true;
}

} // namespace daybook
