#include "app/inspector/seconddevice.h"

#include "app/application.h"

#include <QDir>

namespace daybook {

SecondDevice::SecondDevice(const ProfilePaths &paths, QObject *parent)
    : QObject(parent),
      m_certificatesPath(paths.certificatesPath()),
      m_paths(paths.path() + QStringLiteral("/second-device"))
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
    // ProfilePaths resolves symbolic links, which must not redirect the removal to another folder.
    if (m_paths.path() == QFileInfo(m_certificatesPath).path() + QLatin1StringView("/second-device"))
        QDir(m_paths.path()).removeRecursively();
    setUnsyncedCount(0);
}

Result<void> SecondDevice::createApplication(const AccountSession &session)
{
    TRY(setCurrentAccount(m_paths, session.account()));
    QFile::copy(m_certificatesPath,
                m_paths.certificatesPath()); // Exists only if the user trusts a certificate.
    m_application = std::make_unique<Application>(m_paths);
    m_application->sessions().shareCredentials(session.credentials());
    connect(m_application.get(), &Application::unsyncedCountUpdated, this, &SecondDevice::setUnsyncedCount);
    connect(&m_application->window(), &MainWindow::closed, this, &SecondDevice::close, Qt::QueuedConnection);
    return m_application->startTemporary(
        tr("Second Device"), tr("This is a second device of your account. Its changes sync to your real "
                                "account. Its temporary profile is deleted when you close this window."));
}

void SecondDevice::setUnsyncedCount(qint64 count)
{
    if (std::exchange(m_unsyncedCount, count) != count)
        Q_EMIT unsyncedCountChanged();
}

} // namespace daybook
