#include "ui/importexport/csvmappingview.h"

#include "models/import/read/textencoding.h"
#include "ui/importexport/columnroleheader.h"
#include "ui/widgets/controls.h"

#include <QCheckBox>
#include <QComboBox>
#include <QGridLayout>
#include <QLabel>
#include <QTableWidget>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

constexpr int comboBoxesPerRow = 3;
constexpr int maxColumnWidthInCharacters = 36;

} // namespace

CsvMappingView::CsvMappingView(QWidget *parent)
    : QWidget(parent),
      m_grid(new QGridLayout(this)),
      m_rows(new QTableWidget),
      m_header(new ColumnRoleHeader(m_rows))
{
    Items encodings;
    for (const QByteArray &name : commonEncodings())
        encodings += {QString::fromLatin1(name), {.format = {.encoding = name}}};
    Items zones = {{tr("Automatic"), {.format = {.timeZone = u""_s}}},
                   {u"UTC"_s, {.format = {.timeZone = u"UTC"_s}}}};
    for (const QByteArray &id : QTimeZone::availableTimeZoneIds()) {
        if (id.contains('/'))
            zones += {QString::fromLatin1(id), {.format = {.timeZone = QString::fromLatin1(id)}}};
    }
    addComboBox(tr("&Dates:"), u"dates"_s,
                {{tr("Day, month, year"), {.format = {.dateOrder = DateOrder::DayFirst}}},
                 {tr("Month, day, year"), {.format = {.dateOrder = DateOrder::MonthFirst}}},
                 {tr("Year, month, day"), {.format = {.dateOrder = DateOrder::YearFirst}}}});
    addComboBox(tr("N&umbers:"), u"decimal"_s,
                {{tr("1,234.5"), {.format = {.decimalPoint = u'.'}}},
                 {tr("1.234,5"), {.format = {.decimalPoint = u','}}}});
    addComboBox(tr("Time &zone:"), u"zone"_s, zones);
    addComboBox(tr("Si&gns:"), u"signs"_s,
                {{tr("As in the file"), {.invertsSigns = false}}, {tr("Reversed"), {.invertsSigns = true}}});
    addComboBox(tr("&Table:"), u"table"_s, {});
    auto *advanced = new QCheckBox(tr("&Advanced"));
    advanced->setObjectName(u"advancedCheckBox"_s);
    m_grid->addWidget(advanced, 1, 5);
    m_comboBoxes.insert({}, nullptr); // Reserves that position.
    for (QComboBox *comboBox : {addComboBox(tr("En&coding:"), u"encoding"_s, encodings),
                                addComboBox(tr("Se&parator:"), u"separator"_s,
                                            {{tr("Comma"), {.format = {.separator = u','}}},
                                             {tr("Semicolon"), {.format = {.separator = u';'}}},
                                             {tr("Tab"), {.format = {.separator = u'\t'}}},
                                             {tr("Vertical bar"), {.format = {.separator = u'|'}}}})}) {
        setComboBoxVisible(comboBox, false);
        connect(advanced, &QCheckBox::toggled, this,
                [this, comboBox](bool isOn) { setComboBoxVisible(comboBox, isOn); });
    }
    m_comboBoxes.remove({});

    m_rows->setObjectName(u"fileTable"_s);
    m_rows->setAccessibleName(tr("Rows of the file"));
    m_rows->setHorizontalHeader(m_header);
    m_rows->setEditTriggers(QAbstractItemView::NoEditTriggers);
    m_rows->setSelectionMode(QAbstractItemView::NoSelection);
    m_rows->setTabKeyNavigation(false);
    m_rows->setCornerButtonEnabled(false);
    m_rows->setWordWrap(false);
    m_rows->setHorizontalScrollMode(QAbstractItemView::ScrollPerPixel);
    m_rows->verticalHeader()->setDefaultSectionSize(fontMetrics().lineSpacing() * 3 / 2);
    m_header->setMaximumSectionSize(fontMetrics().averageCharWidth() * maxColumnWidthInCharacters);
    m_grid->addWidget(m_rows, m_grid->rowCount(), 0, 1, -1);
    connect(m_header, &ColumnRoleHeader::roleChosen, this, [this](int column, ColumnRole role) {
        const ColumnIndex index{m_comboBoxes[u"table"_s]->currentData().toInt(), column};
        Q_EMIT changeChosen(roleChange({{index, role}}));
    });
    connect(m_header, &ColumnRoleHeader::columnFocused, this, [this](int column) {
        m_rows->scrollTo(m_rows->model()->index(std::max(0, m_rows->rowAt(0)), column));
    });
    setReport({});
}

