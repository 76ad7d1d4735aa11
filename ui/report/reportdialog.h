#pragma once

#include "ui/report/report.h"

#include <QDialog>
#include <QTimer>

#include <memory>

class QCheckBox;
class QComboBox;
class QLabel;
class QLineEdit;
class QListWidget;
class QPrinter;

namespace daybook {

class DateTimeEdit;
class InlineMessage;
class ReportDocument;
class ReportPreview;

/// Lets the user choose the content of a report, shows its preview, and offers to save or print it.
///
/// The dialog emits documentRequested() after it is shown and after each change. Closing it cancels any work.
class ReportDialog final : public QDialog
{
    Q_OBJECT

public:
    using Document = std::shared_ptr<const ReportDocument>;

    /// Offers \p trackers and the periods around \p today, and starts with the choices in \p initial.
    ReportDialog(const QList<Tracker> &trackers, const Calendar &calendar, QDate today,
                 const ReportRequest &initial, QWidget *parent = nullptr);
    /// Offers to print only the entries with one of \p labels.
    void addLabels(const QStringList &labels);
    ~ReportDialog() override;

    ReportRequest request() const;
    /// Shows the result for \p request. Ignores it if the user has changed the choices since.
    void setDocument(const ReportRequest &request, const Result<Document> &document);
    /// Reports that saveRequested() or printRequested() has failed, and lets the user try again.
    void showOutputError(const Error &error);

Q_SIGNALS:
    void documentRequested(const daybook::ReportRequest &request);
    /// Emitted after the user has chosen \p path, and has agreed to replace an existing file.
    void saveRequested(const daybook::ReportDialog::Document &document, const QString &path);
    void printRequested(const daybook::ReportDialog::Document &document,
                        const std::shared_ptr<QPrinter> &printer);

private:
    QWidget *createOptions();
    void setupUi();
    void addPeriods(const Calendar &calendar, QDate today, const DateRange &initial);
    void applyPeriod();
    void showPerson();
    QString inputProblem() const;
    void scheduleRequest();
    void setBusy(const QString &status);
    void updateControls();
    void chooseFile();
    void choosePrinter();

    QListWidget *m_trackers;
    QComboBox *m_period;
    DateTimeEdit *m_from;
    DateTimeEdit *m_to;
    QLineEdit *m_name;
    QComboBox *m_paperSize;
    QComboBox *m_label;
    QCheckBox *m_includesNotes;
    QWidget *m_options = nullptr;
    ReportPreview *m_preview;
    InlineMessage *m_message;
    QLabel *m_status;
    QPushButton *m_saveButton;
    QPushButton *m_printButton;
    QList<DateRange> m_ranges; ///< by index in m_period, which ends with the custom range
    QTimer m_requestTimer;
    std::optional<FieldComparisonRequest> m_comparison;
    QHash<RecordId, QString> m_persons; ///< see Tracker::person
    Document m_document;  ///< null while the choices are invalid or their document is being loaded
    QString m_busyStatus; ///< empty unless the document is being saved or printed
};

} // namespace daybook
