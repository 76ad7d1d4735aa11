#include "ui/importexport/csvmappingview.h"

#include "models/io/textencoding.h"
#include "ui/importexport/columnroleheader.h"

#include <QComboBox>
#include <QGridLayout>
#include <QLabel>
#include <QTableWidget>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

constexpr int comboBoxesPerRow = 3;
constexpr int maxColumnWidthInCharacters = 36;

/// Selects the item with \p data, and adds it if it is missing. Selects nothing if \p data is invalid.
void selectItemData(QComboBox *comboBox, const QVariant &data)
{
    if (!data.toString().isEmpty() && comboBox->findData(data) < 0)
        comboBox->addItem(data.toString(), data);
    comboBox->setCurrentIndex(data.isValid() ? comboBox->findData(data) : -1);
}

} // namespace

CsvMappingView::CsvMappingView(QWidget *parent)
    : QWidget(parent),
      m_grid(new QGridLayout(this)),
      m_rows(new QTableWidget),
      m_header(new ColumnRoleHeader(m_rows))
{
    CsvFormat &format = m_options.format;
    QList<std::pair<QString, QVariant>> encodings;
    for (const QByteArray &name : commonEncodings())
        encodings += {QString::fromLatin1(name), QString::fromLatin1(name)};
    QList<std::pair<QString, QVariant>> zones = {{tr("Automatic"), u""_s}, {u"UTC"_s, u"UTC"_s}};
    for (const QByteArray &id : QTimeZone::availableTimeZoneIds()) {
        if (id.contains('/'))
            zones += {QString::fromLatin1(id), QString::fromLatin1(id)};
    }
    m_encoding =
        addComboBox(tr("En&coding:"), u"encodingCombo"_s, encodings,
                    [&format](const QVariant &choice) { format.encoding = choice.toString().toLatin1(); });
    m_separator = addComboBox(tr("Se&parator:"), u"separatorCombo"_s,
                              {{tr("Comma"), QChar(u',')},
                               {tr("Semicolon"), QChar(u';')},
                               {tr("Tab"), QChar(u'\t')},
                               {tr("Vertical bar"), QChar(u'|')}},
                              [this](const QVariant &choice) {
                                  m_options.format.separator = choice.toChar();
                                  m_options.roles.clear(); // The file has other columns now.
                              });
    m_decimalPoint = addComboBox(
        tr("N&umbers:"), u"decimalPointCombo"_s, {{tr("1,234.5"), QChar(u'.')}, {tr("1.234,5"), QChar(u',')}},
        [&format](const QVariant &choice) { format.decimalPoint = choice.toChar(); });
    m_dateOrder = addComboBox(
        tr("&Dates:"), u"dateOrderCombo"_s,
        {{tr("Day, month, year"), int(DateOrder::DayFirst)},
         {tr("Month, day, year"), int(DateOrder::MonthFirst)},
         {tr("Year, month, day"), int(DateOrder::YearFirst)}},
        [&format](const QVariant &choice) { format.dateOrder = static_cast<DateOrder>(choice.toInt()); });
    m_timeZone = addComboBox(tr("Time &zone:"), u"timeZoneCombo"_s, zones,
                             [&format](const QVariant &choice) { format.timeZone = choice.toString(); });
    m_signs =
        addComboBox(tr("Si&gns:"), u"signsCombo"_s, {{tr("As in the file"), false}, {tr("Reversed"), true}},
                    [this](const QVariant &choice) { m_options.invertsSigns = choice.toBool(); });
    m_table = addComboBox(tr("&Table:"), u"tableCombo"_s, {}, {});
    connect(m_table, &QComboBox::activated, this, &CsvMappingView::showTable);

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
    m_grid->setContentsMargins(0, 0, 0, 0);
    m_grid->addWidget(m_rows, m_grid->rowCount(), 0, 1, -1);
    connect(m_header, &ColumnRoleHeader::roleChosen, this, [this](int column, ColumnRole role) {
        setRole({m_table->currentIndex(), column}, role);
        Q_EMIT optionsChanged();
    });
    connect(m_header, &ColumnRoleHeader::columnFocused, this, [this](int column) {
        m_rows->scrollTo(m_rows->model()->index(std::max(0, m_rows->rowAt(0)), column));
    });
    setReport({});
}

/// If \p apply is set, it receives the data of the item that the user has chosen.
QComboBox *CsvMappingView::addComboBox(const QString &label, const QString &name,
                                       const QList<std::pair<QString, QVariant>> &items,
                                       const std::function<void(const QVariant &)> &apply)
{
    auto *comboBox = new QComboBox;
    comboBox->setObjectName(name);
    comboBox->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    comboBox->setMinimumContentsLength(6);
    for (const auto &[text, itemData] : items)
        comboBox->addItem(text, itemData);
    comboBox->setCurrentIndex(-1);
    auto *caption = new QLabel(label);
    caption->setBuddy(comboBox);
    const auto position = static_cast<int>(m_formatComboBoxes.size());
    const int column = position % comboBoxesPerRow * 2;
    m_grid->addWidget(caption, position / comboBoxesPerRow, column, Qt::AlignRight);
    m_grid->addWidget(comboBox, position / comboBoxesPerRow, column + 1);
    m_grid->setColumnStretch(column + 1, 1);
    if (apply)
        connect(comboBox, &QComboBox::activated, this, [this, comboBox, apply] {
            apply(comboBox->currentData());
            Q_EMIT optionsChanged();
        });
    m_formatComboBoxes += comboBox;
    return comboBox;
}

