#pragma once

#include "models/statistics/correlation.h"
#include "ui/presentation/accountstate.h"

#include <QDialog>

class QComboBox;
class QLabel;
class QPushButton;

namespace daybook {

class CorrelationView;
class PeriodSelector;

/// Lets the user compare two fields of any trackers.
class CorrelationDialog final : public QDialog
{
    Q_OBJECT

public:
    /// Starts with the tracker \p trackerId as the first field, if it is set. \p clock must outlive the
    /// dialog.
    CorrelationDialog(const Clock &clock, const AccountState &state, const std::optional<RecordId> &trackerId,
                      QWidget *parent = nullptr);

    /// Returns no value if the account has fewer than two fields.
    std::optional<CorrelationRequest> request() const;
    /// Shows the result for the current request().
    void setResult(const Result<Correlation> &result);

Q_SIGNALS:
    void requestChanged();
    void reportRequested();

private:
    QList<CorrelationRequest::Side> m_sides; ///< by index in m_first and m_second
    QComboBox *m_first;
    QComboBox *m_second;
    QComboBox *m_day;
    PeriodSelector *m_period;
    QLabel *m_sentence;
    CorrelationView *m_view;
    QPushButton *m_reportButton;
};

} // namespace daybook
