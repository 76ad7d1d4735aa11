#pragma once

#include <QRadioButton>

namespace daybook {

/// A radio button for what people wrote: of any length, wrapped to the width there is, with `&` as it stands.
class TextChoice final : public QRadioButton
{
    Q_OBJECT

public:
    explicit TextChoice(QWidget *parent = nullptr);
    /// \p name is for screen readers, since the text alone does not say what it is of.
    void setWords(const QString &words, const QString &name);
    const QString &words() const { return m_words; }

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;
    int heightForWidth(int width) const override;

protected:
    bool hitButton(const QPoint &position) const override { return rect().contains(position); }
    void paintEvent(QPaintEvent *event) override;

private:
    int room() const { return fontMetrics().height() / 3; }
    int indent() const;
    int layOut(int width, QPainter *painter, QPoint at) const;
    void paintCard(QPainter &painter) const;

    QString m_words;
};

} // namespace daybook
