#pragma once

#include "ui/inspector/scenariosview.h"

#include <QObject>

namespace daybook {

/// Runs scenarios in child processes, each with its own window, and reports their output.
///
/// The destructor ends the processes. Lives on the GUI thread.
class ScenarioLauncher final : public QObject
{
    Q_OBJECT

public:
    /// A scenario reads only the language and the theme from \p dataFolder.
    explicit ScenarioLauncher(QString dataFolder, QObject *parent = nullptr);
    ~ScenarioLauncher() override;

    /// Starts the scenario \p name, and closes the window of the previous scenario.
    void start(const QString &name);

Q_SIGNALS:
    /// \p output is everything that the run has printed so far.
    void runChanged(const QString &name, daybook::ScenariosView::Status status, const QString &output);

private:
    QString m_dataFolder;
};

} // namespace daybook
