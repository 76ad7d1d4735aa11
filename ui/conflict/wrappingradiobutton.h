#pragma once

#include <QRadioButton>

namespace daybook {

/// A radio button that wraps plain text of any length. Ampersands are shown literally.
class WrappingRadioButton final : public QRadioButton
{
    Q_OBJECT

public:
    explicit WrappingRadioButton(QWidget *parent = nullptr);
    /// Sets the displayed \p text and the accessible \p name.
    void setPlainText(const QString &text, const QString &name);
    const QString &plainText() const { return m_plainText; }

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;
    int heightForWidth(int width) const override;

protected:
    bool hitButton(const QPoint &position) const override { return rect().contains(position); }
    void paintEvent(QPaintEvent *event) override;

private:
    int padding() const { return fontMetrics().height() / 3; }
    int indent() const;
    int layoutText(int width, QPainter *painter, QPoint position) const;
    void paintCard(QPainter &painter) const;

    QString m_plainText;
};

} // namespace daybook
