#pragma once

#include "models/io/importtypes.h"

#include <QWidget>

#include <array>

class QComboBox;
class QGridLayout;
class QLabel;

namespace daybook {

class CategoryEdit;

/// How a table file is read, in words. What the person chooses stays; the rest is as the file tells it.
class CsvOptionsForm final : public QWidget
{
    Q_OBJECT

public:
    explicit CsvOptionsForm(const QStringList &categories, QWidget *parent = nullptr);

    /// What the person chose; the rest is empty.
    const CsvFormat &overrides() const { return m_overrides; }
    void setReport(const ImportReport &report);

Q_SIGNALS:
    void overridesChanged();

private:
    using ComboItems = QList<std::pair<QString, QVariant>>;

    QComboBox *addComboBox(const QString &name, const ComboItems &items = {});
    QLabel *addField(const QString &name, QWidget *field);
    void setColumnNames(const QStringList &columns);
    void assignColumn(ColumnRole role, int column);

    CsvFormat m_overrides;
    QStringList m_columnNames;
    QGridLayout *m_grid;
    QComboBox *m_encoding;
    QComboBox *m_separator;
    QComboBox *m_decimalPoint;
    QComboBox *m_dateOrder;
    std::array<QComboBox *, 5> m_columns{}; ///< by ColumnRole
    CategoryEdit *m_category;
    QLabel *m_categoryLabel;
};

} // namespace daybook
