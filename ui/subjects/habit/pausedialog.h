#pragma once

#include "models/tracker/tracker.h"
#include "ui/editor/trackerdialog.h"

namespace daybook {

class DateTimeEdit;

/// Asks for the days to pause or to resume. It starts with the nextPause() of the habit, or else with a week.
class PauseDialog final : public TrackerDialog
{
    Q_OBJECT

public:
    PauseDialog(const Tracker &habit, QDate today, QWidget *parent);

    void showError(const Error &error) override;

Q_SIGNALS:
    void changeRequested(const daybook::DateRange &days, bool isPaused);

private:
    void requestChange(bool isPaused);

    DateTimeEdit *m_first;
    DateTimeEdit *m_last;
};

} // namespace daybook
