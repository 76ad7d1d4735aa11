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

constexpr std::array allFields = {EntryField::Value, EntryField::RecordedAt, EntryField::Category,
                                  EntryField::Note};

QLabel *title(const QString &text)
{
    auto *label = new QLabel(text);
    QFont font = label->font();
    font.setBold(true);
    label->setFont(font);
    return label;
}

} // namespace

ConflictGrid::ConflictGrid(QWidget *parent) : QWidget(parent), m_beforeTitle(title(tr("Before")))
{
    auto *grid = new QGridLayout(this);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setHorizontalSpacing(fontMetrics().averageCharWidth() * 2);
    grid->addWidget(m_beforeTitle, 0, 1);
    grid->addWidget(title(tr("Here")), 0, 2);
    grid->addWidget(title(tr("On the server")), 0, 3);
    for (Line &line : m_fields)
        addLine(grid, line);
    addLine(grid, m_whole);
    for (const int side : {1, 2, 3})
        grid->setColumnStretch(side, 1);
    grid->setRowStretch(grid->rowCount(), 1);
}

void ConflictGrid::addLine(QGridLayout *grid, Line &line)
{
    const int row = grid->rowCount();
    line = {new QLabel, new QLabel, new TextChoice, new TextChoice, new QButtonGroup(this)};
    line.name->setForegroundRole(QPalette::PlaceholderText);
    line.before->setTextFormat(Qt::PlainText);
    line.before->setWordWrap(true);
    line.before->setTextInteractionFlags(Qt::TextSelectableByMouse);
    // In one line with the texts of the choices, which have room around them.
    const int room = fontMetrics().height() / 3;
    for (QLabel *label : {line.name, line.before})
        label->setContentsMargins(0, room, 0, room);
    grid->addWidget(line.name, row, 0, Qt::AlignTop);
    grid->addWidget(line.before, row, 1, Qt::AlignTop);
    grid->addWidget(line.mine, row, 2);
    grid->addWidget(line.theirs, row, 3);
    line.sides->addButton(line.mine);
    line.sides->addButton(line.theirs);
    connect(line.sides, &QButtonGroup::buttonToggled, this, &ConflictGrid::choiceChanged);
}

void ConflictGrid::setConflict(const EntryConflict &conflict)
{
    m_conflict = conflict;
    m_beforeTitle->setVisible(conflict.base.has_value());
    if (isWhole())
        showWhole();
    else
        showFields();
    Q_EMIT choiceChanged();
}

void ConflictGrid::showFields()
{
    setUsed(m_whole, false);
    const EntryFields &mine = *m_conflict.mine;
    const EntryFields &theirs = *m_conflict.theirs;
    const QList<EntryField> differing = differences(mine, theirs);
    for (const EntryField field : allFields) {
        Line &line = m_fields[static_cast<size_t>(field)];
        const QString name = fieldName(field);
        const QString here = fieldText(mine, field, locale());
        const QString there = fieldText(theirs, field, locale());
        line.name->setText(name);
        line.before->setText(m_conflict.base ? fieldText(*m_conflict.base, field, locale()) : QString());
        line.mine->setWords(here, tr("%1 as it is here: %2").arg(name, here));
        line.theirs->setWords(there, tr("%1 as it is on the server: %2").arg(name, there));
        std::optional<Side> only;
        if (m_conflict.base && !differences(*m_conflict.base, theirs).contains(field))
            only = Side::Mine;
        else if (m_conflict.base && !differences(*m_conflict.base, mine).contains(field))
            only = Side::Theirs;
        setUsed(line, differing.contains(field), only);
    }
}

void ConflictGrid::showWhole()
{
    for (Line &line : m_fields)
        setUsed(line, false);
    const auto words = [this](const std::optional<EntryFields> &side) {
        return side ? entryText(*side, locale()) : tr("Deleted");
    };
    const QString here = words(m_conflict.mine);
    const QString there = words(m_conflict.theirs);
    m_whole.before->setText(m_conflict.base ? words(m_conflict.base) : QString());
    m_whole.mine->setWords(here, tr("The entry as it is here: %1").arg(here));
    m_whole.theirs->setWords(there, tr("The entry as it is on the server: %1").arg(there));
    setUsed(m_whole, true);
}

void ConflictGrid::setUsed(Line &line, bool isUsed, std::optional<Side> first)
{
    for (QWidget *part : std::initializer_list<QWidget *>{line.name, line.before, line.mine, line.theirs})
        part->setVisible(isUsed);
    if (std::exchange(line.isUsed, isUsed) != isUsed)
        begin(line, first);
}

void ConflictGrid::begin(const Line &line, std::optional<Side> side)
{
    line.sides->setExclusive(false); // else one of them stays chosen
    line.mine->setChecked(side == Side::Mine);
    line.theirs->setChecked(side == Side::Theirs);
    line.sides->setExclusive(true);
}

void ConflictGrid::chooseAll(Side side)
{
    for (const Line &line : m_fields)
        line.of(side)->setChecked(true);
    m_whole.of(side)->setChecked(true);
}

void ConflictGrid::chooseNone()
{
    for (const Line &line : m_fields)
        begin(line, {});
    begin(m_whole, {});
}

bool ConflictGrid::isAll(Side side) const
{
    const auto is = [side](const Line &line) { return !line.isUsed || line.of(side)->isChecked(); };
    return std::all_of(m_fields.begin(), m_fields.end(), is) && is(m_whole);
}

bool ConflictGrid::isComplete() const
{
    const auto is = [](const Line &line) { return !line.isUsed || line.sides->checkedButton(); };
    return std::all_of(m_fields.begin(), m_fields.end(), is) && is(m_whole);
}

std::optional<EntryFields> ConflictGrid::chosen() const
{
    if (isWhole())
        return m_whole.mine->isChecked() ? m_conflict.mine : m_conflict.theirs;
    EntryFields fields = *m_conflict.theirs;
    for (const EntryField field : allFields) {
        const Line &line = m_fields[static_cast<size_t>(field)];
        if (line.isUsed && line.mine->isChecked())
            takeField(fields, field, *m_conflict.mine);
    }
    return fields;
}

} // namespace daybook
