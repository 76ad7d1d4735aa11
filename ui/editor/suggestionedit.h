#pragma once

#include <QLineEdit>

class QStringListModel;

namespace daybook {

/// A line edit that completes its text from a list of suggestions.
///
/// An arrow button, the Down key and F4 show the whole list. Enter accepts a row of the list only if the user
/// has selected it. Otherwise the key goes to the surrounding form.
class SuggestionEdit final : public QLineEdit
{
    Q_OBJECT

public:
    explicit SuggestionEdit(QWidget *parent = nullptr);
    /// Sets the completions. The call has no effect while the popup is open, unless \p suggestions is empty.
    void setSuggestions(const QStringList &suggestions);
    /// Sets whether typing also completes the text with a suggestion that starts with it, which is the
    /// default. The added part is selected, and Delete or Backspace restores the typed text. Text from an
    /// input method is not completed.
    void setInlineCompletionEnabled(bool enabled) { m_isInlineCompletionEnabled = enabled; }
    QSize sizeHint() const override;

protected:
    void showEvent(QShowEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void showAllSuggestions();
    void editWithInlineCompletion(QKeyEvent *event);
    void completeInline();

    QStringListModel *m_suggestions;
    bool m_isInlineCompletionEnabled = true;
    QString m_typedText;  ///< the text before the last inline completion
    QString m_completion; ///< the text after it
};

} // namespace daybook
