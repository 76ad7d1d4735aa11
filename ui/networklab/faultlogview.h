#pragma once

#include <QTableView>

namespace daybook {

class FaultLogModel;

/// Shows a FaultLogModel and scrolls to new rows.
///
/// Automatic scrolling stops when the user scrolls up or selects a row, and resumes when the user scrolls to
/// the end.
class FaultLogView final : public QTableView
{
    Q_OBJECT

public:
    /// \p log must outlive the view.
    explicit FaultLogView(FaultLogModel *log, QWidget *parent = nullptr);

    /// Copies the selected rows to the clipboard, or all rows if none is selected.
    void copy() const;

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    void setupColumns();
    void setupAutoScroll();

    FaultLogModel *m_log;
    bool m_autoScroll = true;
};

} // namespace daybook
