#pragma once

#include <QWidget>

#include <functional>

namespace daybook {

/// A framed, tinted row for a condition that lasts until the user acts. The banner is initially hidden.
class Banner : public QWidget
{
    Q_OBJECT

public:
    explicit Banner(QWidget *parent = nullptr);

    /// Lays out the icon named \p icon, \p label and \p button, and takes ownership of both widgets. Call
    /// this function once.
    void setContents(QLatin1StringView icon, QWidget *label, QWidget *button);
    /// Shows or hides the banner. In a SteadyArea under the pointer, a new banner waits, and a hidden one
    /// keeps its space.
    void setVisible(bool visible) override;

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    QWidget *m_label = nullptr;
};

/// Paints the frame and the tint of a Banner on \p widget. Call this in its paint event.
void paintBannerBackground(QWidget &widget);

struct BannerButton
{
    const char *name;
    QString text;
    std::function<void()> handler;
};

/// Creates a row of push buttons for Banner::setContents().
QWidget *createButtonRow(const QList<BannerButton> &definitions);

} // namespace daybook
