#pragma once

#include <QWidget>

#include <memory>

class QTreeWidgetItem;

namespace daybook {

namespace Ui {
class DiagnosticsView;
}

/// A row in the DiagnosticsView.
struct DiagnosticMetric
{
    QString group; ///< The heading under which the metric is listed.
    QString label; ///< The translated name, such as "Pending".
    QString value; ///< The localized value; empty if unknown.
    QString name;  ///< The Prometheus name, such as `offline_queue_depth{state="pending"}`.

    bool operator==(const DiagnosticMetric &) const = default;
};

/// The result of a database integrity check.
struct VerificationResult
{
    bool isClean = false;
    QString summary;        ///< The translated verdict, followed by a line with the row counts.
    QStringList violations; ///< Contains ids and counts, but never values or notes.
};

/// Shows queue and database metrics, and lets the user verify the database and save a support report.
///
/// The view emits a request for each action, and the owner supplies the result through a
/// setter.
class DiagnosticsView final : public QWidget
{
    Q_OBJECT

public:
    explicit DiagnosticsView(QWidget *parent = nullptr);
    ~DiagnosticsView() override;

    void setMetrics(const QList<DiagnosticMetric> &metrics);
    void setProgress(double fraction);
    void endVerification(); ///< Hides the progress without showing a result.
    void setVerificationResult(const VerificationResult &result);
    void showReportSaved(const QString &path);
    void showError(const QString &text); ///< Reports that the last request failed.

Q_SIGNALS:
    void metricsRequested(); ///< Emitted when the view is shown and when the user clicks Refresh.
    void verifyRequested();
    void cancelRequested(); ///< Applies to the verification and to the report.
    void saveReportRequested(const QString &path);

protected:
    void showEvent(QShowEvent *event) override;

private:
    void setupMetricsView();
    void updateGroup(QTreeWidgetItem *group, const QList<DiagnosticMetric> &rows) const;
    void beginVerification();
    void setVerifying(bool verifying);
    void showVerifyHint();
    void setStatus(const QString &text, const QIcon &icon);
    void copySelection() const;
    void saveReport();

    std::unique_ptr<Ui::DiagnosticsView> ui;
};

} // namespace daybook
