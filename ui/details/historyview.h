#pragma once

#include "sync/core/clock.h"
#include "sync/record/recorddetails.h"

#include <QWidget>

class QPushButton;
class QStandardItemModel;

namespace daybook {

class AttemptView;

/// What an entry was before, the latest first, to be put back or copied. What is selected stays so while the
/// past grows.
class PastView final : public QWidget
{
    Q_OBJECT

public:
    /// \p clock must outlive the view.
    explicit PastView(const Clock &clock, QWidget *parent = nullptr);

    /// \p shown is what the entry is now: that alone cannot be put back.
    void setPast(const QList<PastEntry> &past, const EntryFields &shown);
    /// Nothing can be put back while the entry is in conflict, which is to be decided first.
    void setMayPutBack(bool may);

Q_SIGNALS:
    void putBackRequested(const daybook::EntryFields &fields);

private:
    const PastEntry *selected() const;
    void fill();
    void adapt();

    const Clock &m_clock;
    QList<PastEntry> m_past;
    EntryFields m_shown;
    bool m_mayPutBack = true;
    QStandardItemModel *m_model;
    AttemptView *m_list;
    QPushButton *m_putBack;
    QPushButton *m_copy;
};

} // namespace daybook
