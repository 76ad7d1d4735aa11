#pragma once

#include "models/import/types/importtypes.h"

#include <QTreeWidget>

class QComboBox;
class QLineEdit;

namespace daybook {

/// Lists each imported value with its tracker, field, unit and kind, and with the effect of these choices.
class ImportEffectView final : public QTreeWidget
{
    Q_OBJECT

public:
    explicit ImportEffectView(QStringList trackerNames, QWidget *parent = nullptr);

    void setSeries(const QList<ImportSeries> &series);
    void setEditable(bool isEditable);
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void optionChosen(const QString &name, const QString &value); ///< see ImportOptions::set()

private:
    /// One value and its controls.
    struct Row
    {
        QLineEdit *tracker;
        QLineEdit *name;
        QLineEdit *unit;
        QComboBox *kind;
        ImportField field = {};
        QString series = {};
        QString trackerTitle = {};
        bool isFirst = false; ///< in its series
    };

    void addRow();
    void chooseName(qsizetype index);

    QStringList m_trackerNames;
    QList<Row> m_rows;
    bool m_isEditable = true;
};

} // namespace daybook
