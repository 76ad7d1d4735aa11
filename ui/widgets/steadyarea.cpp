#include "ui/widgets/steadyarea.h"

#include <QApplication>
#include <QScopedValueRollback>

namespace daybook {

SteadyArea::SteadyArea(QWidget *parent) : QWidget(parent), m_cover(new QWidget(this))
{
    m_cover->setObjectName(QStringLiteral("loadingCover"));
    m_cover->setAutoFillBackground(true);
    m_cover->setBackgroundRole(QPalette::Base);
    m_cover->hide();
    m_coverTimer.setSingleShot(true);
    connect(&m_coverTimer, &QTimer::timeout, m_cover, &QWidget::hide);
}

bool SteadyArea::postpone(QWidget &widget, const QString &notice, const std::function<void()> &update)
{
    SteadyArea *area = nullptr;
    for (QWidget *parent = widget.parentWidget(); parent && !area; parent = parent->parentWidget())
        area = qobject_cast<SteadyArea *>(parent);
    if (!area || area->m_isReleasing)
        return false;
    const bool isHeld = area->underMouse() && area->m_cover->isHidden() && widget.parentWidget()->isVisible();
    const QStringList previousNotices = area->notices();
    area->m_updates.removeIf([&widget](const Update &other) { return other.widget == &widget; });
    if (isHeld)
        area->m_updates.append({&widget, notice, update});
    if (area->notices() != previousNotices)
        Q_EMIT area->noticesChanged();
    return isHeld;
}

void SteadyArea::release()
{
    const QScopedValueRollback guard(m_isReleasing, true);
    for (const Update &update : std::exchange(m_updates, {})) {
        if (update.widget)
            update.run();
    }
    Q_EMIT noticesChanged();
}

QStringList SteadyArea::notices() const
{
    QStringList texts;
    for (const Update &update : m_updates) {
        if (!update.notice.isEmpty())
            texts += update.notice;
    }
    texts.sort(); // The order of the updates changes with each call of postpone().
    return texts;
}

void SteadyArea::setLoading(bool isLoading)
{
    constexpr std::chrono::seconds maxLoadingTime(1);
    constexpr std::chrono::milliseconds layoutTime(
        30); // Nested layouts need several passes of the event loop.
    if (isLoading) {
        m_cover->show();
        m_cover->raise();
        m_coverTimer.start(maxLoadingTime);
    } else if (m_coverTimer.remainingTimeAsDuration() > layoutTime) {
        m_coverTimer.start(layoutTime);
    }
}

bool SteadyArea::event(QEvent *event)
{
    if (event->type() == QEvent::Resize)
        m_cover->setGeometry(rect());
    // A popup, such as the list of a combo box, takes the pointer only for a moment.
    if (event->type() == QEvent::Leave && !QApplication::activePopupWidget()) {
        // Hiding a widget can send this event in the middle of an update.
        const auto releaseIfOutside = [this] {
            if (!underMouse())
                release();
        };
        QMetaObject::invokeMethod(this, releaseIfOutside, Qt::QueuedConnection);
    }
    return QWidget::event(event);
}

} // namespace daybook
