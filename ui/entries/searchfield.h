#pragma once

#include <QLineEdit>
#include <QTimer>

namespace daybook {

/// Edits the search text of the entry list. The text is debounced, so that typing does not wait for queries.
class SearchField final : public QLineEdit
{
    Q_OBJECT

public:
    explicit SearchField(QWidget *parent = nullptr);

    /// Returns the text as of the last searchChanged(), including uncommitted input method text.
    const QString &search() const { return m_search; }
    /// Clears the text and its undo history. Does not emit searchChanged().
    void reset();

Q_SIGNALS:
    void searchChanged();
    void tableFocusRequested(); ///< Emitted when the user presses Down.

protected:
    void inputMethodEvent(QInputMethodEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    void apply();

    QTimer m_debounceTimer;
    QString m_preeditText;
    QString m_search;
};

} // namespace daybook
