#pragma once

#include "app/jobs/jobqueue.h"
#include "models/tracker/calendar.h"
#include "sync/store/databasehandle.h"

#include <memory>

class QPrinter;
class QWidget;

namespace daybook {

class EntryStore;
class ReportDialog;
class ReportDocument;
struct ReportRequest;

/// Opens the report dialog, and loads and saves its reports in the background. Lives on the GUI thread.
class ReportController final : public QObject
{
    Q_OBJECT

public:
    /// \p clock and \p window, the parent of the dialog, must outlive the controller.
    ReportController(DatabaseHandle database, const Clock &clock, QWidget &window, QObject *parent = nullptr);

    /// Sets the store of the current account, or null. Closes the dialog and abandons the jobs of the
    /// previous account.
    void setStore(const EntryStore *store);
    /// Opens the dialog for \p period. It selects the tracker \p trackerKey, or else all trackers that have
    /// entries and are not archived.
    void openDialog(const std::optional<QString> &trackerKey, const Period &period);

Q_SIGNALS:
    void failed(const daybook::Error &error); ///< Emitted if the dialog cannot be opened.
    /// Emitted with a translated \p message after a report has been saved or printed.
    void succeeded(const QString &message);

private:
    using Document = std::shared_ptr<const ReportDocument>;

    void load(const ReportRequest &request, const Calendar &calendar);
    void save(const Document &document, const QString &path);
    void print(const Document &document, const std::shared_ptr<QPrinter> &printer);
    void finish(const Result<void> &result, const QString &successText);

    DatabaseHandle m_database;
    const Clock &m_clock;
    QWidget &m_window;
    const EntryStore *m_store = nullptr;
    ReportDialog *m_dialog = nullptr; ///< not null while there are jobs
    JobQueue m_jobs;
};

} // namespace daybook
