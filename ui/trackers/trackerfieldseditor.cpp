#include "ui/trackers/trackerfieldseditor.h"

#include "models/tracker/valuetext.h"
#include "sync/widgets/support/accessibility.h"
#include "sync/widgets/support/inlinemessage.h"
#include "sync/widgets/support/themedicon.h"
#include "sync/widgets/support/widgetutils.h"
#include "ui/editor/entryvalidation.h"
#include "ui/editor/valueedit.h"
#include "ui/trackers/trackerdialog.h"

#include <QComboBox>
#include <QGridLayout>
#include <QLabel>
#include <QPushButton>
#include <QToolButton>

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

enum FieldGridColumn {
    FieldName,
    FieldUnit,
    FieldMinimum,
    FieldMaximum,
    FieldFormat,
    FieldRemove,
    FieldGridWidth
};

// The item data of the format box is the number of decimals, or one of these values.
constexpr int automaticFormat = -1;
constexpr int durationFormat = -2;

} // namespace

TrackerFieldsEditor::TrackerFieldsEditor(const QList<TrackerField> &fields, bool isStored, QWidget *parent)
    : QWidget(parent),
      m_isStored(isStored),
      m_grid(new QGridLayout),
      m_nameHeading(new QLabel(tr("Field"))),
      m_formatHeading(new QLabel(tr("Format"))),
      m_addButton(createIconButton("add"_L1, tr("&Add Field"), tr("Record another value with each entry")))
{
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->addLayout(m_grid);
    m_grid->setSpacing(6);
    int column = FieldName;
    for (QLabel *heading : {m_nameHeading, new QLabel(tr("Unit")), new QLabel(tr("Target minimum")),
                            new QLabel(tr("Target maximum")), m_formatHeading})
        m_grid->addWidget(heading, 0, column++);
    for (const TrackerField &field : fields)
        addRow(field);
    layout->addWidget(m_addButton, 0, Qt::AlignLeft);
    m_addButton->setObjectName(u"addFieldButton"_s);
    connect(m_addButton, &QPushButton::clicked, this, [this] {
        addRow({});
        m_rows.last().name->show();
        m_rows.last().name->setFocus();
        updateRows();
        Q_EMIT edited();
    });
    updateRows();
}

void TrackerFieldsEditor::showAllOptions()
{
    m_showsAllOptions = true;
    updateRows();
}

