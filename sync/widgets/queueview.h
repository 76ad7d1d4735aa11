#pragma once

#include "sync/core/account/queuesummary.h"
#include "sync/widgets/queuemodel.h"

#include <QWidget>

class QComboBox;
class QLabel;
class QPushButton;

namespace daybook {

class InspectorTable;

/// Selects the operations that a QueueView shows.
struct QueueRequest
{
    static constexpr int pageSize = 200;

    std::optional<OperationState> state; ///< empty for all unfinished and the recently finished operations
    int limit = pageSize;                ///< the maximum number of unfinished operations
    std::optional<RecordId> record;      ///< without a state, all operations of this record are included
};

/// Shows the operation queue with its counts per state, and lets the user retry and discard operations.
class QueueView final : public QWidget
{
    Q_OBJECT

public:
    /// \p clock must outlive the widget.
    explicit QueueView(const Clock &clock, QWidget *parent = nullptr);

    const QueueRequest &request() const { return m_request; }
    void setDescriber(const SyncInspector::RecordDescriber &describer) { m_model.setDescriber(describer); }
    /// Replaces the rows. If \p hasMore is true, scrolling to the end requests another page.
    void setOperations(const QList<Operation> &operations, bool hasMore);
    void setSummary(const QueueSummary &summary);
    /// Shows \p detail, the error of the latest request, unless the selected operation has an error.
    void setServiceError(const QString &detail);
    /// Highlights the operations that refer to \p ids, and requests all operations of \p record.
    void highlight(const QSet<QUuid> &ids, const std::optional<RecordId> &record);
    /// Removes the operations, the filter and the selection of the previous account.
    void reset();

Q_SIGNALS:
    void requestChanged();
    void operationSelected(const daybook::Operation &operation);
    void retryRequested(const daybook::RecordId &id);
    void discardRequested(const daybook::RecordId &id);

private:
    void setupUi();
    std::optional<Operation> selectedOperation() const;
    void updateButtons();
    void updateError();

    QueueModel m_model;
    QueueRequest m_request;
    QComboBox *m_stateFilter;
    QLabel *m_counts;
    QPushButton *m_retryButton;
    QPushButton *m_discardButton;
    InspectorTable *m_table;
    QLabel *m_error;
    QString m_serviceError;
    bool m_hasMore = false;
    /// True if the next setOperations() must scroll to the highlighted record.
    bool m_isRecordRequested = false;
};

} // namespace daybook
