#pragma once

#include "app/controllers/controllercontext.h"
#include "models/tracker/tracker.h"
#include "ui/widgets/dialogpointer.h"

namespace daybook {

class DayGridDialog;
class PauseDialog;

/// Carries out the commands for whole days: the grid of past days, and checking, skipping and pausing the
/// days of a habit, and the doses of a day. Lives on the GUI thread.
class DayController final : public QObject
{
    Q_OBJECT

public:
    explicit DayController(const ControllerContext &context);

    /// Returns true if the grid is open and has unsaved input.
    bool hasUnsavedEdit() const;

private:
    Result<QList<Entry>> entriesIn(const Tracker &tracker, const DateRange &days, int limit) const;
    void openGrid();
    void changeDose(const DoseCommand &command);
    void setChecked(const Tracker &tracker, QDate day, bool isChecked,
                    const std::optional<QString> &label = {});
    void check(const Tracker &tracker, QDate day, const QString &label);
    void uncheck(const Tracker &tracker, QDate day, const std::optional<QString> &label);
    QDate today() const;
    void skip(QDate day, bool isSkipped);
    void openPauseDialog();
    void setPaused(const RecordId &habitId, const DateRange &days, bool isPaused);

    const ControllerContext &m_context;
    DialogPointer<DayGridDialog> m_grid;
    DialogPointer<PauseDialog> m_pauseDialog;
};

} // namespace daybook
