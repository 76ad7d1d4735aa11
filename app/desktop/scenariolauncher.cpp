#include "app/desktop/scenariolauncher.h"

#include "app/desktop/scenarios.h"
#include "app/platform/platform.h"

#include <QProcess>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr int scenarioExitTimeoutMs = 3000;

/// The window stays open after the scenario, so \p output has the result before \p process exits.
ScenariosView::Status scenarioStatus(const QProcess &process, const QString &output)
{
    using enum ScenariosView::Status;
    if (output.contains(u'\n' + scenarioPassedPrefix))
        return Passed;
    if (output.contains(u'\n' + scenarioFailedPrefix))
        return Failed;
    return process.state() == QProcess::NotRunning ? Stopped : Running;
}

} // namespace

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
        process->waitForFinished(scenarioExitTimeoutMs);
    }
}

void ScenarioLauncher::start(const QString &name)
{
    for (QProcess *previous : findChildren<QProcess *>()) {
        if (previous->objectName() == name) // Its last report would replace that of the new run.
            previous->disconnect(this);
        previous->terminate();
    }
    auto *process = new QProcess(this);
    process->setObjectName(name);
    const auto report = [this, process, name, output = std::make_shared<QByteArray>()] {
        if (process->error() == QProcess::FailedToStart) {
            Q_EMIT runChanged(name, ScenariosView::Status::Failed,
                              tr("Cannot start %1: %2").arg(process->program(), process->errorString()));
            return process->deleteLater();
        }
        *output += process->readAll();
        const QString text = QString::fromUtf8(*output).trimmed();
        Q_EMIT runChanged(name, scenarioStatus(*process, text), text);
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
