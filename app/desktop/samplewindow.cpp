#include "app/desktop/samplewindow.h"

#include "app/controllers/accountsession.h"
#include "app/desktop/application.h"
#include "app/profile/sampledata.h"
#include "ui/widgets/steadyarea.h"

#include <QDir>
#include <QTemporaryDir>

namespace daybook {

SampleWindow::SampleWindow(QObject *parent) : QObject(parent) {}

SampleWindow::~SampleWindow() = default;

Result<void> SampleWindow::open()
{
    const Result<void> created = m_application ? Result<void>() : createApplication();
    if (created)
        m_application->window().showAndActivate();
    else
        close();
    return created;
}

Result<void> SampleWindow::createApplication()
{
    m_folder = std::make_unique<QTemporaryDir>();
    if (!m_folder->isValid())
        return Error{ErrorKind::StoreReadOnly, QDir::tempPath()};
    m_application = std::make_unique<Application>(ProfilePaths(m_folder->path()));
    connect(m_application.get(), &Application::closed, this, &SampleWindow::close, Qt::QueuedConnection);
    TRY(m_application->startTemporary(tr("Sample Data"),
                                      tr("This window has sample data. It is deleted with all of your "
                                         "changes when you close the window.")));
    EntryStore &store = m_application->session()->store();
    TRY(saveSampleData(store, createSampleData(store.handle().clock->now())));
    m_application->window().pages().steadyArea().setLoading(true);
    return {};
}

void SampleWindow::close()
{
    m_application.reset();
    m_folder.reset();
}

} // namespace daybook
