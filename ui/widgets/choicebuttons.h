#pragma once

#include <QWidget>

class QPushButton;

namespace daybook {

/// A row of checkable buttons, of which at most one is checked.
///
/// The row is one Tab stop. The arrow keys move the focus, and Space chooses the focused button. A digit
/// chooses the button whose text starts with that number, and 0 chooses 10. Enter goes to the surrounding
/// form.
class ChoiceButtons final : public QWidget
{
    Q_OBJECT

public:
    explicit ChoiceButtons(QWidget *parent = nullptr);

    /// Shows a button for each of the plain \p texts. No button is checked afterwards, unless the texts are
    /// unchanged.
    void setChoices(const QStringList &texts);
    int currentIndex() const; ///< -1 if no button is checked
    /// Checks the button at \p index, or no button if there is none at \p index. Does not emit chosen().
    void setCurrentIndex(int index);

Q_SIGNALS:
    /// Emitted after the user has chosen the button at \p index, which is then checked. Pressing the checked
    /// button emits the signal again, so that the receiver can clear an optional choice.
    void chosen(int index);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void choose(int index);
    void setTabStop(QPushButton *stop);
    bool handleKey(const QKeyEvent &event, qsizetype focusedIndex);

    QStringList m_texts;
    QList<QPushButton *> m_buttons;
};

} // namespace daybook
