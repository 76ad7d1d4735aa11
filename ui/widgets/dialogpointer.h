#pragma once

#include <QDialog>
#include <QPointer>

namespace daybook {

/// Hides \p dialog without emitting QDialog::finished(), and deletes it later, because the call may come from
/// one of the dialog's own signals.
inline void dismissDialog(QDialog &dialog)
{
    // Unlike disconnect(), this keeps destroyed(), which the accessibility cache needs.
    dialog.blockSignals(true);
    dialog.hide();
    dialog.deleteLater();
}

/// Owns a dialog, and dismisses it when the pointer is reset or destroyed. See dismissDialog().
///
/// A closed dialog deletes itself in the event loop, and the pointer then becomes null.
template<typename Dialog>
class DialogPointer
{
public:
    DialogPointer() = default;
    ~DialogPointer()
    {
        if (m_dialog)
            dismissDialog(*m_dialog);
    }
    Q_DISABLE_COPY_MOVE(DialogPointer)

    /// Dismisses the current dialog and takes ownership of \p dialog.
    void reset(Dialog *dialog = nullptr)
    {
        if (m_dialog)
            dismissDialog(*m_dialog);
        m_dialog = dialog;
        if (dialog)
            dialog->setAttribute(Qt::WA_DeleteOnClose);
    }

    Dialog *get() const { return static_cast<Dialog *>(m_dialog.data()); }
    Dialog *operator->() const { return get(); }
    explicit operator bool() const { return !m_dialog.isNull(); }

private:
    QPointer<QDialog> m_dialog;
};

} // namespace daybook
