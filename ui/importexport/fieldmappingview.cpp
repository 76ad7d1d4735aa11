#include "ui/importexport/fieldmappingview.h"

#include "models/subjects/subject.h"
#include "sync/internal/widgets/widgetutils.h"
#include "ui/editor/suggestionedit.h"
#include "ui/presentation/entrytext.h"

#include <QCheckBox>
#include <QComboBox>
#include <QHeaderView>
#include <QScrollBar>
#include <QWheelEvent>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Each row needs several widgets. The tab Columns has all columns.
constexpr int maxListedSources = 100;
constexpr int maxVisibleChoices = 25;

enum MappingColumn { FieldColumn, SourceColumn, ExampleColumn, UnitColumn, KindColumn, ResultColumn };

/// Ignores the wheel, so that scrolling the list does not change a choice.
class ListComboBox final : public QComboBox
{
public:
    ListComboBox()
    {
        setFocusPolicy(Qt::StrongFocus);
        setMaxVisibleItems(maxVisibleChoices);
    }

protected:
    void wheelEvent(QWheelEvent *event) override { event->ignore(); }
};

/// Returns a change that gives \p columns the \p role, in addition to \p change.
ImportOptions withRole(const QList<ColumnIndex> &columns, ColumnRole role, ImportOptions change = {})
{
    for (const ColumnIndex &column : columns)
        change.columns[column].role = role;
    return change;
}

} // namespace

FieldMappingView::FieldMappingView(QStringList trackerNames, QWidget *parent)
    : QTreeWidget(parent),
      m_trackerNames(std::move(trackerNames))
{
    setObjectName(u"fieldList"_s);
    setAccessibleName(tr("Fields and their columns"));
    setHeaderLabels(
        {tr("Field"), tr("Comes From"), tr("Examples"), tr("Unit in File"), tr("Kind"), tr("Result")});
    setRootIsDecorated(false);
    setSelectionMode(QAbstractItemView::NoSelection);
    header()->setSectionsMovable(false);
    const int width = fontMetrics().averageCharWidth();
    for (int column = 0; const int characters : {20, 28, 25, 13, 19})
        header()->resizeSection(column++, width * characters);
}

void FieldMappingView::setReport(const ImportReport &report)
{
    const QWidget *focused = window()->focusWidget();
    const QString focusedName = m_controls.contains(focused) ? focused->objectName() : QString();
    const auto *edit = qobject_cast<const QLineEdit *>(focused);
    const QString unfinished = edit && edit->isModified() ? edit->text() : QString();
    const int position = verticalScrollBar()->value();
    for (QWidget *control : std::as_const(m_controls)) {
        control->disconnect(this);
        control->setObjectName({}); // The view deletes it later.
    }
    m_controls.clear();
    clear();

    m_tables = report.tables;
    for (const ImportSeries &series : report.series) {
        if (report.series.size() > 1 && topLevelItemCount() < maxListedSources)
            addTrackerRow(series);
        for (const ImportField &field : series.fields.mid(0, maxListedSources - topLevelItemCount()))
            addFieldRow(series, field);
    }
    const bool hasOneTable = std::ranges::count(m_tables, true, &ImportTable::isSelected) == 1;
    for (int table = 0; table < m_tables.size(); ++table) {
        const ImportTable &described = m_tables.at(table);
        if (described.isSelected && hasOneTable) {
            addRoleRow(table, described.roles.contains(ColumnRole::Day) ? ColumnRole::Day : ColumnRole::Time);
            addRoleRow(table, *columnRoleFromName(u"label"_s));
            addRoleRow(table, ColumnRole::Note);
            if (std::ranges::any_of(report.series, [](const ImportSeries &series) {
                    return traitsOf(series.tracker).hasPayments;
                }))
                addRoleRow(table, ColumnRole::Payee);
        }
        for (int column = 0; column < described.roles.size() && described.isSelected; ++column) {
            if (described.roles[column] == ColumnRole::Ignored && topLevelItemCount() < maxListedSources)
                addUnselectedRow({table, column});
        }
    }

    setEditable(m_isEditable);
    updateGeometry();
    doItemsLayout();
    verticalScrollBar()->setValue(position);
    if (QWidget *control = focusedName.isEmpty() ? nullptr : findChild<QWidget *>(focusedName)) {
        control->setFocus();
        if (auto *again = qobject_cast<QLineEdit *>(control); again && !unfinished.isEmpty()) {
            again->setText(unfinished);
            again->setModified(true);
        }
    }
}

