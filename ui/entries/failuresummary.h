#pragma once

#include <DaybookSync/RecordCounts>

#include <QScrollArea>

#include <memory>
#include <vector>

class QLabel;

namespace daybook {

/// Lists the causes of sync failures, each with advice and buttons to filter or retry its entries.
///
/// Appears above the entry list on the Not Synced page. At most three rows are visible without scrolling.
class FailureSummary final : public QScrollArea
{
    Q_OBJECT

public:
    explicit FailureSummary(QWidget *parent = nullptr);
    ~FailureSummary() override;

    /// Updates the rows. Rows whose cause remains keep their position, focus and selection.
    ///
    /// If the selected cause is removed, the selection is cleared.
    void setCauses(const QList<FailureGroup> &causes);
    void setConflictCount(qint64 count); ///< Shows a row with a Resolve button if \p count > 0.
    /// Selects the cause with \p errorCode, or clears the selection, and emits causeSelected().
    void selectCause(const std::optional<QString> &errorCode);
    /// Returns the error code that the entry list is filtered by, if any.
    const std::optional<QString> &selectedCause() const { return m_selectedCause; }

Q_SIGNALS:
    void causeSelected(const std::optional<QString> &errorCode);
    void retryCauseRequested(const QString &errorCode);
    void discardCauseRequested(const QString &errorCode); ///< Offered only for lost deletions.
    void resolveRequested();

protected:
    void resizeEvent(QResizeEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    struct Row;
    void addConflictsRow();
    void addRow(const QString &errorCode);
    void updateHeight();

    QWidget *m_conflictsRow;
    QLabel *m_conflictsLabel;
    std::vector<std::unique_ptr<Row>> m_rows;
    std::optional<QString> m_selectedCause;
};

} // namespace daybook
