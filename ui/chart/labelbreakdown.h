#pragma once

#include "models/statistics/statistics.h"

#include <QListWidget>

namespace daybook {

/// Lists the totals of an amount by label, each with a bar for its share, or for the spent part of its
/// budget.
class LabelBreakdown final : public QListWidget
{
    Q_OBJECT

public:
    explicit LabelBreakdown(QWidget *parent = nullptr);

    /// Returns true if the tracker of \p statistics is an amount, and any entry has a label.
    static bool appliesTo(const TrackerStatistics &statistics);
    /// Returns the label of \p total, or a translated placeholder.
    static QString labelText(const LabelTotal &total);

    /// Shows the labels of \p statistics with bars in \p color. Keeps the scroll position and the current
    /// row.
    void setStatistics(const TrackerStatistics &statistics, const QColor &color);
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    /// Emitted when the user clicks the row of \p label, or presses Enter on it. \p label is never empty.
    void labelActivated(const QString &label);
};

} // namespace daybook
