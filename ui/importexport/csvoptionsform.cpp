#include "ui/importexport/csvoptionsform.h"

#include "models/entry/fieldtext.h"
#include "models/tracker/trackerlist.h"
#include "ui/editor/suggestionedit.h"

#include <QComboBox>
#include <QGridLayout>
#include <QLabel>

namespace daybook {

namespace {

constexpr qsizetype maxColumnNameLength = 24;

template<typename Value>
QVariant toItemData(const std::optional<Value> &value)
{
    if constexpr (std::is_enum_v<Value>)
        return value ? QVariant(static_cast<int>(*value)) : QVariant();
    else
        return value ? QVariant(*value) : QVariant();
}

void selectItemData(QComboBox *comboBox, const QVariant &data)
{
    comboBox->setCurrentIndex(data.isValid() ? comboBox->findData(data) : -1);
}

} // namespace

CsvOptionsForm::CsvOptionsForm(const TrackerList &trackers, QWidget *parent)
    : QWidget(parent),
      m_grid(new QGridLayout(this)),
      m_category(new SuggestionEdit)
{
    m_grid->setContentsMargins(0, 0, 0, 0);
    const auto value = [](auto enumerator) { return QVariant(static_cast<int>(enumerator)); };
    m_encoding =
        addComboBox(tr("En&coding:"), {{QStringLiteral("UTF-8"), value(TextEncoding::Utf8)},
                                       {QStringLiteral("UTF-16 LE"), value(TextEncoding::Utf16LittleEndian)},
                                       {QStringLiteral("UTF-16 BE"), value(TextEncoding::Utf16BigEndian)},
                                       {QStringLiteral("Windows-1252"), value(TextEncoding::Windows1252)},
                                       {QStringLiteral("Windows-949"), value(TextEncoding::Windows949)}});
    m_separator = addComboBox(tr("Se&parator:"), {{tr("Comma"), QChar(u',')},
                                                  {tr("Semicolon"), QChar(u';')},
                                                  {tr("Tab"), QChar(u'\t')},
                                                  {tr("Vertical bar"), QChar(u'|')}});
    m_decimalPoint =
        addComboBox(tr("N&umbers:"), {{tr("1,234.5"), QChar(u'.')}, {tr("1.234,5"), QChar(u',')}});
    m_dateOrder = addComboBox(tr("&Dates:"), {{tr("Day, month, year"), value(DateOrder::DayFirst)},
                                              {tr("Month, day, year"), value(DateOrder::MonthFirst)},
                                              {tr("Year, month, day"), value(DateOrder::YearFirst)}});
    m_encoding->setObjectName(QStringLiteral("encodingCombo"));
    m_separator->setObjectName(QStringLiteral("separatorCombo"));
    m_decimalPoint->setObjectName(QStringLiteral("decimalPointCombo"));
    m_dateOrder->setObjectName(QStringLiteral("dateOrderCombo"));
    const std::array names = {tr("&Value:"), tr("&Time:"), tr("Time o&f day:"), tr("Trac&ker:"),
                              tr("&Note:")};
    const std::array objectNames = {"valueColumnCombo", "timeColumnCombo", "timeOfDayColumnCombo",
                                    "categoryColumnCombo", "noteColumnCombo"};
    for (size_t i = 0; i < names.size(); ++i) {
        m_columns[i] = addComboBox(names[i]);
        m_columns[i]->setObjectName(QString::fromLatin1(objectNames[i]));
        connect(m_columns[i], &QComboBox::activated, this, [this, i] {
            const int column = m_columns[i]->currentData().toInt();
            releaseColumn(column);
            m_overrides.columns[i] = column;
            Q_EMIT overridesChanged();
        });
    }
    for (const FieldSpec &field : additionalEntryFields()) {
        QComboBox *comboBox = addComboBox(tr("%1:").arg(fieldTitle(field.name)));
        comboBox->setObjectName(field.name + QLatin1StringView("ColumnCombo"));
        m_additionalColumns[field.name] = comboBox;
        connect(comboBox, &QComboBox::activated, this, [this, comboBox, name = field.name] {
            const int column = comboBox->currentData().toInt();
            releaseColumn(column);
            m_overrides.additionalColumns[name] = column;
            Q_EMIT overridesChanged();
        });
    }
    QStringList trackerNames;
    for (const Tracker &tracker : trackers.listed()) {
        if (!tracker.isArchived && !tracker.name.isEmpty())
            trackerNames += tracker.name;
    }
    m_category->setSuggestions(trackerNames);
    m_categoryLabel = addField(tr("&Assign to tracker:"), m_category);

    const auto resetOverrides = [this] { // A different encoding or separator yields different columns.
        const QVariant encoding = m_encoding->currentData(); // Invalid until the file has been scanned.
        const QVariant separator = m_separator->currentData();
        m_overrides = {encoding.isValid() ? std::optional(TextEncoding(encoding.toInt())) : std::nullopt,
                       separator.isValid() ? std::optional(separator.toChar()) : std::nullopt,
                       {},
                       {},
                       {},
                       m_overrides.category};
        Q_EMIT overridesChanged();
    };
    connect(m_encoding, &QComboBox::activated, this, resetOverrides);
    connect(m_separator, &QComboBox::activated, this, resetOverrides);
    connect(m_decimalPoint, &QComboBox::activated, this, [this] {
        m_overrides.decimalPoint = m_decimalPoint->currentData().toChar();
        Q_EMIT overridesChanged();
    });
    connect(m_dateOrder, &QComboBox::activated, this, [this] {
        m_overrides.dateOrder = static_cast<DateOrder>(m_dateOrder->currentData().toInt());
        Q_EMIT overridesChanged();
    });
    connect(m_category, &QLineEdit::textChanged, this, [this](const QString &text) {
        m_overrides.category = text;
        Q_EMIT overridesChanged();
    });
}

QComboBox *CsvOptionsForm::addComboBox(const QString &name, const ComboItems &items)
{
    auto *comboBox = new QComboBox;
    comboBox->setPlaceholderText(tr("Choose…"));
    comboBox->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    comboBox->setMinimumContentsLength(12);
    for (const auto &[text, value] : items)
        comboBox->addItem(text, value);
    addField(name, comboBox);
    return comboBox;
}

/// Appends a labeled field. The grid has two fields per row.
QLabel *CsvOptionsForm::addField(const QString &name, QWidget *field)
{
    const int fieldIndex = m_grid->count() / 2;
    auto *label = new QLabel(name);
    label->setBuddy(field);
    field->setAccessibleName(QString(name).remove(QLatin1Char('&')));
    m_grid->addWidget(label, fieldIndex / 2, fieldIndex % 2 * 2);
    m_grid->addWidget(field, fieldIndex / 2, fieldIndex % 2 * 2 + 1);
    m_grid->setColumnStretch(fieldIndex % 2 * 2 + 1, 1);
    return label;
}

/// Removes the override that uses \p column, because a column can provide only one field.
void CsvOptionsForm::releaseColumn(int column)
{
    if (column == noColumn)
        return;
    std::ranges::replace(m_overrides.columns, std::optional(column), std::optional<int>());
    m_overrides.additionalColumns.remove(m_overrides.additionalColumns.key(column));
}

void CsvOptionsForm::setColumnNames(const QStringList &columns)
{
    if (columns == m_columnNames)
        return;
    m_columnNames = columns;
    for (QComboBox *comboBox : QList(m_columns.begin(), m_columns.end()) + m_additionalColumns.values()) {
        comboBox->clear();
        comboBox->addItem(tr("None"), noColumn);
        for (int i = 0; i < columns.size(); ++i)
            comboBox->addItem(tr("%1: %2").arg(i + 1).arg(columns[i].simplified().left(maxColumnNameLength)),
                              i);
    }
}

void CsvOptionsForm::setReport(const ImportReport &report)
{
    const CsvFormat &format = report.format;
    selectItemData(m_encoding, toItemData(format.encoding));
    selectItemData(m_separator, toItemData(format.separator));
    selectItemData(m_decimalPoint, toItemData(format.decimalPoint));
    selectItemData(m_dateOrder, toItemData(format.dateOrder));
    if (!report.columns.isEmpty())
        setColumnNames(report.columns);
    for (size_t i = 0; i < m_columns.size(); ++i)
        selectItemData(m_columns[i], format.columnIndex(static_cast<ColumnRole>(i)));
    for (const auto &[name, comboBox] : m_additionalColumns.asKeyValueRange())
        selectItemData(comboBox, format.additionalColumns.value(name, noColumn));
    for (QWidget *widget : {static_cast<QWidget *>(m_category), static_cast<QWidget *>(m_categoryLabel)})
        widget->setVisible(format.columnIndex(ColumnRole::Category) == noColumn);
}

} // namespace daybook
