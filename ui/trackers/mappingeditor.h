#pragma once

#include "models/tracker/trackermapping.h"

#include <QWidget>

class QFormLayout;
class QLabel;

namespace daybook {

/// Shows where the values of each field go when entries move to another tracker, and lets the user change
/// that.
class MappingEditor final : public QWidget
{
    Q_OBJECT

public:
    explicit MappingEditor(QWidget *parent = nullptr);

    /// Shows \p mappings, which have one target. Hides the widget if there are none.
    void setMappings(const QList<TrackerMapping> &mappings);
    /// Returns the mappings with the user's choices, or the first failure of TrackerMapping::check().
    Result<QList<TrackerMapping>> mappings() const;

Q_SIGNALS:
    void mappingsChanged();

private:
    /// Identifies the source's field of one row.
    struct Row
    {
        qsizetype mapping;
        QString key;
        QLabel *effect;
    };

    void addFieldRow(qsizetype mapping, const TrackerField &from);
    void addSignRow(const Tracker &tracker);
    void updateEffects();

    QFormLayout *m_form;
    QList<TrackerMapping> m_mappings;
    QList<Row> m_rows;
};

} // namespace daybook
