#include "ui/importexport/csvmappingview.h"

#include "models/import/parsers/textencoding.h"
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
        encodings += {QString::fromLatin1(name), QString::fromLatin1(name)};
    Items zones = {{tr("Automatic"), u""_s}, {u"UTC"_s, u"UTC"_s}};
    for (const QByteArray &id : QTimeZone::availableTimeZoneIds()) {
        if (id.contains('/'))
            zones += {QString::fromLatin1(id), QString::fromLatin1(id)};
    }
    addComboBox(tr("&Dates:"), u"dates"_s,
                {{tr("Day, month, year"), u"day-first"_s},
                 {tr("Month, day, year"), u"month-first"_s},
                 {tr("Year, month, day"), u"year-first"_s}});
    addComboBox(tr("N&umbers:"), u"decimal"_s, {{tr("1,234.5"), u"point"_s}, {tr("1.234,5"), u"comma"_s}});
    addComboBox(tr("Time &zone:"), u"zone"_s, zones);
    addComboBox(tr("Si&gns:"), u"signs"_s,
                {{tr("As in the file"), u"keep"_s}, {tr("Reversed"), u"reverse"_s}});
    addComboBox(tr("&Table:"), u"table"_s, {});
    auto *advanced = new QCheckBox(tr("&Advanced"));
    advanced->setObjectName(u"advancedCheckBox"_s);
    m_grid->addWidget(advanced, 1, 5);
    m_comboBoxes.insert({}, nullptr); // Reserves that position.
    for (QComboBox *comboBox : {addComboBox(tr("En&coding:"), u"encoding"_s, encodings),
                                addComboBox(tr("Se&parator:"), u"separator"_s,
                                            {{tr("Comma"), u"comma"_s},
                                             {tr("Semicolon"), u"semicolon"_s},
                                             {tr("Tab"), u"tab"_s},
                                             {tr("Vertical bar"), u"bar"_s}})}) {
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
        Q_EMIT optionChosen(u"role"_s, index.toString() + u'=' + columnRoleName(role));
    });
    connect(m_header, &ColumnRoleHeader::columnFocused, this, [this](int column) {
        m_rows->scrollTo(m_rows->model()->index(std::max(0, m_rows->rowAt(0)), column));
    });
    setReport({});
}

QComboBox *CsvMappingView::addComboBox(const QString &label, const QString &option, const Items &items)
{
    auto *comboBox = new QComboBox;
    comboBox->setObjectName(option + "Combo"_L1);
    comboBox->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    comboBox->setMinimumContentsLength(6);
    comboBox->setPlaceholderText(tr("Automatic"));
    for (const auto &[text, value] : items)
        comboBox->addItem(text, value);
    const auto position = static_cast<int>(m_comboBoxes.size());
    const int column = position % comboBoxesPerRow * 2;
    m_grid->addWidget(createBuddyLabel(label, comboBox), position / comboBoxesPerRow, column, Qt::AlignRight);
    m_grid->addWidget(comboBox, position / comboBoxesPerRow, column + 1);
    m_grid->setColumnStretch(column + 1, 1);
    connect(comboBox, &QComboBox::activated, this, [this, comboBox, option] {
        const QString value = comboBox->currentData().toString();
        if (option == u"table")
            showTable();

        else
            Q_EMIT optionChosen(option, value);
    });
    return m_comboBoxes[option] = comboBox;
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
    for (QComboBox *comboBox : std::as_const(m_comboBoxes))
        comboBox->setCurrentIndex(-1);
    auto options = report.format.toOptions();
    if (report.invertsSigns)
        options.emplaceBack(u"signs"_s, *report.invertsSigns ? u"reverse"_s : u"keep"_s);
    for (const auto &[option, value] : std::as_const(options)) {
        QComboBox *comboBox = m_comboBoxes[option];
        if (comboBox->findData(value) < 0)
            comboBox->addItem(value, value);
        comboBox->setCurrentIndex(comboBox->findData(value));
    }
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
    for (const auto &[option, comboBox] : m_comboBoxes.asKeyValueRange())
        comboBox->setEnabled(isEditable || option == u"table");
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
