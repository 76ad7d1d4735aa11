#pragma once

#include <QTableView>

namespace daybook {

class HitLog;

/// Shows the requests that met a fault. Follows the end of the log until the person scrolls away from it or
/// selects something, and again from when they scroll back to it.
class HitView final : public QTableView
{
    Q_OBJECT

public:
    /// \p log must outlive the view.
    explicit HitView(HitLog *log, QWidget *parent = nullptr);

    /// The selected lines, or all of them where none is selected.
    void copy() const;

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    void divideWidth();
    void follow();

    HitLog *m_log;
    bool m_following = true;
};

} // namespace daybook
