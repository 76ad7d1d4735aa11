#pragma once

#include "ui/inspector/scenariosview.h"

#include <DaybookSync/Result>

namespace daybook {

class TerminationSignals;

// The last line that a scenario prints starts with one of these prefixes, unless it was stopped. They are not
// translated, because scripts and ScenarioLauncher read them.
inline constexpr QLatin1StringView scenarioPassedPrefix("PASS ");
inline constexpr QLatin1StringView scenarioFailedPrefix("FAIL ");

/// The options of `daybook --scenario`.
struct ScenarioOptions
{
    QString name;           ///< a ScenarioInfo::name, or `all`
    QString screenshotPath; ///< if not empty, receives a picture of the window at the end of each scenario
    bool isWatched = false; ///< pauses between the steps, and keeps the window open until the user closes it
};

/// Fails with a translated explanation if this system cannot run scenarios.
Result<void> checkScenarioSupport();

QList<ScenarioInfo> scenarioInfos();

/// Runs the scenarios that \p options selects, and prints their steps and results to standard output.
///
/// Call this in the main thread instead of QApplication::exec(). It changes the environment of the process,
/// so that no session reaches the user's keychain. \returns true if all scenarios have passed. Fails with
/// InvalidArgument if the name is unknown.
Result<bool> runScenarios(const ScenarioOptions &options, const TerminationSignals &termination);

} // namespace daybook
