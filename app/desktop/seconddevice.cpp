#include "app/desktop/seconddevice.h"

#include "app/desktop/application.h"

#include <DaybookSync/DatabaseInternals>

#include <QDir>

namespace daybook {

SecondDevice::SecondDevice(ProfilePaths paths, QObject *parent) : QObject(parent), m_paths(std::move(paths))
{
}

SecondDevice::~SecondDevice()
{
    blockSignals(true);
    close();
}

Result<void> SecondDevice::open(const Database &database)
{
    const Result<void> created = m_application ? Result<void>() : createApplication(database);
    if (created)
        m_application->window().showAndActivate();
    else
        m_application.reset();
    return created;
}

void SecondDevice::close()
{
    if (m_application && unsyncedCount() == 0)
        discard();
    m_application.reset();
}

/// Closes the window and deletes its profile.
void SecondDevice::discard()
{
    const QString path = m_paths.secondDevicePath(m_application->session()->account().id);
    m_application.reset();
    if (!QFile::remove(path)) // Removes a symbolic link without following it.
        QDir(path).removeRecursively();
    Q_EMIT stateChanged();
}

qint64 SecondDevice::unsyncedCount() const
{
    return m_application ? m_application->session()->viewState().queue.unfinished() : 0;
}

Result<void> SecondDevice::createApplication(const Database &database)
{
    m_application = std::make_unique<Application>(
        ProfilePaths(m_paths.secondDevicePath(database.internals().account().id)));
    connect(&m_application->database(), &Database::accountChanged, this, [this] {
        connect(m_application->session(), &AccountSession::viewStateChanged, this,
                &SecondDevice::stateChanged);
    });
    connect(
        m_application.get(), &Application::closed, this,
        [this] {
            if (m_application)
                discard();
        },
        Qt::QueuedConnection);
    QWidget &window = m_application->window();
    window.resize(window.size() * 0.8); // Leaves a part of the main window visible.
    return m_application->startTemporary(
        tr("Second Device"),
        tr("This is a second device of your account. Its changes sync to your real "
           "account. Its temporary profile is deleted when you close this window."),
        &database);
}

} // namespace daybook