void FieldMappingView::addTrackerRow(const ImportSeries &series)
{
    QTreeWidgetItem *item = addRow(tr("Into Tracker"), {});
    QFont bold = font();
    bold.setBold(true);
    item->setFont(FieldColumn, bold);
    auto *edit = new SuggestionEdit;
    edit->setInlineCompletionEnabled(false);
    edit->setSuggestions(m_trackerNames);
    edit->setText(series.tracker.title());
    edit->setCursorPosition(0);
    setControl(item, SourceColumn, edit, u"trackerEdit"_s);
    edit->setAccessibleName(tr("Tracker for “%1”").arg(series.name));
    onEdited(edit, [this, name = series.name](const QString &text) {
        // After an empty name, the preview restores the text.
        Q_EMIT changeChosen(text.isEmpty() ? ImportOptions() : trackerChange(name, text));
    });
}

void FieldMappingView::addFieldRow(const ImportSeries &series, const ImportField &field)
{
    QTreeWidgetItem *item = addRow(field.name, field.columns);
    if (field.isNew && declaredTraitsOf(series.tracker).isGeneric) {
        auto *name = new QLineEdit(field.name);
        name->setMaxLength(maximumTrackerNameCodePoints);
        name->setCursorPosition(0);
        setControl(item, FieldColumn, name, u"fieldEdit"_s);
        onEdited(name, [this, field](const QString &text) {
            FieldChoice choice{text, field.columns, field.until.has_value()};
            if (field.until)
                choice.columns += *field.until;
            Q_EMIT changeChosen(text.isEmpty() ? ImportOptions() : ImportOptions{.fields = {choice}});
        });
    }
    const auto chooseSource = [this, field](const QList<ColumnIndex> &chosen) {
        if (field.until && chosen == field.columns)
            return;
        if (!chosen.isEmpty() || field.columns.isEmpty() || field.columns.first().part > 0)
            Q_EMIT changeChosen({.fields = {{field.name, chosen}}});
        else
            Q_EMIT changeChosen(withRole(field.columns, ColumnRole::Ignored));
    };
    QComboBox *source = createSourceComboBox(series.table, field.columns, !field.until, chooseSource);
    if (field.until)
        source->setItemText(source->currentIndex(),
                            tr("%1 to %2").arg(source->currentText(), titleOf(*field.until)));
    setControl(item, SourceColumn, source, u"sourceCombo"_s);
    if (field.columns.isEmpty())
        return;

    const ColumnIndex column = field.columns.first();
    auto *unit = new QLineEdit(field.unit);
    unit->setMaxLength(maximumUnitCodePoints);
    unit->setPlaceholderText(tr("None"));
    setControl(item, UnitColumn, unit, u"unitEdit"_s);
    onEdited(unit, [this, column](const QString &text) {
        Q_EMIT changeChosen(columnChange(column, {.unit = text}));
    });
    if (field.isNew) {
        auto *kind = new ListComboBox;
        kind->addItems(trackerKindTexts());
        kind->setCurrentIndex(int(field.kind));
        setControl(item, KindColumn, kind, u"kindCombo"_s);
        connect(kind, &QComboBox::activated, this, [this, column](int index) {
            Q_EMIT changeChosen(columnChange(column, {.kind = TrackerKind(index)}));
        });
    } else {
        item->setText(KindColumn, trackerKindTexts().value(int(field.kind)));
    }
    const QString result =
        field.isNew && !series.isNewTracker ? tr("%1, in a new field").arg(field.effect) : field.effect;
    item->setText(ResultColumn, result);
    item->setToolTip(ResultColumn, plainToolTip(result));
}

void FieldMappingView::addRoleRow(int table, ColumnRole role)
{
    const QList<ColumnRole> &roles = m_tables.at(table).roles;
    QList<ColumnIndex> columns;
    for (int column = 0; column < roles.size(); ++column) {
        if (roles[column] == role || (role == ColumnRole::Note && isNoteRole(roles[column])))
            columns.append({table, column});
    }
    const auto chooseSource = [this, role, columns](const QList<ColumnIndex> &chosen) {
        // A column that no longer names the payee is still a part of the note.
        const ColumnRole formerRole = role == ColumnRole::Payee ? ColumnRole::Note : ColumnRole::Ignored;
        Q_EMIT changeChosen(withRole(chosen, role, withRole(columns, formerRole)));
    };
    QComboBox *comboBox = createSourceComboBox(table, columns, false, chooseSource);
    if (role == ColumnRole::Payee)
        comboBox->setItemText(0, tr("The whole note"));
    setControl(addRow(columnRoleTitle(role), columns), SourceColumn, comboBox, u"sourceCombo"_s);
}

