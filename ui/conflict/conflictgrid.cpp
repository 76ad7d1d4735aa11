#include "ui/conflict/conflictgrid.h"

#include "ui/conflict/wrappingradiobutton.h"
#include "ui/presentation/entrytext.h"

#include <QButtonGroup>
#include <QGridLayout>
#include <QLabel>

#include <algorithm>
#include <utility>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

QLabel *createColumnHeader(const QString &text)
{
    auto *label = new QLabel(text);
    QFont font = label->font();
    font.setBold(true);
    label->setFont(font);
    return label;
}

/// Returns the lines that occur in both texts, or no lines if the texts differ only in their order.
QStringList commonLines(const QString &first, const QString &second)
{
    QStringList lines = first.split(u'\n');
    const QStringList others = second.split(u'\n');
    const qsizetype removedCount =
        lines.removeIf([&others](const QString &line) { return !others.contains(line); });
    return removedCount == 0 && lines.size() == others.size() ? QStringList() : lines;
}

QString withoutLines(const QString &text, const QStringList &omitted)
{
    if (omitted.isEmpty())
        return text;
    QStringList lines = text.split(u'\n');
    lines.removeIf([&omitted](const QString &line) { return omitted.contains(line); });
    return lines.isEmpty() ? u"–"_s : lines.join(u'\n');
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

void ConflictGrid::createFieldRows()
{
    QStringList covered;
    QWidget *previous = m_deletionRow.server;
    for (const Field &field : std::as_const(m_conflict.collection.fields)) {
        if (covered.contains(field.name))
            continue;
        Row &row = m_fieldRows.emplaceBack(createRow());
        row.fields = conflictUnit(m_conflict.collection, field.name);
        covered += row.fields;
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
    if (m_fieldRows.isEmpty())
        createFieldRows();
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
    for (Row &row : m_fieldRows) {
        const auto differ = [&row](const Fields &a, const Fields &b) {
            return std::ranges::any_of(differingFields(a, b),
                                       [&row](const QString &field) { return row.fields.contains(field); });
        };
        QStringList titledFields = row.fields;
        titledFields.removeIf([&](const QString &field) {
            // The tracker of an entry shares its row with the values, but rarely differs.
            return recordFieldTitle(m_conflict.collection, field).isEmpty() ||
                   (field == u"category" && local.value(field) == server.value(field));
        });
        const auto describe = [&](const Fields &fields) {
            QStringList values;
            for (const QString &field : std::as_const(titledFields))
                values += recordFieldText(m_conflict.collection, fields, field, m_trackers, locale());
            return values.join(u'\n');
        };
        QStringList titles;
        for (const QString &field : std::as_const(titledFields))
            titles += recordFieldTitle(m_conflict.collection, field);
        // The definition of a tracker has a line per field, and the equal lines would hide the differences.
        const QStringList omitted = holdsEntries(m_conflict.collection)
                                        ? QStringList()
                                        : commonLines(describe(local), describe(server));
        if (!omitted.isEmpty())
            titles += tr("(differences only)");
        const QString name = titles.join(u'\n');
        const QString localText = withoutLines(describe(local), omitted);
        const QString serverText = withoutLines(describe(server), omitted);
        row.name->setText(name);
        row.base->setText(base ? withoutLines(describe(*base), omitted) : QString());
        row.local->setPlainText(localText, tr("%1 on this device: %2").arg(name, localText));
        row.server->setPlainText(serverText, tr("%1 on the server: %2").arg(name, serverText));
        std::optional<Side> changedSide;
        if (base && !differ(*base, server))
            changedSide = Side::Local;
        else if (base && !differ(*base, local))
            changedSide = Side::Server;
        setRowActive(row, differ(local, server), changedSide);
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
    if (row.fields.isEmpty() || isDeleteConflict())
        return kept;
    const bool isLocal = kept == Side::Local;
    const auto resolution = makeResolution(m_conflict, isLocal ? KeptVersion::Local : KeptVersion::Remote);
    const QStringList merged =
        differingFields(*resolution->fields, isLocal ? *m_conflict.local : *m_conflict.remote);
    if (std::ranges::find_first_of(merged, row.fields) == merged.end())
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
    Fields fields = *m_conflict.remote;
    const QStringList conflicts = m_conflict.conflictingFields();
    for (const Row &row : m_fieldRows) {
        if (!row.isActive)
            continue;
        // A row with a conflict can also have changes that merge, such as the fields that both sides have
        // added.
        const bool isLocal = row.local->isChecked();
        const bool hasConflict = std::ranges::find_first_of(row.fields, conflicts) != row.fields.end();
        const auto merged =
            hasConflict ? makeResolution(m_conflict, isLocal ? KeptVersion::Local : KeptVersion::Remote)
                        : std::nullopt;
        const Fields chosen = merged && merged->fields ? *merged->fields
                              : isLocal                ? *m_conflict.local
                                                       : *m_conflict.remote;
        for (const QString &field : row.fields)
            fields.set(field, chosen.value(field));
    }
    return fields;
}

} // namespace daybook
