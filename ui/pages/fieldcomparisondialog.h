#pragma once

#include "models/statistics/fieldcomparison.h"
#include "ui/presentation/accountstate.h"

#include <QDialog>

class QComboBox;
class QLabel;
class QPushButton;

namespace daybook {

class FieldComparisonView;
class PeriodSelector;

/// Lets the user compare two fields of any trackers.
class FieldComparisonDialog final : public QDialog
{
    Q_OBJECT

public:
    /// Starts with the tracker \p trackerId as the first field, if it is set. \p clock must outlive the
    /// dialog.
    FieldComparisonDialog(const Clock &clock, const AccountState &state,
                          const std::optional<RecordId> &trackerId, QWidget *parent = nullptr);

    /// Returns no value if the account has fewer than two fields.
    std::optional<FieldComparisonRequest> request() const;
    /// Shows the result for the current request().
    void setResult(const Result<FieldComparison> &result);

Q_SIGNALS:
    void requestChanged();
    void reportRequested();

private:
    void showCharts(const std::optional<FieldComparison> &comparison);

    QList<FieldComparisonRequest::Side> m_sides; ///< by index in m_first and m_second
    QComboBox *m_first;
    QComboBox *m_second;
    QComboBox *m_day;
    PeriodSelector *m_period;
    QLabel *m_sentence;
    FieldComparisonView *m_view;
    QPushButton *m_reportButton;
};

} // namespace daybook
