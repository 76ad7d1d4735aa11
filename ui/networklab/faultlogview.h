#pragma once

#include <QTableView>

namespace daybook {

class FaultLogModel;

/// Shows the requests that met a fault. Follows the end of the log until the person scrolls away from it or
/// selects something, and again from when they scroll back to it.
class FaultLogView final : public QTableView
{
    Q_OBJECT

public:
    /// \p log must outlive the view.
    explicit FaultLogView(FaultLogModel *log, QWidget *parent = nullptr);

    /// The selected lines, or all of them where none is selected.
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
