#pragma once

#include <QPointer>
#include <QTimer>
#include <QWidget>

#include <functional>

namespace daybook {

/// A container whose contents keep their positions while the pointer is over it.
///
/// A descendant that would appear, disappear or change its height without a user action calls postpone()
/// first. The area is blank while its first contents are being loaded.
class SteadyArea final : public QWidget
{
    Q_OBJECT

public:
    explicit SteadyArea(QWidget *parent = nullptr);

    /// Returns true if \p widget must keep its size, because the pointer is over the area that contains it.
    /// release() then calls \p update, and notices() lists \p notice unless it is empty. Replaces an earlier
    /// call for \p widget.
    static bool postpone(QWidget &widget, const QString &notice, const std::function<void()> &update);
    /// Runs the postponed updates. The area calls this when the pointer leaves it.
    void release();
    /// Returns the texts about the contents that are not shown yet.
    QStringList notices() const;

    /// Covers or uncovers the contents. The cover disappears after a second at the latest.
    void setLoading(bool isLoading);

Q_SIGNALS:
    void noticesChanged();

protected:
    bool event(QEvent *event) override;

private:
    struct Update
    {
        QPointer<QWidget> widget;
        QString notice;
        std::function<void()> run;
    };

    QList<Update> m_updates;
    QWidget *m_cover;
    QTimer m_coverTimer;
    bool m_isReleasing = false;
};

} // namespace daybook
