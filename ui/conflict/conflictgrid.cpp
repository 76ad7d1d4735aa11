#include "ui/conflict/conflictgrid.h"

#include "ui/conflict/wrappingradiobutton.h"
#include "ui/presentation/entrytext.h"

#include <QButtonGroup>
#include <QGridLayout>
#include <QLabel>

#include <algorithm>
#include <utility>

namespace daybook {

namespace {

constexpr std::array conflictFields = {EntryField::Value, EntryField::RecordedAt, EntryField::Category,
                                       EntryField::Note};

QLabel *createColumnHeader(const QString &text)
{
    auto *label = new QLabel(text);
    QFont font = label->font();
    font.setBold(true);
    label->setFont(font);
    return label;
}

} // namespace

ConflictGrid::ConflictGrid(QWidget *parent)
    : QWidget(parent),
      m_baseHeader(createColumnHeader(tr("Original")))
{
    auto *grid = new QGridLayout(this);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setHorizontalSpacing(fontMetrics().averageCharWidth() * 2);
    grid->addWidget(m_baseHeader, 0, 1);
    grid->addWidget(createColumnHeader(tr("Local")), 0, 2);
    grid->addWidget(createColumnHeader(tr("Server")), 0, 3);
    for (Row &row : m_fieldRows)
        addRow(grid, row);
    addRow(grid, m_deletionRow);
    for (const int column : {1, 2, 3})
        grid->setColumnStretch(column, 1);
    grid->setRowStretch(grid->rowCount(), 1);
}

void ConflictGrid::addRow(QGridLayout *grid, Row &row)
{
    const int gridRow = grid->rowCount();
    row = {new QLabel, new QLabel, new WrappingRadioButton, new WrappingRadioButton, new QButtonGroup(this)};
    row.name->setForegroundRole(QPalette::PlaceholderText);
    row.base->setTextFormat(Qt::PlainText);
    row.base->setWordWrap(true);
    row.base->setTextInteractionFlags(Qt::TextSelectableByMouse);
    // Align the labels with the padded text of the radio buttons.
    const int margin = fontMetrics().height() / 3;
    for (QLabel *label : {row.name, row.base})
        label->setContentsMargins(0, margin, 0, margin);
    grid->addWidget(row.name, gridRow, 0, Qt::AlignTop);
    grid->addWidget(row.base, gridRow, 1, Qt::AlignTop);
    grid->addWidget(row.local, gridRow, 2);
    grid->addWidget(row.server, gridRow, 3);
    row.group->addButton(row.local);
    row.group->addButton(row.server);
    connect(row.group, &QButtonGroup::buttonToggled, this, &ConflictGrid::selectionChanged);
}

void ConflictGrid::setConflict(const EntryConflict &conflict)
{
    m_conflict = conflict;
    m_baseHeader->setVisible(conflict.base.has_value());
    if (isDeleteConflict())
        showDeletionRow();
    else
        showFieldRows();
    Q_EMIT selectionChanged();
}

void ConflictGrid::showFieldRows()
{
    setRowActive(m_deletionRow, false);
    const EntryFields &local = *m_conflict.local;
    const EntryFields &server = *m_conflict.remote;
    const QList<EntryField> changedFields = differingFields(local, server);
    for (const EntryField field : conflictFields) {
        Row &row = m_fieldRows[static_cast<size_t>(field)];
        const QString name = fieldName(field);
        const QString localText = fieldText(local, field, locale());
        const QString serverText = fieldText(server, field, locale());
        row.name->setText(name);
        row.base->setText(m_conflict.base ? fieldText(*m_conflict.base, field, locale()) : QString());
        row.local->setPlainText(localText, tr("%1 on this device: %2").arg(name, localText));
        row.server->setPlainText(serverText, tr("%1 on the server: %2").arg(name, serverText));
        std::optional<Side> changedSide;
        if (m_conflict.base && !differingFields(*m_conflict.base, server).contains(field))
            changedSide = Side::Local;
        else if (m_conflict.base && !differingFields(*m_conflict.base, local).contains(field))
            changedSide = Side::Server;
        setRowActive(row, changedFields.contains(field), changedSide);
    }
}

void ConflictGrid::showDeletionRow()
{
    for (Row &row : m_fieldRows)
        setRowActive(row, false);
    const auto describe = [this](const std::optional<EntryFields> &side) {
        return side ? entryText(*side, locale()) : tr("Deleted");
    };
    const QString localText = describe(m_conflict.local);
    const QString serverText = describe(m_conflict.remote);
    m_deletionRow.base->setText(m_conflict.base ? describe(m_conflict.base) : QString());
    m_deletionRow.local->setPlainText(localText, tr("Entry on this device: %1").arg(localText));
    m_deletionRow.server->setPlainText(serverText, tr("Entry on the server: %1").arg(serverText));
    setRowActive(m_deletionRow, true);
}

void ConflictGrid::setRowActive(Row &row, bool isActive, std::optional<Side> initialSide)
{
    for (QWidget *widget : std::initializer_list<QWidget *>{row.name, row.base, row.local, row.server})
        widget->setVisible(isActive);
    if (std::exchange(row.isActive, isActive) != isActive)
        setRowSelection(row, initialSide);
}

void ConflictGrid::setRowSelection(const Row &row, std::optional<Side> side)
{
    row.group->setExclusive(false); // An exclusive group does not allow unchecking both buttons.
    row.local->setChecked(side == Side::Local);
    row.server->setChecked(side == Side::Server);
    row.group->setExclusive(true);
}

void ConflictGrid::selectAll(Side side)
{
    for (const Row &row : m_fieldRows)
        row.button(side)->setChecked(true);
    m_deletionRow.button(side)->setChecked(true);
}

void ConflictGrid::clearSelection()
{
    for (const Row &row : m_fieldRows)
        setRowSelection(row, {});
    setRowSelection(m_deletionRow, {});
}

bool ConflictGrid::isAllSelected(Side side) const
{
    const auto isSelected = [side](const Row &row) { return !row.isActive || row.button(side)->isChecked(); };
    return std::all_of(m_fieldRows.begin(), m_fieldRows.end(), isSelected) && isSelected(m_deletionRow);
}

bool ConflictGrid::isComplete() const
{
    const auto hasSelection = [](const Row &row) { return !row.isActive || row.group->checkedButton(); };
    return std::all_of(m_fieldRows.begin(), m_fieldRows.end(), hasSelection) && hasSelection(m_deletionRow);
}

std::optional<EntryFields> ConflictGrid::selectedFields() const
{
    if (isDeleteConflict())
        return m_deletionRow.local->isChecked() ? m_conflict.local : m_conflict.remote;
    EntryFields fields = *m_conflict.remote;
    for (const EntryField field : conflictFields) {
        const Row &row = m_fieldRows[static_cast<size_t>(field)];
        if (row.isActive && row.local->isChecked())
            copyField(fields, field, *m_conflict.local);
    }
    return fields;
}

} // namespace daybook
