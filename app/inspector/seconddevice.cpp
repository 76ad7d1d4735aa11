#include "app/inspector/seconddevice.h"

#include "app/application.h"

#include <QDir>

namespace daybook {

SecondDevice::SecondDevice(ProfilePaths paths, QObject *parent) : QObject(parent), m_paths(std::move(paths))
{
}

SecondDevice::~SecondDevice()
{
    blockSignals(true);
    if (m_application)
        close();
}

Result<void> SecondDevice::open(const AccountSession &session)
{
    const Result<void> created = m_application ? Result<void>() : createApplication(session);
    if (created)
        m_application->window().showAndActivate();
    else
        close();
    return created;
}

void SecondDevice::close()
{
    m_application.reset();
    if (!QFile::remove(m_paths.secondDevicePath())) // Removes a symbolic link without following it.
        QDir(m_paths.secondDevicePath()).removeRecursively();
    Q_EMIT stateChanged();
}

qint64 SecondDevice::unsyncedCount() const
{
    return m_application ? m_application->sessions().session()->viewState().queue.unfinished() : 0;
}

Result<void> SecondDevice::createApplication(const AccountSession &session)
{
    const ProfilePaths profile(m_paths.secondDevicePath() + u'/' +
                               QString::number(session.account().id.key()));
    TRY(setCurrentAccount(profile, session.account()));
    // The file exists only if the user has trusted a certificate.
    QFile::copy(m_paths.certificatesPath(), profile.certificatesPath());
    m_application = std::make_unique<Application>(profile);
    m_application->sessions().shareCredentials(session.credentials());
    connect(&m_application->sessions(), &SessionController::sessionOpened, this, [this] {
        connect(m_application->sessions().session(), &AccountSession::viewStateChanged, this,
                &SecondDevice::stateChanged);
    });
    connect(&m_application->window(), &MainWindow::closed, this, &SecondDevice::close, Qt::QueuedConnection);
    return m_application->startTemporary(
        tr("Second Device"), tr("This is a second device of your account. Its changes sync to your real "
                                "account. Its temporary profile is deleted when you close this window."));
}

} // namespace daybook
