#include "ui/trackers/trackerfieldseditor.h"

#include "models/subjects/subject.h"
#include "models/tracker/trackerrecord.h"
#include "models/tracker/valuetext.h"
#include "sync/internal/widgets/accessibility.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "sync/internal/widgets/themedicon.h"
#include "ui/editor/entryvalidation.h"
#include "ui/editor/suggestionedit.h"
#include "ui/editor/trackerdialog.h"
#include "ui/editor/unitinput.h"
#include "ui/editor/valueedit.h"
#include "ui/presentation/entrytext.h"
#include "ui/widgets/controls.h"

#include <QCheckBox>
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

/// The item data of the format box is a TrackerField::format(), or this text.
constexpr QLatin1StringView ratingFormat("rating");
/// The item data of the box for money is a TrackerField::spendingSign, or this number.
constexpr int incomeChoice = 2;

/// Returns the words of a rating, or its highest value if it has no words.
QString ratingScaleText(const TrackerField &field)
{
    constexpr int defaultHighestRating = 5;
    if (field.ratingWords.isEmpty())
        return QString::number(defaultHighestRating);
    const bool hasWords = !field.ratingWords.join(QString()).isEmpty();
    return hasWords ? field.ratingWords.join(u", "_s) : QString::number(field.ratingWords.size());
}

/// Returns the TrackerField::format() for a text like that of ratingScaleText().
QString ratingFormatFor(const QString &scale)
{
    const QString separator = scale.contains(u',') ? u"="_s : QString();
    return ratingFormat + separator + scale;
}

QString optionalValueText(const TrackerField &field, const std::optional<Quantity> &value,
                          const QLocale &locale)
{
    return value ? formatValue(field, *value, locale) : QString();
}

/// A limit counts check marks, and can lie between two ratings.
TrackerField asLimit(TrackerField field)
{
    if (field.type == FieldType::CheckMark || field.type == FieldType::Rating)
        field.setFormat(u"auto"_s);
    return field;
}

} // namespace

