#pragma once

#include <QLineEdit>

namespace daybook {

/// A line edit for numbers that shows a unit at its trailing edge.
///
/// The keypad's decimal key always inserts the locale's decimal separator.
class ValueEdit final : public QLineEdit
{
    Q_OBJECT

public:
    using QLineEdit::QLineEdit;

    void setUnit(const QString &unit);
    /// Adds a button that offers the texts \p choices, or removes it if there are none. A single choice is a
    /// check mark, which the button and the space bar toggle.
    void setChoices(const QStringList &choices);
    QSize sizeHint() const override;

protected:
    void keyPressEvent(QKeyEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    bool isCheckMark() const { return m_choices.size() == 1; }
    void choose();

    QString m_unit;
    QStringList m_choices;
    QAction *m_chooseAction = nullptr;
};

} // namespace daybook
