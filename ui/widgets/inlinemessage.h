#pragma once

#include <QWidget>

class QBoxLayout;
class QLabel;
class QToolButton;

namespace daybook {

class IconLabel;

/// A sentence about what went wrong, in the form it belongs to. Takes no room while there is none, and is
/// read out by screen readers when it comes.
class MessageLine final : public QWidget
{
    Q_OBJECT

public:
    enum class Closing { ByForm, ByPerson };

    explicit MessageLine(Closing closing = Closing::ByForm, QWidget *parent = nullptr);
    QString text() const;
    /// With a button for each answer; from \p field the next Tab leads to them.
    void ask(const QString &text, const QStringList &answers, QWidget *field);

public Q_SLOTS:
    void show(const QString &text);
    /// Shows \p text below the current message, unless the message already contains it.
    void append(const QString &text);
    void showDone(const QString &text); ///< nothing went wrong
    void clear();

Q_SIGNALS:
    void answered(const QString &answer);

private:
    void removeAnswers();

    QBoxLayout *m_row;
    IconLabel *m_icon;
    QLabel *m_text;
    QList<QWidget *> m_answers;
};

} // namespace daybook
