#include "app/desktop/scenariolauncher.h"

#include "app/desktop/scenarios.h"
#include "app/platform/platform.h"

#include <QProcess>

namespace daybook {

using namespace Qt::StringLiterals;

ScenarioLauncher::ScenarioLauncher(QString dataFolder, QObject *parent)
    : QObject(parent),
      m_dataFolder(std::move(dataFolder))
{
}

ScenarioLauncher::~ScenarioLauncher()
{
    for (QProcess *process : findChildren<QProcess *>()) {
        process->disconnect(this);
        process->terminate(); // Lets the scenario remove its files.
        process->waitForFinished(3000);
    }
}

void ScenarioLauncher::start(const QString &name)
{
    for (QProcess *previous : findChildren<QProcess *>()) {
        if (previous->objectName() == name) // Its last report would replace that of the new run.
            previous->disconnect(this);
        previous->terminate();
    }
    using enum ScenariosView::Status;
    auto *process = new QProcess(this);
    process->setObjectName(name);
    const auto report = [this, process, name, output = std::make_shared<QByteArray>()] {
        if (process->error() == QProcess::FailedToStart) {
            Q_EMIT runChanged(name, Failed,
                              tr("Cannot start %1: %2").arg(process->program(), process->errorString()));
            return process->deleteLater();
        }
        *output += process->readAll();
        const QString text = QString::fromUtf8(*output).trimmed();
        // The window stays open after the scenario, so the result is known before the exit code.
        Q_EMIT runChanged(name,
                          text.contains(u'\n' + scenarioPassedPrefix)   ? Passed
                          : text.contains(u'\n' + scenarioFailedPrefix) ? Failed
                          : process->state() == QProcess::NotRunning    ? Stopped
                                                                        : Running,
                          text);
    };
    connect(process, &QProcess::started, this, report);
    connect(process, &QProcess::readyRead, this, report);
    connect(process, &QProcess::errorOccurred, this, report);
    connect(process, &QProcess::finished, this, report);
    connect(process, &QProcess::finished, process, &QObject::deleteLater);
    process->setProcessChannelMode(QProcess::ForwardedErrorChannel);
    terminateWithParent(*process);
    process->start(findProgram(u"daybook"_s),
                   {u"--data"_s, m_dataFolder, u"--scenario"_s, name, u"--watch"_s});
}

} // namespace daybook