void CsvMappingView::setReport(const ImportReport &report)
{
    const CsvFormat &format = report.format;
    selectItemData(m_encoding, QString::fromLatin1(format.encoding));
    selectItemData(m_separator, format.separator ? *format.separator : QVariant());
    selectItemData(m_decimalPoint, format.decimalPoint ? *format.decimalPoint : QVariant());
    selectItemData(m_dateOrder, format.dateOrder ? int(*format.dateOrder) : QVariant());
    selectItemData(m_timeZone, format.timeZone);
    selectItemData(m_signs, report.invertsSigns);
    m_tables = report.tables;
    m_question = report.question;
    m_answers = m_question ? answersTo(*m_question) : QList<Answer>();

    const int shownTable = m_question ? m_question->column.table : m_table->currentIndex();
    m_table->clear();
    for (qsizetype i = 0; i < m_tables.size(); ++i)
        m_table->addItem(tr("%1 of %2").arg(i + 1).arg(m_tables.size()));
    m_table->setCurrentIndex(shownTable < m_tables.size() ? std::max(shownTable, 0) : 0);
    m_table->setVisible(m_tables.size() > 1);
    m_grid->itemAt(m_grid->indexOf(m_table) - 1)->widget()->setVisible(m_tables.size() > 1);
    showTable();
}

void CsvMappingView::setEditable(bool isEditable)
{
    for (QComboBox *comboBox : std::as_const(m_formatComboBoxes))
        comboBox->setEnabled(isEditable || comboBox == m_table);
    m_header->setEnabled(isEditable);
}

void CsvMappingView::showTable()
{
    const ImportTable table = m_tables.value(m_table->currentIndex());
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

void CsvMappingView::setRole(const ColumnIndex &index, ColumnRole role)
{
    if (!isRepeatableRole(role))
        m_options.roles.removeIf(
            [&](const auto &other) { return other.key().table == index.table && *other == role; });
    m_options.roles[index] = role;
    if (role == ColumnRole::Direction) // Lets the user correct an answer.
        m_options.directions.clear();
}

QString CsvMappingView::questionText() const
{
    using enum ImportQuestion::Topic;
    QString step;
    switch (m_question->topic) {
    case Encoding: step = tr("Confirm the encoding, or choose another one above."); break;
    case DecimalPoint: step = tr("Choose the number format."); break;
    case DateOrder: step = tr("Choose the date format."); break;
    case TimeColumn:
        step = tr("Choose “%1” above the column with the dates.")
                   .arg(ColumnRoleHeader::roleTitle(ColumnRole::Time));
        break;
    case ValueColumn:
        step = tr("Choose “%1” above the column with the values.")
                   .arg(ColumnRoleHeader::roleTitle(ColumnRole::Value));
        break;
    case Role: step = tr("Choose the role of the column."); break;
    case Direction: step = tr("Choose its meaning."); break;
    case Sign: step = tr("Reverse the signs to import payments as positive amounts."); break;
    case Tracker: step = tr("Choose another tracker, or enter a new name."); break;
    }
    return m_question->text + u' ' + step;
}

QList<CsvMappingView::Answer> CsvMappingView::answersTo(const ImportQuestion &question)
{
    using Topic = ImportQuestion::Topic;
    QList<Answer> list;
    const auto addRole = [&](ColumnRole role, const QString &text = {}) {
        list += {text.isEmpty() ? ColumnRoleHeader::roleTitle(role) : text,
                 [this, column = question.column, role] {
                     setRole(column, role);
                     Q_EMIT optionsChanged();
                 }};
    };
    const auto addItem = [&list](QComboBox *comboBox, int index, const QString &text) {
        list += {text, [comboBox, index] {
                     comboBox->setCurrentIndex(index);
                     Q_EMIT comboBox->activated(index);
                 }};
    };
    if (question.topic == Topic::Encoding)
        addItem(m_encoding, m_encoding->currentIndex(), tr("Use This Encoding"));
    if (QComboBox *comboBox = question.topic == Topic::DecimalPoint ? m_decimalPoint
                              : question.topic == Topic::DateOrder  ? m_dateOrder
                              : question.topic == Topic::Sign       ? m_signs
                                                                    : nullptr) {
        for (int i = 0; i < comboBox->count(); ++i)
            addItem(comboBox, i, comboBox->itemText(i));
    }
    for (const QString &name : question.topic == Topic::Role ? question.choices : QStringList())
        addRole(*columnRoleFromName(name));
    if (question.topic == Topic::Direction) {
        for (const int sign : {-1, 1})
            list += {ColumnRoleHeader::roleTitle(sign < 0 ? ColumnRole::Debit : ColumnRole::Credit),
                     [this, text = question.choices.first(), sign] {
                         m_options.directions[text] = sign;
                         Q_EMIT optionsChanged();
                     }};
        addRole(ColumnRole::Note, tr("Use Column as Note"));
    }
    return list;
}

QStringList CsvMappingView::answers() const
{
    QStringList texts;
    for (const Answer &candidate : m_answers)
        texts += candidate.text;
    return texts;
}

void CsvMappingView::answer(const QString &text)
{
    // A copy, because applying the answer can lead to a new report.
    if (const Answer chosen = m_answers.value(answers().indexOf(text)); chosen.apply)
        chosen.apply();
}

} // namespace daybook
