#pragma once

#include <QWidget>

class QBoxLayout;
class QLabel;
class QToolButton;

namespace daybook {

class IconLabel;

/// A sentence about what went wrong, in the form it belongs to. Takes no room while there is none, and is
/// read out by screen readers when it comes.
class InlineMessage final : public QWidget
{
    Q_OBJECT

public:
    enum class CloseMode { NoCloseButton, CloseButton };

    explicit InlineMessage(CloseMode closeMode = CloseMode::NoCloseButton, QWidget *parent = nullptr);
    QString text() const;
    /// With a button for each answer; from \p field the next Tab leads to them.
    void showSuggestions(const QString &text, const QStringList &suggestions, QWidget *field);

public Q_SLOTS:
    void showError(const QString &text);
    /// Shows \p text below the current message, unless the message already contains it.
    void appendError(const QString &text);
    void showSuccess(const QString &text); ///< nothing went wrong
    void clear();

Q_SIGNALS:
    void suggestionChosen(const QString &suggestion);

private:
    void removeSuggestions();

    QBoxLayout *m_row;
    IconLabel *m_icon;
    QLabel *m_text;
    QList<QWidget *> m_suggestionButtons;
};

} // namespace daybook
