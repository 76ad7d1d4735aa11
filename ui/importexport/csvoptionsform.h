#pragma once

#include "models/io/importtypes.h"

#include <QWidget>

#include <array>

class QComboBox;
class QGridLayout;
class QLabel;

namespace daybook {

class SuggestionEdit;
class TrackerList;

/// Shows the detected format of a CSV file and lets the user override it.
class CsvOptionsForm final : public QWidget
{
    Q_OBJECT

public:
    explicit CsvOptionsForm(const TrackerList &trackers, QWidget *parent = nullptr);

    /// Returns the options that the user set. All other options are empty and are detected from the file.
    const CsvFormat &overrides() const { return m_overrides; }
    void setReport(const ImportReport &report);

Q_SIGNALS:
    void overridesChanged();

private:
    using ComboItems = QList<std::pair<QString, QVariant>>;

    QComboBox *addComboBox(const QString &name, const ComboItems &items = {});
    QLabel *addField(const QString &name, QWidget *field);
    void setColumnNames(const QStringList &columns);
    void releaseColumn(int column);

    CsvFormat m_overrides;
    QStringList m_columnNames;
    QGridLayout *m_grid;
    QComboBox *m_encoding;
    QComboBox *m_separator;
    QComboBox *m_decimalPoint;
    QComboBox *m_dateOrder;
    std::array<QComboBox *, 5> m_columns{};         ///< Indexed by column role.
    QMap<QString, QComboBox *> m_additionalColumns; ///< By field name.
    SuggestionEdit *m_category;
    QLabel *m_categoryLabel;
};

} // namespace daybook