QComboBox *CsvMappingView::addComboBox(const QString &label, const QString &name, const Items &items)
{
    auto *comboBox = new QComboBox;
    comboBox->setObjectName(name + "Combo"_L1);
    comboBox->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    comboBox->setMinimumContentsLength(6);
    comboBox->setPlaceholderText(tr("Automatic"));
    for (const auto &[text, change] : items)
        comboBox->addItem(text, QVariant::fromValue(change));
    const auto position = static_cast<int>(m_comboBoxes.size());
    const int column = position % comboBoxesPerRow * 2;
    m_grid->addWidget(createBuddyLabel(label, comboBox), position / comboBoxesPerRow, column, Qt::AlignRight);
    m_grid->addWidget(comboBox, position / comboBoxesPerRow, column + 1);
    m_grid->setColumnStretch(column + 1, 1);
    connect(comboBox, &QComboBox::activated, this, [this, comboBox, name] {
        if (name == u"table")
            showTable();
        else
            Q_EMIT changeChosen(comboBox->currentData().value<ImportOptions>());
    });
    return m_comboBoxes[name] = comboBox;
}

/// Selects the item for \p change in the combo box \p name. Adds a missing item if it has a \p text.
void CsvMappingView::select(const QString &name, const ImportOptions &change, const QString &text)
{
    QComboBox *comboBox = m_comboBoxes[name];
    const QVariant item = QVariant::fromValue(change);
    if (comboBox->findData(item) < 0 && !text.isEmpty())
        comboBox->addItem(text, item);
    comboBox->setCurrentIndex(comboBox->findData(item));
}

void CsvMappingView::setComboBoxVisible(QComboBox *comboBox, bool isVisible)
{
    comboBox->setVisible(isVisible);
    m_grid->itemAt(m_grid->indexOf(comboBox) - 1)->widget()->setVisible(isVisible);
}

void CsvMappingView::setReport(const ImportReport &report)
{
    QComboBox *table = m_comboBoxes[u"table"_s];
    const int shownTable = report.question ? report.question->table : table->currentData().toInt();
    const CsvFormat &format = report.format;
    select(u"encoding"_s, {.format = {.encoding = format.encoding}}, QString::fromLatin1(format.encoding));
    select(u"separator"_s, {.format = {.separator = format.separator}});
    select(u"decimal"_s, {.format = {.decimalPoint = format.decimalPoint}});
    select(u"dates"_s, {.format = {.dateOrder = format.dateOrder}});
    select(u"zone"_s, {.format = {.timeZone = format.timeZone}}, format.timeZone);
    select(u"signs"_s, {.invertsSigns = report.invertsSigns});
    m_tables = report.tables;
    table->clear();
    for (int i = 0; i < m_tables.size(); ++i) {
        if (m_tables[i].isSelected)
            table->addItem(m_tables[i].name, i);
    }
    table->setCurrentIndex(std::max(table->findData(shownTable), 0));
    setComboBoxVisible(table, m_tables.size() > 1);
    showTable();
}

void CsvMappingView::setEditable(bool isEditable)
{
    for (const auto &[name, comboBox] : m_comboBoxes.asKeyValueRange())
        comboBox->setEnabled(isEditable || name == u"table");
    m_header->setEnabled(isEditable);
}

void CsvMappingView::showTable()
{
    const ImportTable table = m_tables.value(m_comboBoxes[u"table"_s]->currentData().toInt());
    QStringList names = table.header;
    QStringList lines;
    for (const auto &[line, cells] : table.sampleRows) {
        lines += locale().toString(line);
        names.resize(std::max(names.size(), cells.size()));
    }
    m_rows->clear();
    m_rows->setColumnCount(static_cast<int>(names.size()));
    m_rows->setRowCount(static_cast<int>(lines.size()));
    m_rows->setHorizontalHeaderLabels(names);
    m_rows->setVerticalHeaderLabels(lines);
    for (int row = 0; row < lines.size(); ++row) {
        const QStringList &cells = table.sampleRows[row].second;
        for (int column = 0; column < cells.size(); ++column) {
            auto *item = new QTableWidgetItem(cells[column].simplified());
            if (table.roles.value(column) == ColumnRole::Ignored)
                item->setForeground(palette().placeholderText());
            m_rows->setItem(row, column, item);
        }
    }
    m_header->setRoles(table.roles);
}

} // namespace daybook