TrackerFieldsEditor::TrackerFieldsEditor(const Tracker &tracker, bool isStored, QWidget *parent)
    : QWidget(parent),
      m_traits(traitsOf(tracker)),
      m_initialKind(tracker.kind),
      m_isStored(isStored),
      m_kind(tracker.kind),
      m_grid(new QGridLayout),
      m_nameHeading(new QLabel(tr("Field"))),
      m_unitHeading(new QLabel(tr("Unit"))),
      m_formatHeading(new QLabel(tr("Format"))),
      m_addButton(createIconButton("add"_L1, tr("&Add Field"), tr("Record another value with each entry")))
{
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->addLayout(m_grid);
    m_grid->setSpacing(6);
    int column = FieldName;
    m_minimumHeading = new QLabel;
    m_maximumHeading = new QLabel;
    for (QLabel *heading :
         {m_nameHeading, m_unitHeading, m_minimumHeading, m_maximumHeading, m_formatHeading})
        m_grid->addWidget(heading, 0, column++);
    for (const TrackerField &field : tracker.fields)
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
    const auto limitText = [&](const std::optional<Quantity> &limit) {
        return optionalValueText(asLimit(field), limit, locale());
    };
    auto *unit = new SuggestionEdit;
    unit->setInlineCompletionEnabled(false); // "m" must not become "mi".
    unit->setText(field.unit);
    unit->setSuggestions(field.convertibleUnits());
    Row row{.field = field,
            .name = new QLineEdit(field.name),
            .unit = unit,
            .minimum = new ValueEdit(limitText(field.minimum)),
            .maximum = new ValueEdit(limitText(field.maximum)),
            .format = new QComboBox,
            .removeButton = createToolButton(themedIcon("close"_L1), tr("Remove field")),
            .removedNote = createHintLabel(tr("“%1” is removed. Entries keep its values.").arg(field.name)),
            .restoreButton = createIconButton("undo"_L1, tr("Restore"), tr("Show this field again")),
            .error = new InlineMessage,
            .shown = field};

    row.format->addItem(tr("Automatic"), u"auto"_s);
    row.format->addItem(tr("Whole number"), u"0"_s);
    for (int decimals = 1; decimals <= 3; ++decimals)
        row.format->addItem(tr("%n decimal(s)", nullptr, decimals), QString::number(decimals));
    row.format->addItem(tr("Duration"), u"duration"_s);
    row.format->addItem(tr("Check mark"), u"check"_s);
    row.format->addItem(tr("Rating"), ratingFormat);
    const QString format = field.type == FieldType::Rating ? ratingFormat : field.format();
    row.format->setCurrentIndex(row.format->findData(format));
    addOptions(row);
    row.removedNote->setObjectName(u"removedFieldLabel"_s);
    row.error->setObjectName(u"fieldMessage"_s);

    // Each field has four grid rows: the controls, the note about its removal, the options, and the error.
    const int gridRow = static_cast<int>(1 + 4 * index);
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
    addControl(row.minimum, u"minimumEdit"_s, {}, FieldMinimum);
    addControl(row.maximum, u"maximumEdit"_s, {}, FieldMaximum);
    addControl(row.format, u"formatComboBox"_s, tr("Format"), FieldFormat);
    addControl(row.removeButton, u"removeFieldButton"_s, tr("Remove field"), FieldRemove);
    for (QWidget *option : QWidgetList{row.kind, row.canRunBackward, row.spendingSign, row.ratingScale})
        option->setAccessibleDescription(field.name);
    m_grid->addWidget(row.options, gridRow + 2, FieldName, 1, FieldGridWidth);
    previous = chainTabOrder(previous, {row.kind, row.canRunBackward, row.spendingSign, row.ratingScale});
    addControl(row.restoreButton, u"restoreFieldButton"_s, tr("Restore"), FieldFormat, 1);
    m_grid->addWidget(row.removedNote, gridRow + 1, FieldName, 1, FieldFormat);
    m_grid->addWidget(row.error, gridRow + 3, FieldName, 1, FieldGridWidth);

    for (QLineEdit *edit : {row.name, row.unit, row.minimum, row.maximum}) {
        edit->setPlaceholderText(edit == row.name ? tr("Name") : tr("None"));
        connect(edit, &QLineEdit::textEdited, row.error, &InlineMessage::clear);
        connect(edit, &QLineEdit::textEdited, this, &TrackerFieldsEditor::edited);
    }
    const auto handleChange = [this, index] { handleFormatChange(index); };
    connect(row.unit, &QLineEdit::textChanged, this, handleChange);
    connect(row.ratingScale, &QLineEdit::textChanged, this, handleChange);
    connect(row.ratingScale, &QLineEdit::textEdited, row.error, &InlineMessage::clear);
    connect(row.canRunBackward, &QCheckBox::toggled, this, handleChange);
    for (const QComboBox *box : {row.format, row.kind, row.spendingSign})
        connect(box, &QComboBox::currentIndexChanged, this, handleChange);
    connect(row.removeButton, &QToolButton::clicked, this, [this, index] { setRowHidden(index, true); });
    connect(row.restoreButton, &QPushButton::clicked, this, [this, index] { setRowHidden(index, false); });
    m_rows.append(row);
}

void TrackerFieldsEditor::addOptions(Row &row)
{
    const TrackerField &field = row.field;
    row.kind = new QComboBox;
    row.kind->setObjectName(u"fieldKindComboBox"_s);
    row.kind->setAccessibleName(tr("Kind of this field"));
    row.kind->addItem(tr("Default kind"));
    row.kind->addItems(trackerKindTexts());
    row.kind->setCurrentIndex(field.aggregation ? static_cast<int>(*field.aggregation) + 1 : 0);
    row.canRunBackward = new QCheckBox(tr("Can run backward"));
    row.canRunBackward->setObjectName(u"canRunBackwardCheckBox"_s);
    row.canRunBackward->setChecked(field.canRunBackward);
    row.spendingSign = new QComboBox;
    row.spendingSign->setObjectName(u"spendingSignComboBox"_s);
    row.spendingSign->setAccessibleName(tr("Sign of spending"));
    row.spendingSign->addItem(tr("Spending is positive"), 1);
    row.spendingSign->addItem(tr("Spending is negative"), -1);
    row.spendingSign->addItem(tr("Income"), incomeChoice);
    row.spendingSign->setPlaceholderText(row.spendingSign->accessibleName());
    const int signChoice = field.isIncome ? incomeChoice : field.spendingSign;
    row.spendingSign->setCurrentIndex(row.spendingSign->findData(signChoice));
    row.ratingScale = new QLineEdit(ratingScaleText(field));
    row.ratingScale->setObjectName(u"ratingScaleEdit"_s);
    row.ratingScale->setAccessibleName(
        tr("The highest rating, or a word for each rating, separated by commas"));
    row.ratingScale->setPlaceholderText(row.ratingScale->accessibleName());
    row.ratingScale->setToolTip(row.ratingScale->accessibleName());
    row.options = new QWidget;
    auto *layout = new QHBoxLayout(row.options);
    layout->setContentsMargins(fontMetrics().height(), 0, 0, fontMetrics().height() / 3);
    for (QWidget *option : QWidgetList{row.kind, row.canRunBackward, row.spendingSign})
        layout->addWidget(option);
    layout->addWidget(row.ratingScale, 1);
    layout->addStretch();
}

