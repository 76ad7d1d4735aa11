#pragma once

#include <QWidget>

class QPlainTextEdit;
class QTreeWidget;

namespace daybook {

/// Describes a scripted test that runs on a throwaway profile and server.
struct ScenarioInfo
{
    QString name;        ///< the argument of `daybook --scenario`
    QString title;       ///< translated
    QString expectation; ///< translated sentences with the steps and the expected result
};

/// Lists the scenarios with a Run button for each, and shows their expectation and output.
class ScenariosView final : public QWidget
{
    Q_OBJECT

public:
    enum class Status { Running, Passed, Failed, Stopped };

    explicit ScenariosView(QWidget *parent = nullptr);

    void setScenarios(const QList<ScenarioInfo> &scenarios);
    /// Shows \p reason instead of the scenarios.
    void setUnavailable(const QString &reason);
    /// Shows the \p status and the whole \p output of the latest run of the scenario \p name.
    void setRun(const QString &name, Status status, const QString &output);

Q_SIGNALS:
    void runRequested(const QString &name);

private:
    void updateText();

    QTreeWidget *m_list;
    QPlainTextEdit *m_text;
};

} // namespace daybook
