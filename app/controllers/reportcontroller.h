#pragma once

#include "app/controllers/controllercontext.h"
#include "models/calendar/calendar.h"
#include "models/statistics/fieldcomparison.h"
#include "sync/internal/widgets/jobqueue.h"
#include "ui/widgets/dialogpointer.h"

#include <memory>

class QPrinter;

namespace daybook {

class ReportDialog;
class ReportDocument;
struct ReportRequest;

/// Opens the report dialog for one account, and loads and saves its reports in the background. Lives on the
/// GUI thread.
class ReportController final : public QObject
{
    Q_OBJECT

public:
    explicit ReportController(const ControllerContext &context);

    /// Opens the dialog for \p period. It selects the tracker \p trackerId, or else all trackers that have
    /// entries and are not archived. With \p comparison, it selects the compared trackers instead.
    void openDialog(const std::optional<RecordId> &trackerId, const Period &period,
                    const std::optional<FieldComparisonRequest> &comparison = {});

private:
    using Document = std::shared_ptr<const ReportDocument>;

    void load(const ReportRequest &request, const Calendar &calendar);
    void save(const Document &document, const QString &path);
    void print(const Document &document, const std::shared_ptr<QPrinter> &printer);
    bool finish(const Result<void> &result);
    Result<void> rememberName(const ReportRequest &request);

    const ControllerContext &m_context;
    DialogPointer<ReportDialog> m_dialog; ///< not null while there are jobs
    JobQueue m_jobs;
};

} // namespace daybook
