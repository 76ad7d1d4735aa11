#pragma once

#include <QDialog>

class QLabel;
class QProgressBar;
class QPushButton;

namespace daybook {

class InlineMessage;
struct ViewState;

/// Shows the progress of the download that must precede an import, a restore, a conversion or a move.
///
/// While the download is blocked, the dialog shows the cause and a button that accepts the dialog.
class DownloadDialog final : public QDialog
{
    Q_OBJECT

public:
    explicit DownloadDialog(QWidget *parent = nullptr);

    void setViewState(const ViewState &state);

private:
    InlineMessage *m_problem;
    QLabel *m_textLabel;
    QProgressBar *m_progressBar;
    QPushButton *m_continueButton = nullptr;
};

} // namespace daybook
