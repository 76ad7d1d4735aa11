#pragma once

#include <QString>

namespace daybook::server {

/// Makes tr() use one language in the current thread while the object exists.
///
/// Qt's translators apply to the whole process, but the server responds to phones with different languages at
/// the same time.
class ThreadLanguage
{
public:
    /// Installs the translator that the instances control. Call it in the main thread. Further calls do
    /// nothing.
    static void install();

    /// \p language is a code such as `ko`. English applies if Daybook has no such translation.
    explicit ThreadLanguage(const QString &language);
    ~ThreadLanguage();
    Q_DISABLE_COPY_MOVE(ThreadLanguage)
};

} // namespace daybook::server
