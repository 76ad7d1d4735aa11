#pragma once

#include <DaybookSync/Result>

#include <QObject>

#include <memory>

class QTemporaryDir;

namespace daybook {

class Application;

/// Shows the sample data in a window with a temporary profile, so that it never enters an account. Lives on
/// the GUI thread.
class SampleWindow final : public QObject
{
    Q_OBJECT

public:
    explicit SampleWindow(QObject *parent = nullptr);
    ~SampleWindow() override;

    /// Opens the window, or activates it if it is open. Fails if the profile cannot be written.
    Result<void> open();

private:
    Result<void> createApplication();
    void close();

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<Application> m_application;
};

} // namespace daybook