void TrackerFieldsEditor::addRow(const TrackerField &field)
{
    const qsizetype index = m_rows.size();
    const auto limitText = [&](const std::optional<Decimal> &limit) {
        return limit ? formatValue(field, *limit, locale()) : QString();
    };
    const Row row{.field = field,
                  .name = new QLineEdit(field.name),
                  .unit = new QLineEdit(field.unit),
                  .minimum = new ValueEdit(limitText(field.minimum)),
                  .maximum = new ValueEdit(limitText(field.maximum)),
                  .format = new QComboBox,
                  .removeButton = new QToolButton,
                  .removedNote = createWrappingLabel(),
                  .restoreButton = createIconButton("undo"_L1, tr("Restore"), tr("Show this field again")),
                  .error = new InlineMessage};

    row.format->addItem(tr("Automatic"), automaticFormat);
    row.format->addItem(tr("Whole number"), 0);
    for (int decimals = 1; decimals <= 3; ++decimals)
        row.format->addItem(tr("%n decimal(s)", nullptr, decimals), decimals);
    row.format->addItem(tr("Duration"), durationFormat);
    row.format->setCurrentIndex(
        row.format->findData(field.isDuration ? durationFormat : field.decimals.value_or(automaticFormat)));
    row.removeButton->setIcon(themedIcon("close"_L1));
    row.removeButton->setAutoRaise(true);
    row.removeButton->setToolTip(tr("Remove field"));
    row.removedNote->setForegroundRole(QPalette::PlaceholderText);
    row.removedNote->setText(tr("“%1” is removed. Entries keep its values.").arg(field.name));
    row.removedNote->setObjectName(u"removedFieldLabel"_s);
    row.error->setObjectName(u"fieldMessage"_s);

    // Each field has three grid rows: the controls, the note about its removal, and the error.
    const int gridRow = static_cast<int>(1 + 3 * index);
    QWidget *previous = m_rows.isEmpty() ? nullptr : m_rows.last().restoreButton;
    const auto addControl = [&](QWidget *control, const QString &objectName, const QString &accessibleName,
                                int column, int rowOffset = 0) {
        control->setObjectName(objectName);
        control->setAccessibleName(accessibleName);
        control->setAccessibleDescription(field.name);
        connect(row.name, &QLineEdit::textChanged, control, &QWidget::setAccessibleDescription);
        m_grid->addWidget(control, gridRow + rowOffset, column);
        if (QWidget *before = std::exchange(previous, control))
            setTabOrder(before, control);
    };
    addControl(row.name, u"fieldNameEdit"_s, tr("Field"), FieldName);
    addControl(row.unit, u"unitEdit"_s, tr("Unit"), FieldUnit);
    addControl(row.minimum, u"minimumEdit"_s, tr("Target minimum"), FieldMinimum);
    addControl(row.maximum, u"maximumEdit"_s, tr("Target maximum"), FieldMaximum);
    addControl(row.format, u"formatComboBox"_s, tr("Format"), FieldFormat);
    addControl(row.removeButton, u"removeFieldButton"_s, tr("Remove field"), FieldRemove);
    addControl(row.restoreButton, u"restoreFieldButton"_s, tr("Restore"), FieldFormat, 1);
    m_grid->addWidget(row.removedNote, gridRow + 1, FieldName, 1, FieldFormat);
    m_grid->addWidget(row.error, gridRow + 2, FieldName, 1, FieldGridWidth);

    for (QLineEdit *edit : {row.name, row.unit, row.minimum, row.maximum}) {
        edit->setPlaceholderText(edit == row.name ? tr("Name") : tr("None"));
        connect(edit, &QLineEdit::textEdited, row.error, &InlineMessage::clear);
        connect(edit, &QLineEdit::textEdited, this, &TrackerFieldsEditor::edited);
    }
    connect(row.format, &QComboBox::currentIndexChanged, this, &TrackerFieldsEditor::edited);
    connect(row.removeButton, &QToolButton::clicked, this, [this, index] { setRowHidden(index, true); });
    connect(row.restoreButton, &QPushButton::clicked, this, [this, index] { setRowHidden(index, false); });
    m_rows.append(row);
}

void TrackerFieldsEditor::setRowHidden(qsizetype index, bool isHidden)
{
    Row &row = m_rows[index];
    row.field.isHidden = isHidden;
    row.error->clear();
    updateRows();
    if (!isHidden) {
        row.name->setFocus();
    } else if (isRestorable(row)) {
        row.restoreButton->setFocus();
        announce(this, row.removedNote->text());
    } else {
        m_addButton->setFocus();
    }
    Q_EMIT edited();
}

void TrackerFieldsEditor::updateRows()
{
    const auto visibleCount =
        std::ranges::count_if(m_rows, [](const Row &row) { return !row.field.isHidden; });
    const bool showsNames = m_showsAllOptions || visibleCount > 1;
    const bool hasRoom = visibleCount < maximumTrackerFields;
    m_nameHeading->setVisible(showsNames);
    m_formatHeading->setVisible(m_showsAllOptions);
    m_addButton->setVisible(m_showsAllOptions);
    m_addButton->setEnabled(hasRoom);
    m_grid->setColumnStretch(FieldName, showsNames ? 3 : 0);
    for (const int column : {FieldUnit, FieldMinimum, FieldMaximum})
        m_grid->setColumnStretch(column, 2);
    for (const Row &row : std::as_const(m_rows)) {
        const bool isShown = !row.field.isHidden;
        const bool isPrimary = &row == &m_rows.constFirst();
        const bool offersRestore = !isShown && isRestorable(row) && m_showsAllOptions;
        row.name->setVisible(isShown && showsNames);
        for (QLineEdit *edit : {row.unit, row.minimum, row.maximum})
            edit->setVisible(isShown);
        row.format->setVisible(isShown && m_showsAllOptions);
        row.removeButton->setVisible(isShown && m_showsAllOptions && !isPrimary);
        row.removedNote->setVisible(offersRestore);
        row.restoreButton->setVisible(offersRestore);
        row.restoreButton->setEnabled(hasRoom);
    }
}

