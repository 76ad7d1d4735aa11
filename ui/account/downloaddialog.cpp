#include "ui/account/downloaddialog.h"

#include "sync/internal/problemtext.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "ui/presentation/syncblocker.h"

#include <QBoxLayout>
#include <QDialogButtonBox>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>

namespace daybook {

using namespace Qt::StringLiterals;

DownloadDialog::DownloadDialog(QWidget *parent)
    : QDialog(parent),
      m_problem(new InlineMessage(this)),
      m_textLabel(new QLabel(this)),
      m_progressBar(new QProgressBar(this))
{
    setWindowTitle(tr("Download Entries"));
    setMinimumWidth(fontMetrics().averageCharWidth() * 72);
    m_textLabel->setWordWrap(true);
    m_progressBar->setRange(0, 0); // The server does not report the total.
    m_progressBar->setAccessibleName(windowTitle());

    // The button can appear without user action, so it has no mnemonic and is never the default.
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    m_continueButton = buttons->addButton(tr("Continue Anyway"), QDialogButtonBox::AcceptRole);
    m_continueButton->setObjectName(u"continueButton"_s);

    auto *mainLayout = new QVBoxLayout(this);
    mainLayout->addWidget(m_problem);
    mainLayout->addWidget(m_textLabel);
    mainLayout->addWidget(m_progressBar);
    mainLayout->addStretch();
    mainLayout->addWidget(buttons);
    buttons->button(QDialogButtonBox::Cancel)->setDefault(true);
    buttons->button(QDialogButtonBox::Cancel)->setFocus();

    connect(buttons, &QDialogButtonBox::accepted, this, &DownloadDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &DownloadDialog::reject);
}

void DownloadDialog::setViewState(const ViewState &state)
{
    SyncBlocker blocker = syncBlockerFor(state);
    // A server can be reachable, and still reject the download.
    if (blocker.reason.isEmpty() && !state.service.isBusy && !state.service.lastErrorCode.isEmpty())
        blocker.reason = problemText(state.service.lastErrorCode).reason;
    const bool isBlocked = !blocker.reason.isEmpty();
    if (isBlocked) {
        const QString problem =
            (tr("Not syncing: %1.").arg(blocker.reason) + u' ' + blocker.advice).trimmed();
        if (problem != m_problem->text()) // A screen reader announces each call.
            m_problem->showError(problem);
        m_textLabel->setText(tr("This device has not finished downloading the account. If you continue now, "
                                "entries can be added twice or cause conflicts."));
    } else {
        m_problem->clear();
        m_textLabel->setText(
            tr("Daybook downloads the account first, so that no entry is added twice.") + u"\n\n"_s +
            tr("%Ln record(s) received so far…", nullptr, static_cast<int>(state.service.receivedCount)));
    }
    m_progressBar->setVisible(!isBlocked);
    m_continueButton->setVisible(isBlocked);
    layout()->activate();
    const int dialogWidth = isVisible() ? width() : minimumWidth();
    resize(dialogWidth, layout()->totalHeightForWidth(dialogWidth));
}

} // namespace daybook