void TrackerFieldsEditor::followField(QLineEdit &edit, const std::optional<Quantity> &stored,
                                      const TrackerField &before, const TrackerField &after)
{
    if (edit.text() == optionalValueText(before, stored, edit.locale()))
        edit.setText(optionalValueText(after, stored, edit.locale()));
}

void TrackerFieldsEditor::handleFormatChange(qsizetype index)
{
    Row &row = m_rows[index];
    const TrackerField before = std::exchange(row.shown, withFormat(row));
    followField(*row.minimum, row.field.minimum, asLimit(before), asLimit(row.shown));
    followField(*row.maximum, row.field.maximum, asLimit(before), asLimit(row.shown));
    if (index == 0)
        Q_EMIT primaryFieldChanged(before, row.shown);
    updateRows();
    Q_EMIT edited();
}

void TrackerFieldsEditor::setKind(TrackerKind kind)
{
    if (std::exchange(m_kind, kind) != kind)
        updateRows();
}

bool TrackerFieldsEditor::hasTotals() const
{
    return std::ranges::any_of(m_rows, [this](const Row &row) {
        return !row.field.isHidden && !isAveraged(Tracker{.kind = m_kind}.aggregationOf(row.shown));
    });
}

TrackerField TrackerFieldsEditor::leadingField() const
{
    return std::ranges::find(m_rows, false, [](const Row &row) { return row.field.isHidden; })->shown;
}

QList<TrackerField> TrackerFieldsEditor::shownFields() const
{
    QList<TrackerField> fields;
    for (const Row &row : m_rows)
        fields += row.shown;
    return fields;
}

bool TrackerFieldsEditor::hasMinimum() const
{
    return std::ranges::any_of(
        m_rows, [](const Row &row) { return !row.field.isHidden && !row.minimum->text().isEmpty(); });
}

bool TrackerFieldsEditor::hasOnlyBudgets() const
{
    QList<TrackerKind> kinds;
    for (const Row &row : m_rows) {
        if (!row.field.isHidden && !row.maximum->text().isEmpty())
            kinds += Tracker{.kind = m_kind}.aggregationOf(row.shown);
    }
    return !hasMinimum() && !kinds.isEmpty() && std::ranges::none_of(kinds, isAveraged);
}