TrackerField TrackerFieldsEditor::withFormat(const Row &row)
{
    TrackerField field = row.field;
    const int format = row.format->currentData().toInt();
    field.isDuration = format == durationFormat;
    if (!field.isDuration)
        field.decimals = format == automaticFormat ? std::nullopt : std::optional(format);
    return field;
}

Result<std::optional<Decimal>> TrackerFieldsEditor::parseOptional(const QLineEdit &edit,
                                                                  const TrackerField &field,
                                                                  const std::optional<Decimal> &stored)
{
    const QString text = edit.text().trimmed();
    const QLocale locale = edit.locale();
    if (text.isEmpty())
        return std::optional<Decimal>();
    if (stored && text == formatValue(field, *stored, locale))
        return stored;
    const auto value = validateValue(field, text, locale);
    if (const auto *error = std::get_if<FieldError>(&value))
        return Error{ErrorKind::InvalidValue, error->text};
    return std::optional(std::get<Decimal>(value));
}

/// Returns the field that \p row describes, or shows an error.
std::optional<TrackerField> TrackerFieldsEditor::readRow(const Row &row, const QStringList &usedNames) const
{
    const auto fail = [&row](QLineEdit *edit, const QString &text) {
        row.error->showError(text);
        edit->show();
        edit->setFocus();
        return std::nullopt;
    };
    TrackerField field = withFormat(row);
    field.name = TrackerDialog::cleanText(*row.name);
    field.unit = TrackerDialog::cleanText(*row.unit);
    if (const QString problem = TrackerDialog::nameProblem(field.name); !problem.isEmpty())
        return fail(row.name, problem);
    if (usedNames.contains(field.name, Qt::CaseInsensitive))
        return fail(row.name, tr("Another field has this name. Choose a different name."));
    if (field.unit.toUcs4().size() > maximumUnitCodePoints)
        return fail(row.unit,
                    tr("The unit is too long. Shorten it to %1 characters.").arg(maximumUnitCodePoints));
    for (const auto &[edit, limit] :
         {std::pair(row.minimum, &field.minimum), std::pair(row.maximum, &field.maximum)}) {
        const auto value = parseOptional(*edit, field, *limit);
        if (!value)
            return fail(edit, value.error().detail);
        *limit = *value;
    }
    if (field.minimum && field.maximum && *field.minimum > *field.maximum)
        return fail(row.minimum, tr("The minimum is above the maximum. Correct or clear one of them."));
    return field;
}

bool TrackerFieldsEditor::applyTo(Tracker &tracker)
{
    for (const Row &row : std::as_const(m_rows))
        row.error->clear();
    tracker.fields.clear();
    QStringList names;
    // New fields are the last rows, so addField() sees all existing keys.
    for (const Row &row : std::as_const(m_rows)) {
        if (row.field.isHidden) {
            if (isRestorable(row))
                tracker.fields.append(row.field);
            continue;
        }
        const std::optional<TrackerField> field = readRow(row, names);
        if (!field)
            return false;
        names.append(field->name);
        if (field->key.isEmpty())
            tracker.addField(*field);
        else
            tracker.fields.append(*field);
    }
    return true;
}

} // namespace daybook
