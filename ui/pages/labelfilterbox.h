#pragma once

#include <QComboBox>

#include <optional>

namespace daybook {

/// Selects one label or all labels. It is hidden while it has no label to offer.
class LabelFilterBox final : public QComboBox
{
    Q_OBJECT

public:
    explicit LabelFilterBox(QWidget *parent = nullptr);

    /// Offers \p labels, and keeps the selected label even if no entry has it any longer.
    void setLabels(const QStringList &labels);
    std::optional<QString> label() const; ///< empty for all labels
    void setLabel(const std::optional<QString> &label);
};

} // namespace daybook