bool TrackerFieldsEditor::isTargetChanged() const
{
    return std::ranges::any_of(m_rows, [this](const Row &row) {
        return row.minimum->text() != optionalValueText(asLimit(row.shown), row.field.minimum, locale()) ||
               row.maximum->text() != optionalValueText(asLimit(row.shown), row.field.maximum, locale());
    });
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

bool TrackerFieldsEditor::showsUnit(const Row &row) const
{
    const bool fits = m_showsAllOptions || row.shown.type == FieldType::Number;
    return !row.field.isHidden && (fits || !row.field.unit.isEmpty());
}

/// Returns true if \p row has an input for the Lower or the Upper limit. A stored or typed limit always has
/// one, so that the user can remove it.
bool TrackerFieldsEditor::showsLimit(const Row &row, SubjectTraits::Limits side) const
{
    if (row.field.isHidden)
        return false;
    const bool isLower = side == SubjectTraits::Limits::Lower;
    if ((isLower ? row.field.minimum : row.field.maximum) ||
        (isLower ? row.minimum : row.maximum)->isModified())
        return true;
    if (m_traits.hasPortions)
        return false;
    if (m_showsAllOptions || m_kind != m_initialKind)
        return true;
    return !row.shown.isIncome && (m_traits.limits == side || m_traits.limits == SubjectTraits::Limits::Both);
}

bool TrackerFieldsEditor::showsLimits() const
{
    return !m_minimumHeading->isHidden() || !m_maximumHeading->isHidden();
}

void TrackerFieldsEditor::updateHeadings()
{
    bool hasUnit = false;
    bool hasLowerLimit = false;
    bool hasUpperLimit = false;
    bool hasMoney = false;
    for (const Row &row : std::as_const(m_rows)) {
        hasUnit = hasUnit || showsUnit(row);
        hasLowerLimit = hasLowerLimit || showsLimit(row, SubjectTraits::Limits::Lower);
        hasUpperLimit = hasUpperLimit || showsLimit(row, SubjectTraits::Limits::Upper);
        hasMoney = hasMoney || (!row.field.isHidden && isCurrency(row.shown.unit));
    }
    const bool isRange = !hasTotals() && hasLowerLimit && hasUpperLimit;
    const QString totalLimitText = hasMoney ? tr("Budget (at most)") : tr("Limit (at most)");
    m_minimumHeading->setText(isRange ? tr("Range from") : tr("Goal (at least)"));
    m_maximumHeading->setText(isRange ? tr("Range to") : totalLimitText);
    const auto showColumn = [this](int column, QLabel *heading, bool isShown) {
        heading->setVisible(isShown);
        m_grid->setColumnStretch(column, isShown ? 2 : 0);
    };
    showColumn(FieldUnit, m_unitHeading, hasUnit);
    showColumn(FieldMinimum, m_minimumHeading, hasLowerLimit);
    showColumn(FieldMaximum, m_maximumHeading, hasUpperLimit);
}

void TrackerFieldsEditor::updateRows()
{
    const auto visibleCount =
        std::ranges::count_if(m_rows, [](const Row &row) { return !row.field.isHidden; });
    const bool showsNames = m_showsAllOptions || visibleCount > 1;
    const bool hasRoom = visibleCount < maximumTrackerFields;
    updateHeadings();
    m_nameHeading->setVisible(showsNames);
    m_formatHeading->setVisible(m_showsAllOptions);
    m_addButton->setVisible(m_showsAllOptions);
    m_addButton->setEnabled(hasRoom);
    m_grid->setColumnStretch(FieldName, showsNames ? 3 : 0);
    m_grid->setColumnStretch(FieldRemove, showsNames ? 0 : 3); // A single input must not fill the row.
    for (const Row &row : std::as_const(m_rows)) {
        const bool isShown = !row.field.isHidden;

        const bool offersRestore = !isShown && isRestorable(row) && m_showsAllOptions;
        row.name->setVisible(isShown && showsNames);
        row.minimum->setAccessibleName(m_minimumHeading->text());
        row.maximum->setAccessibleName(m_maximumHeading->text());
        row.unit->setVisible(showsUnit(row));
        row.minimum->setVisible(showsLimit(row, SubjectTraits::Limits::Lower));
        row.maximum->setVisible(showsLimit(row, SubjectTraits::Limits::Upper));
        row.format->setVisible(isShown && m_showsAllOptions);
        row.removeButton->setVisible(isShown && m_showsAllOptions && visibleCount > 1);
        const TrackerKind kind = Tracker{.kind = m_kind}.aggregationOf(row.shown);
        row.options->setVisible(isShown && m_showsAllOptions);
        row.kind->setVisible(visibleCount > 1 || row.shown.aggregation);
        row.canRunBackward->setVisible(kind == TrackerKind::Meter || row.field.canRunBackward);
        row.spendingSign->setVisible(kind == TrackerKind::Amount && isCurrency(row.shown.unit));
        row.ratingScale->setVisible(row.format->currentData() == QString(ratingFormat));
        row.removedNote->setVisible(offersRestore);
        row.restoreButton->setVisible(offersRestore);
        row.restoreButton->setEnabled(hasRoom);
    }
}

TrackerField TrackerFieldsEditor::withFormat(const Row &row)
{
    TrackerField field = row.field;
    const QString scale = TrackerDialog::cleanText(*row.ratingScale);
    const QString format = row.format->currentData().toString();
    field.setFormat(format == ratingFormat ? ratingFormatFor(scale) : format);
    field.unit = typedUnit(*row.unit, row.field.unit);
    const int kind = row.kind->currentIndex() - 1;
    field.aggregation = kind < 0 ? std::nullopt : std::optional(static_cast<TrackerKind>(kind));
    field.canRunBackward = row.canRunBackward->isChecked();
    field.isIncome = row.spendingSign->currentData().toInt() == incomeChoice;
    if (!field.isIncome)
        field.spendingSign = row.spendingSign->currentData().toInt();
    return field;
}

Result<std::optional<Quantity>> TrackerFieldsEditor::parseOptional(const QLineEdit &edit,
                                                                   const TrackerField &field,
                                                                   const std::optional<Quantity> &stored)
{
    const QString text = edit.text().trimmed();
    const QLocale locale = edit.locale();
    if (text.isEmpty())
        return std::optional<Quantity>();
    // A number without a unit looks unchanged if the user types it again for a field with a unit.
    const bool isRetyped = edit.isModified() && !field.toDisplay(stored);
    if (stored && !isRetyped && text == formatValue(field, *stored, locale))
        return stored;
    const auto value = validateValue(field, text, locale);
    if (!value)
        return Error{ErrorKind::InvalidValue, value.error().text};
    return std::optional(*value);
}

/// Returns the field of \p tracker that \p row describes, or shows an error.
std::optional<TrackerField> TrackerFieldsEditor::readRow(const Row &row, const Tracker &tracker) const
{
    const auto fail = [&row](QLineEdit *edit, const QString &text) {
        row.error->showError(text);
        edit->show();
        edit->setFocus();
        return std::nullopt;
    };
    TrackerField field = withFormat(row);
    field.name = TrackerDialog::cleanText(*row.name);
    if (row.format->currentData() == QString(ratingFormat) &&
        !TrackerField().setFormat(ratingFormatFor(TrackerDialog::cleanText(*row.ratingScale))))
        return fail(
            row.ratingScale,
            tr("Enter a number from 2 to %1, or 2 to %1 words separated by commas.").arg(maximumRating));
    if (const QString problem = TrackerDialog::nameProblem(field.name); !problem.isEmpty())
        return fail(row.name, problem);
    // Two devices may have added fields with the same name.
    const bool isRenamed = field.name != row.field.name;
    const auto hasName = [&](const Row &other) {
        return &other != &row && !other.field.isHidden &&
               TrackerDialog::cleanText(*other.name).compare(field.name, Qt::CaseInsensitive) == 0;
    };
    if (isRenamed && std::ranges::any_of(m_rows, hasName))
        return fail(row.name, tr("Another field has this name. Choose a different name."));
    if (!checkTypedUnit(*row.unit, row.field.unit, *row.error))
        return {};
    for (const auto &[edit, limit] :
         {std::pair(row.minimum, &field.minimum), std::pair(row.maximum, &field.maximum)}) {
        const auto value = parseOptional(*edit, asLimit(field), *limit);
        if (!value)
            return fail(edit, value.error().detail);
        *limit = *value;
    }
    if (field.upperLimit() && field.lowerLimit() > field.upperLimit())
        return fail(row.minimum, tr("The minimum is above the maximum. Correct or clear one of them."));
    if (rescalesRating(tracker, field))
        return fail(row.ratingScale,
                    tr("Another scale would change the meaning of the ratings in “%1”. Keep the "
                       "number of ratings, or add a new field.")
                        .arg(field.name));
    return field;
}

bool TrackerFieldsEditor::applyTo(Tracker &tracker)
{
    for (const Row &row : std::as_const(m_rows))
        row.error->clear();
    tracker.fields.clear();

    // New fields are the last rows, so addField() sees all existing keys.
    for (const Row &row : std::as_const(m_rows)) {
        if (row.field.isHidden) {
            if (isRestorable(row))
                tracker.fields.append(row.field);
            continue;
        }
        const std::optional<TrackerField> field = readRow(row, tracker);
        if (!field)
            return false;
        if (field->key.isEmpty())
            tracker.addField(*field);
        else
            tracker.fields.append(*field);
    }
    return true;
}

} // namespace daybook
