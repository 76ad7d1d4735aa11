#pragma once

#include <QProgressDialog>

namespace daybook {

/// Shows \p fraction, from 0 to 1, in \p bar. Shows a busy indicator for 0.
void showFraction(QProgressBar &bar, double fraction);

/// Shows the progress of a background job and a Stop button, which emits canceled().
///
/// The dialog appears by itself after half a second. It becomes modal if a modal dialog is open at that time,
/// because that dialog would block the button.
class ProgressDialog final : public QProgressDialog
{
    Q_OBJECT

public:
    ProgressDialog(const QString &title, const QString &text, QWidget *window);

    /// Calls showFraction(). Unlike setValue(), never processes events.
    void setFraction(double fraction);
    void setVisible(bool visible) override;
};

} // namespace daybook
