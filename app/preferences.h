#pragma once

#include "sync/core/result.h"
#include "ui/chart/axisticks.h"
#include "ui/presentation/theme.h"
#include "ui/presentation/translations.h"

#include <QSettings>

namespace daybook {

class ProfilePaths;

/// What a person chose for one profile on this computer: beside the entries, not among them. Each is what a
/// new profile has where the file cannot be read or understood.
class Preferences
{
public:
    explicit Preferences(const ProfilePaths &paths);

    Language language() const;
    void setLanguage(Language language);
    Theme theme() const;
    void setTheme(Theme theme);

    /// See MainWindow::arrangement().
    QVariantMap windowState() const;
    void setWindowState(const QVariantMap &state);

    bool isChartShown() const;
    TrendSpan chartSpan() const;
    void setChart(bool isShown, TrendSpan span);

    /// How many entries without an account are to stay apart: only others are asked about.
    qint64 declinedLocalEntryCount() const;
    void setDeclinedLocalEntryCount(qint64 count);

    bool isWorkingOffline() const;
    /// Writes the setting to disk immediately, so that it survives a crash. Fails with StoreReadOnly.
    Result<void> setWorkingOffline(bool offline);

private:
    QSettings m_settings;
};

} // namespace daybook
