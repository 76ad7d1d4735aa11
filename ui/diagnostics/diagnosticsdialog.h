#pragma once

#include <QDialog>

#include <memory>
#include <optional>

namespace daybook {

/// One figure of the diagnostics.
struct DiagnosticMetric
{
    QString group; ///< figures of one group stand together
    QString label; ///< "Waiting to be sent"
    QString value; ///< for people, in their locale; empty where it is not known
    QString name;  ///< as in Prometheus text: `offline_queue_depth{state="pending"}`

    bool operator==(const DiagnosticMetric &) const = default;
};

/// What *Verify* found in the whole data file.
struct VerificationResult
{
    bool isClean = false;
    QString summary;        ///< one sentence with numbers
    QStringList violations; ///< ids and numbers, never values or notes
};

/// The figures of queue and store, *Verify* and *Save report*. Not modal; opens empty and is filled when the
/// answers come.
class DiagnosticsDialog final : public QDialog
{
    Q_OBJECT

public:
    explicit DiagnosticsDialog(QWidget *parent = nullptr);
    ~DiagnosticsDialog() override;

    void setMetrics(const QList<DiagnosticMetric> &metrics);
    void setVerificationResult(const VerificationResult &result);
    void showReportSaved(const QString &path);
    void showError(const QString &text); ///< of whatever was asked for last

Q_SIGNALS:
    void metricsRequested(); ///< when it opens, and by *Refresh*
    void verifyRequested();
    void saveReportRequested(const QString &path);

protected:
    void showEvent(QShowEvent *event) override;

private:
    struct Private;
    std::unique_ptr<Private> d;
};

} // namespace daybook