void FieldMappingView::addUnselectedRow(ColumnIndex index)
{
    const ImportTable &table = m_tables.at(index.table);
    const bool hasNumbers = table.numberCounts.value(index.column) > 0;
    QTreeWidgetItem *item = addRow({}, {index});
    item->setText(SourceColumn, titleOf(index));
    item->setToolTip(SourceColumn, plainToolTip(titleOf(index)));
    item->setText(ResultColumn, tr("Not imported"));
    auto *checkBox = new QCheckBox(hasNumbers ? tr("New field") : tr("Add to note"));
    setControl(item, FieldColumn, checkBox, u"selectCheckBox"_s);
    checkBox->setAccessibleName(tr("Import “%1”").arg(titleOf(index)));
    connect(checkBox, &QCheckBox::clicked, this, [this, index, hasNumbers] {
        Q_EMIT changeChosen(withRole({index}, hasNumbers ? ColumnRole::Value : ColumnRole::Note));
    });
}

QTreeWidgetItem *FieldMappingView::addRow(const QString &title, const QList<ColumnIndex> &columns)
{
    auto *item = new QTreeWidgetItem(this, {title});
    for (const ColumnIndex &column : columns) {
        if (item->text(ExampleColumn).isEmpty())
            item->setText(ExampleColumn, m_tables.at(column.table).examplesOf(column.column, column.part));
    }
    item->setToolTip(ExampleColumn, plainToolTip(item->text(ExampleColumn)));
    return item;
}

/// Returns a combo box with all columns of \p table, which shows the current \p columns. If \p canCombine is
/// true, it also offers to add a column of numbers to them.
QComboBox *FieldMappingView::createSourceComboBox(int table, const QList<ColumnIndex> &columns,
                                                  bool canCombine, const SourceHandler &choose)
{
    const ImportTable &described = m_tables.at(table);
    QList<QList<ColumnIndex>> choices(1);
    QList<QList<ColumnIndex>> combinations;
    if (columns.size() > 1)
        combinations += columns;
    for (int column = 0; column < described.header.size(); ++column) {
        const int count = described.numberCounts.value(column);
        const int partCount = count > 1 ? count : 0;
        for (int part = std::min(partCount, 1); part <= partCount; ++part)
            choices.append(QList{ColumnIndex{table, column, part}});
        if (canCombine && count == 1 && !columns.isEmpty() && !columns.contains(choices.last().first()))
            combinations += columns + choices.last();
    }
    choices += combinations;

    auto *comboBox = new ListComboBox;
    for (const QList<ColumnIndex> &choice : std::as_const(choices)) {
        QStringList titles;
        for (const ColumnIndex &column : choice)
            titles += titleOf(column);
        comboBox->addItem(choice.isEmpty() ? tr("No column") : titles.join(u" + "_s));
    }
    comboBox->setCurrentIndex(int(std::max<qsizetype>(choices.indexOf(columns), 0)));
    comboBox->view()->setMinimumWidth(comboBox->view()->sizeHintForColumn(0) + comboBox->sizeHint().height());
    connect(comboBox, &QComboBox::activated, this,
            [choices, choose](int index) { choose(choices.at(index)); });
    return comboBox;
}

void FieldMappingView::onEdited(QLineEdit *edit, const std::function<void(const QString &)> &apply)
{
    connect(edit, &QLineEdit::editingFinished, this, [edit, apply] {
        if (!edit->isModified())
            return;
        edit->setModified(false);
        apply(edit->text().trimmed());
    });
}

void FieldMappingView::setControl(QTreeWidgetItem *item, int column, QWidget *control, const QString &name)
{
    control->setObjectName(name + QString::number(indexOfTopLevelItem(item)));
    control->setAccessibleName(tr("%1: %2").arg(item->text(FieldColumn), headerItem()->text(column)));
    item->setSizeHint(ResultColumn, ListComboBox().sizeHint());
    setItemWidget(item, column, control);
    setTabOrder(m_controls.isEmpty() ? this : m_controls.last(), control);
    m_controls += control;
}

QString FieldMappingView::titleOf(ColumnIndex index) const
{
    const ImportTable &table = m_tables.at(index.table);
    QString title = table.titleOf(index.column);
    if (index.part > 0)
        title = tr("%1, number %2").arg(title).arg(index.part);
    if (std::ranges::count(m_tables, true, &ImportTable::isSelected) > 1)
        title = tr("%1 in %2").arg(title, table.name.simplified());
    return title;
}

void FieldMappingView::setEditable(bool isEditable)
{
    m_isEditable = isEditable;
    for (QWidget *control : std::as_const(m_controls))
        control->setEnabled(isEditable);
}

QSize FieldMappingView::sizeHint() const
{
    constexpr int maxVisibleRows = 9;
    const int rowHeight = std::max(sizeHintForRow(0), fontMetrics().lineSpacing());
    return {QTreeWidget::sizeHint().width(),
            header()->sizeHint().height() + rowHeight * std::clamp(topLevelItemCount(), 1, maxVisibleRows) +
                rowHeight / 2};
}

QSize FieldMappingView::minimumSizeHint() const
{
    return QTreeWidget::minimumSizeHint().boundedTo(sizeHint());
}

} // namespace daybook
