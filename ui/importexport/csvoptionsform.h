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
class CsvRulesForm final : public QWidget
{
    Q_OBJECT

public:
    explicit CsvRulesForm(const QStringList &categories, QWidget *parent = nullptr);

    /// What the person chose; the rest is empty.
    const CsvRules &chosen() const { return m_chosen; }
    void setReport(const ImportReport &report);

Q_SIGNALS:
    void chosenChanged();

private:
    using Choices = QList<std::pair<QString, QVariant>>;

    QComboBox *addChoice(const QString &name, const Choices &choices = {});
    QLabel *add(const QString &name, QWidget *field);
    void fillColumns(const QStringList &columns);
    void chooseColumn(CsvPurpose purpose, int column);

    CsvRules m_chosen;
    QStringList m_known;
    QGridLayout *m_grid;
    QComboBox *m_encoding;
    QComboBox *m_separator;
    QComboBox *m_decimalPoint;
    QComboBox *m_dateOrder;
    std::array<QComboBox *, 5> m_columns{}; ///< by CsvPurpose
    CategoryEdit *m_category;
    QLabel *m_categoryLabel;
};

} // namespace daybook
