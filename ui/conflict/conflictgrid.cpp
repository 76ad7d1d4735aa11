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
      m_grid(new QGridLayout(this)),
      m_baseHeader(createColumnHeader(tr("Original")))
{
    m_grid->setContentsMargins(0, 0, 0, 0);
    m_grid->setHorizontalSpacing(fontMetrics().averageCharWidth() * 2);
    m_grid->addWidget(m_baseHeader, 0, 1);
    m_grid->addWidget(createColumnHeader(tr("Local")), 0, 2);
    m_grid->addWidget(createColumnHeader(tr("Server")), 0, 3);
    m_deletionRow = createRow();
    for (const int column : {1, 2, 3})
        m_grid->setColumnStretch(column, 1);
}

ConflictGrid::Row ConflictGrid::createRow()
{
    const int gridRow = m_grid->rowCount();
    const Row row{
        new QLabel, new QLabel, new WrappingRadioButton, new WrappingRadioButton, new QButtonGroup(this), {}};
    row.name->setForegroundRole(QPalette::PlaceholderText);
    row.name->setTextFormat(Qt::PlainText);
    row.base->setTextFormat(Qt::PlainText);
    row.base->setWordWrap(true);
    row.base->setTextInteractionFlags(Qt::TextSelectableByMouse);
    // Align the labels with the padded text of the radio buttons.
    const int margin = fontMetrics().height() / 3;
    for (QLabel *label : {row.name, row.base})
        label->setContentsMargins(0, margin, 0, margin);
    m_grid->addWidget(row.name, gridRow, 0, Qt::AlignTop);
    m_grid->addWidget(row.base, gridRow, 1, Qt::AlignTop);
    m_grid->addWidget(row.local, gridRow, 2);
    m_grid->addWidget(row.server, gridRow, 3);
    row.group->addButton(row.local);
    row.group->addButton(row.server);
    connect(row.group, &QButtonGroup::buttonToggled, this, &ConflictGrid::selectionChanged);
    return row;
}

/// Appends a row for each of \p parts that has none.
void ConflictGrid::addFieldRows(const QList<ConflictPart> &parts)
{
    m_grid->setRowStretch(m_grid->rowCount() - 1, 0);
    QWidget *previous = m_fieldRows.isEmpty() ? m_deletionRow.server : m_fieldRows.last().server;
    for (const ConflictPart &part : parts) {
        if (std::ranges::count(m_fieldRows, part, &Row::part) > 0)
            continue;
        Row &row = m_fieldRows.emplaceBack(createRow());
        row.part = part;
        // New widgets would follow the buttons of the dialog in the tab order.
        for (QWidget *button : {row.local, row.server})
            setTabOrder(std::exchange(previous, button), button);
    }
    m_grid->setRowStretch(m_grid->rowCount(), 1);
}

void ConflictGrid::setConflict(const RecordConflict &conflict, const TrackerList &trackers)
{
    m_trackers = trackers;
    m_conflict = conflict;
    const auto merged = [&conflict](KeptVersion kept) {
        return makeResolution(conflict, kept).value_or(ConflictResolution()).fields.value_or(Fields());
    };
    m_merged = {{Side::Local, merged(KeptVersion::Local)}, {Side::Server, merged(KeptVersion::Remote)}};
    addFieldRows(ConflictPart::differencesIn(conflict));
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
    const Fields &local = *m_conflict.local;
    const Fields &server = *m_conflict.remote;
    const std::optional<Fields> &base = m_conflict.base;
    const QList<ConflictPart> parts = ConflictPart::differencesIn(m_conflict);
    for (Row &row : m_fieldRows) {
        const auto describe = [&](const Fields &side) {
            return row.part.text(m_conflict, side, m_trackers, locale());
        };
        const QString name = row.part.title(m_conflict);
        const QString localText = describe(local);
        const QString serverText = describe(server);
        row.name->setText(name);
        row.base->setText(base ? describe(*base) : QString());
        row.local->setPlainText(localText, tr("%1 on this device: %2").arg(name, localText));
        row.server->setPlainText(serverText, tr("%1 on the server: %2").arg(name, serverText));
        std::optional<Side> changedSide;
        if (base && !row.part.differs(*base, server))
            changedSide = Side::Local;
        else if (base && !row.part.differs(*base, local))
            changedSide = Side::Server;
        setRowActive(row, parts.contains(row.part), changedSide);
    }
}

void ConflictGrid::showDeletionRow()
{
    for (Row &row : m_fieldRows)
        setRowActive(row, false);
    const auto describe = [this](const std::optional<Fields> &side) {
        return side ? recordText(m_conflict.collection, *side, m_trackers, locale()) : tr("Deleted");
    };
    const QString localText = describe(m_conflict.local);
    const QString serverText = describe(m_conflict.remote);
    m_deletionRow.base->setText(m_conflict.base ? describe(m_conflict.base) : QString());
    m_deletionRow.local->setPlainText(localText, tr("On this device: %1").arg(localText));
    m_deletionRow.server->setPlainText(serverText, tr("On the server: %1").arg(serverText));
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

/// Returns the side whose values \p row has if the user keeps the side \p kept.
ConflictGrid::Side ConflictGrid::sideOfRow(const Row &row, Side kept) const
{
    if (isDeleteConflict())
        return kept;
    const bool isLocal = kept == Side::Local;
    const Fields &keptFields = isLocal ? *m_conflict.local : *m_conflict.remote;
    if (!row.part.differs(m_merged[kept], keptFields))
        return kept;
    return isLocal ? Side::Server : Side::Local;
}

void ConflictGrid::selectAll(Side side)
{
    for (const Row &row : m_fieldRows)
        row.button(sideOfRow(row, side))->setChecked(true);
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
    const auto isSelected = [this, side](const Row &row) {
        return !row.isActive || row.button(sideOfRow(row, side))->isChecked();
    };
    return std::all_of(m_fieldRows.begin(), m_fieldRows.end(), isSelected) && isSelected(m_deletionRow);
}

bool ConflictGrid::isComplete() const
{
    const auto hasSelection = [](const Row &row) { return !row.isActive || row.group->checkedButton(); };
    return std::all_of(m_fieldRows.begin(), m_fieldRows.end(), hasSelection) && hasSelection(m_deletionRow);
}

std::optional<Fields> ConflictGrid::selectedFields() const
{
    if (isDeleteConflict())
        return m_deletionRow.local->isChecked() ? m_conflict.local : m_conflict.remote;
    Fields fields = m_merged[Side::Server];
    for (const Row &row : m_fieldRows) {
        if (!row.isActive)
            continue;
        const Fields &chosen = row.local->isChecked() ? *m_conflict.local : *m_conflict.remote;
        fields = row.part.copied(chosen, fields);
    }
    return fields;
}

} // namespace daybook
