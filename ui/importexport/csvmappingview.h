#pragma once

#include "models/io/importtypes.h"

#include <QWidget>

class QComboBox;
class QGridLayout;
class QTableWidget;

namespace daybook {

class ColumnRoleHeader;

/// Shows the format of a CSV file and its first rows, with a role selector above each column.
///
/// The controls show the detected settings. options() contains only those that the user has changed.
class CsvMappingView final : public QWidget
{
    Q_OBJECT

public:
    explicit CsvMappingView(QWidget *parent = nullptr);

    void setReport(const ImportReport &report);
    /// Enables or disables the controls. The rows can always be scrolled.
    void setEditable(bool isEditable);
    const ImportOptions &options() const { return m_options; }

    /// Returns the question of the last report, followed by the next step.
    QString questionText() const;
    /// Returns the button texts that answer the question, if it has a few fixed answers.
    QStringList answers() const;
    /// Applies \p text, which is one of answers().
    void answer(const QString &text);

Q_SIGNALS:
    void optionsChanged();

private:
    struct Answer
    {
        QString text;
        std::function<void()> apply;
    };

    QComboBox *addComboBox(const QString &label, const QString &name,
                           const QList<std::pair<QString, QVariant>> &items,
                           const std::function<void(const QVariant &)> &apply);
    void showTable();
    void setRole(const ColumnIndex &index, ColumnRole role);
    QList<Answer> answersTo(const ImportQuestion &question);

    ImportOptions m_options;
    QList<ImportTable> m_tables;
    std::optional<ImportQuestion> m_question;
    QList<Answer> m_answers;
    QGridLayout *m_grid;
    QList<QComboBox *> m_formatComboBoxes;
    QComboBox *m_encoding = nullptr;
    QComboBox *m_separator = nullptr;
    QComboBox *m_decimalPoint = nullptr;
    QComboBox *m_dateOrder = nullptr;
    QComboBox *m_timeZone = nullptr;
    QComboBox *m_signs = nullptr;
    QComboBox *m_table = nullptr;
    QTableWidget *m_rows;
    ColumnRoleHeader *m_header;
};

} // namespace daybook
