#pragma once

#include <QDialog>

#include <memory>

class QTreeWidgetItem;

namespace daybook {

namespace Ui {
class DiagnosticsDialog;
}

/// A row in the diagnostics dialog.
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
/// The dialog is modeless. It emits a request for each action, and the owner supplies the result through a
/// setter.
class DiagnosticsDialog final : public QDialog
{
    Q_OBJECT

public:
    explicit DiagnosticsDialog(QWidget *parent = nullptr);
    ~DiagnosticsDialog() override;

    void setMetrics(const QList<DiagnosticMetric> &metrics);
    void setVerificationResult(const VerificationResult &result);
    void showReportSaved(const QString &path);
    void showError(const QString &text); ///< Reports that the last request failed.

Q_SIGNALS:
    void metricsRequested(); ///< Emitted when the dialog opens and when the user clicks Refresh.
    void verifyRequested();
    void saveReportRequested(const QString &path);

protected:
    void showEvent(QShowEvent *event) override;

private:
    void setupMetricsView();
    void updateGroup(QTreeWidgetItem *group, const QList<DiagnosticMetric> &rows) const;
    void verify();
    void setVerifying(bool verifying);
    void showVerifyHint();
    void setStatus(const QString &text, const QIcon &icon);
    void copySelection() const;
    void saveReport();

    std::unique_ptr<Ui::DiagnosticsDialog> ui;
};

} // namespace daybook
