#include "ui/importexport/csvoptionsform.h"

#include "ui/editor/categoryedit.h"

#include <QComboBox>
#include <QGridLayout>
#include <QLabel>

namespace daybook {

namespace {

constexpr qsizetype longestColumnName = 24;

template<typename Value>
QVariant asData(const std::optional<Value> &value)
{
    if constexpr (std::is_enum_v<Value>)
        return value ? QVariant(static_cast<int>(*value)) : QVariant();
    else
        return value ? QVariant(*value) : QVariant();
}

void select(QComboBox *choice, const QVariant &data)
{
    choice->setCurrentIndex(data.isValid() ? choice->findData(data) : -1);
}

} // namespace

CsvRulesForm::CsvRulesForm(const QStringList &categories, QWidget *parent)
    : QWidget(parent),
      m_grid(new QGridLayout(this)),
      m_category(new CategoryEdit)
{
    m_grid->setContentsMargins(0, 0, 0, 0);
    const auto value = [](auto choice) { return QVariant(static_cast<int>(choice)); };
    m_encoding =
        addChoice(tr("&Characters"), {{QStringLiteral("UTF-8"), value(TextEncoding::Utf8)},
                                      {QStringLiteral("UTF-16 LE"), value(TextEncoding::Utf16LittleEndian)},
                                      {QStringLiteral("UTF-16 BE"), value(TextEncoding::Utf16BigEndian)},
                                      {QStringLiteral("Windows-1252"), value(TextEncoding::Windows1252)},
                                      {QStringLiteral("Windows-949"), value(TextEncoding::Windows949)}});
    m_separator = addChoice(tr("Se&parator"), {{tr("comma"), QChar(u',')},
                                               {tr("semicolon"), QChar(u';')},
                                               {tr("tab"), QChar(u'\t')},
                                               {tr("vertical line"), QChar(u'|')}});
    m_decimalPoint =
        addChoice(tr("N&umbers"), {{tr("as 1,234.5"), QChar(u'.')}, {tr("as 1.234,5"), QChar(u',')}});
    m_dateOrder = addChoice(tr("&Dates"), {{tr("day, month, year"), value(DateOrder::DayFirst)},
                                           {tr("month, day, year"), value(DateOrder::MonthFirst)},
                                           {tr("year, month, day"), value(DateOrder::YearFirst)}});
    m_encoding->setObjectName(QStringLiteral("encodingCombo"));
    m_separator->setObjectName(QStringLiteral("separatorCombo"));
    m_decimalPoint->setObjectName(QStringLiteral("decimalPointCombo"));
    m_dateOrder->setObjectName(QStringLiteral("dateOrderCombo"));
    const std::array names = {tr("&Value"), tr("&Time"), tr("Time o&f day"), tr("Cate&gory"), tr("&Note")};
    const std::array objectNames = {"valueColumnCombo", "timeColumnCombo", "timeOfDayColumnCombo",
                                    "categoryColumnCombo", "noteColumnCombo"};
    for (size_t i = 0; i < names.size(); ++i) {
        m_columns[i] = addChoice(names[i]);
        m_columns[i]->setObjectName(QString::fromLatin1(objectNames[i]));
        connect(m_columns[i], &QComboBox::activated, this,
                [this, i] { chooseColumn(static_cast<CsvPurpose>(i), m_columns[i]->currentData().toInt()); });
    }
    m_category->setCategories(categories);
    m_categoryLabel = add(tr("Category of &all"), m_category);

    const auto readAnew = [this] {                           // by other rules, columns are others
        const QVariant encoding = m_encoding->currentData(); // not there before the file was looked through
        const QVariant separator = m_separator->currentData();
        m_chosen = {encoding.isValid() ? std::optional(TextEncoding(encoding.toInt())) : std::nullopt,
                    separator.isValid() ? std::optional(separator.toChar()) : std::nullopt,
                    {},
                    {},
                    {},
                    m_chosen.category};
        Q_EMIT chosenChanged();
    };
    connect(m_encoding, &QComboBox::activated, this, readAnew);
    connect(m_separator, &QComboBox::activated, this, readAnew);
    connect(m_decimalPoint, &QComboBox::activated, this, [this] {
        m_chosen.decimalPoint = m_decimalPoint->currentData().toChar();
        Q_EMIT chosenChanged();
    });
    connect(m_dateOrder, &QComboBox::activated, this, [this] {
        m_chosen.dateOrder = static_cast<DateOrder>(m_dateOrder->currentData().toInt());
        Q_EMIT chosenChanged();
    });
    connect(m_category, &QLineEdit::textChanged, this, [this](const QString &text) {
        m_chosen.category = text;
        Q_EMIT chosenChanged();
    });
}

QComboBox *CsvRulesForm::addChoice(const QString &name, const Choices &choices)
{
    auto *choice = new QComboBox;
    choice->setPlaceholderText(tr("Choose…"));
    choice->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    choice->setMinimumContentsLength(12);
    for (const auto &[text, value] : choices)
        choice->addItem(text, value);
    add(name, choice);
    return choice;
}

/// Two beside each other.
QLabel *CsvRulesForm::add(const QString &name, QWidget *field)
{
    const int place = m_grid->count() / 2;
    auto *label = new QLabel(name);
    label->setBuddy(field);
    field->setAccessibleName(QString(name).remove(QLatin1Char('&')));
    m_grid->addWidget(label, place / 2, place % 2 * 2);
    m_grid->addWidget(field, place / 2, place % 2 * 2 + 1);
    m_grid->setColumnStretch(place % 2 * 2 + 1, 1);
    return label;
}

void CsvRulesForm::chooseColumn(CsvPurpose purpose, int column)
{
    for (std::optional<int> &other : m_chosen.columns) // a column is for one purpose
        if (column != noColumn && other == column)
            other.reset();
    m_chosen.column(purpose) = column;
    Q_EMIT chosenChanged();
}

void CsvRulesForm::fillColumns(const QStringList &columns)
{
    if (columns == m_known)
        return;
    m_known = columns;
    for (QComboBox *choice : m_columns) {
        choice->clear();
        choice->addItem(tr("none"), noColumn);
        for (int i = 0; i < columns.size(); ++i)
            choice->addItem(tr("%1: %2").arg(i + 1).arg(columns[i].simplified().left(longestColumnName)), i);
    }
}

void CsvRulesForm::setReport(const ImportReport &report)
{
    const CsvRules &rules = report.rules;
    select(m_encoding, asData(rules.encoding));
    select(m_separator, asData(rules.separator));
    select(m_decimalPoint, asData(rules.decimalPoint));
    select(m_dateOrder, asData(rules.dateOrder));
    if (!report.columns.isEmpty())
        fillColumns(report.columns);
    for (size_t i = 0; i < m_columns.size(); ++i)
        select(m_columns[i], rules.columnOf(static_cast<CsvPurpose>(i)));
    for (QWidget *widget : {static_cast<QWidget *>(m_category), static_cast<QWidget *>(m_categoryLabel)})
        widget->setVisible(rules.columnOf(CsvPurpose::Category) == noColumn);
}

} // namespace daybook
