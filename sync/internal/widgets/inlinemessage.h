#pragma once

#include <QWidget>

class QBoxLayout;
class QLabel;
class QToolButton;

namespace daybook {

class IconLabel;

/// Shows an error or a confirmation inside a form and announces it to screen readers.
///
/// The widget is hidden while it has no message.
class InlineMessage : public QWidget
{
    Q_OBJECT

public:
    enum class CloseMode { NoCloseButton, CloseButton };

    explicit InlineMessage(QWidget *parent = nullptr) : InlineMessage(CloseMode::NoCloseButton, parent) {}
    explicit InlineMessage(CloseMode closeMode, QWidget *parent = nullptr);
    QString text() const;
    void placeButtonsBelowText(); ///< for a narrow parent
    /// Shows the error \p text with a button for each of \p suggestions. The buttons follow \p field in the
    /// tab order.
    void showSuggestions(const QString &text, const QStringList &suggestions, QWidget *field);
    /// Works like showSuggestions(), but presents \p text as a question instead of an error.
    void showQuestion(const QString &text, const QStringList &choices, QWidget *field);
    /// Shows the confirmation \p text with a button that emits suggestionChosen() for \p offer. Requires
    /// CloseMode::CloseButton.
    void showOffer(const QString &text, const QString &offer);

public Q_SLOTS:
    void showError(const QString &text);
    /// Shows \p text below the current message, unless the message already contains it.
    void appendError(const QString &text);
    void showSuccess(const QString &text);
    void clear();

Q_SIGNALS:
    void suggestionChosen(const QString &suggestion);

private:
    void removeSuggestions();

    QBoxLayout *m_content; ///< the text and the buttons
    QBoxLayout *m_buttonRow;
    IconLabel *m_icon;
    QLabel *m_text;
    QList<QWidget *> m_suggestionButtons;
};

} // namespace daybook
