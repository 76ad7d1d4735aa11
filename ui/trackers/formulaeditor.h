#pragma once

#include "models/tracker/tracker.h"

#include <QWidget>

class QComboBox;
class QLabel;
class QLineEdit;
class QPushButton;
class QVBoxLayout;

namespace daybook {

class ChangeDateEdit;
class InlineMessage;

/// Edits the calculated fields of a tracker, with one row per field.
class FormulaEditor final : public QWidget
{
    Q_OBJECT

public:
    FormulaEditor(const Tracker &tracker, QDate today, QWidget *parent = nullptr);

    /// Also shows the controls that add and remove fields, and set their decimals.
    void showAllOptions();
    /// Updates the units in and below each formula after the user has edited \p fields.
    void setEditedFields(const QList<TrackerField> &fields);

    /// Replaces the calculated fields of \p tracker, which must have its edited stored fields. If the input
    /// is invalid, shows an error, focuses its control and returns false.
    bool applyTo(Tracker &tracker);

Q_SIGNALS:
    void edited();

private:
    struct Row
    {
        CalculatedField field; ///< the initial state
        QString initialText;   ///< of the formula
        QWidget *widget;
        QLineEdit *name;
        QLineEdit *formula;
        QLineEdit *unit;
        QComboBox *decimals;
        QWidget *removeButton;
        ChangeDateEdit *changeDate;
        InlineMessage *error;
        QLabel *units;
    };

    void addRow(const Tracker &tracker, const CalculatedField &field);
    void updateRows();
    void updateUnits();
    static CalculatedField typedField(const Row &row);
    static bool isConstantChanged(const Row &row);

    Tracker m_tracker; ///< see setEditedFields()
    QDate m_today;
    QList<Row> m_rows;
    QVBoxLayout *m_layout;
    QLabel *m_heading;
    QPushButton *m_addButton;
    bool m_showsAllOptions = false;
};

} // namespace daybook
