#pragma once

#include "sync/record/recorddetails.h"

#include <QScrollArea>

#include <memory>
#include <vector>

class QLabel;

namespace daybook {

/// What needs the person, by its cause, in plain words with what to do about it. Shown above the list while
/// that shows what needs attention; takes no more height than three causes do.
class FailureSummary final : public QScrollArea
{
    Q_OBJECT

public:
    explicit FailureSummary(QWidget *parent = nullptr);
    ~FailureSummary() override;

    /// A cause that stays keeps its place, its focus and whether it is the chosen one. Where the chosen one
    /// is gone, all are chosen again.
    void setCauses(const QList<FailureGroup> &causes);
    void setConflictCount(qint64 count); ///< which have a list of their own
    void selectCause(const std::optional<QString> &errorCode);
    /// The cause whose entries alone are listed; empty for all.
    const std::optional<QString> &selectedCause() const { return m_selectedCause; }

Q_SIGNALS:
    void causeSelected(const std::optional<QString> &errorCode);
    void retryCauseRequested(const QString &errorCode);
    void conflictsRequested();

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
