#pragma once

#include <DaybookSync/Result>

#include <QDialog>

class QHBoxLayout;
class QLineEdit;
class QPushButton;
class QVBoxLayout;

namespace daybook {

class InlineMessage;

/// The frame of the dialogs of TrackerActions: the contents, an error message, an accept button and Cancel.
///
/// The accept button emits submitted() and leaves the dialog open. The owner closes it, or calls showError().
class TrackerDialog : public QDialog
{
    Q_OBJECT

public:
    TrackerDialog(const QString &title, const QString &acceptText, QWidget *parent);

    /// Adds \p widget below the previous contents.
    void addWidget(QWidget *widget, int stretch = 0);
    /// Shows \p text above the buttons, and focuses \p control unless it is null.
    void showMessage(const QString &text, QWidget *control = nullptr);
    /// Reports that the request has failed with \p error.
    virtual void showError(const Error &error);

    /// Describes the failure of a tracker request and the next step.
    static QString describe(const Error &error);
    /// Returns the text of \p edit without surrounding spaces and characters that cannot be stored.
    static QString cleanText(const QLineEdit &edit);
    /// Explains why \p name is not valid for a tracker or field. Returns an empty string if it is valid.
    static QString nameProblem(const QString &name);

Q_SIGNALS:
    void submitted();

protected:
    /// Returns a dot in \p color, which has the form `#rrggbb`.
    QIcon colorIcon(const QString &color) const;
    /// Adds \p button at the start of the button row.
    void addExtraButton(QPushButton *button);
    /// Adds \p rows in a scroll area, and \p addButton below it. Returns the layout of the button's row.
    QHBoxLayout *addRows(QLayout *rows, QPushButton *addButton);
    QPushButton &acceptButton() const { return *m_acceptButton; }

private:
    QVBoxLayout *m_contents;
    InlineMessage *m_message;
    QHBoxLayout *m_buttonRow;
    QPushButton *m_acceptButton = nullptr;
};

} // namespace daybook
