#pragma once

#include "models/tracker/trackerlist.h"

#include <DaybookSync/RecordConflict>

#include <QDialog>

#include <memory>

namespace daybook {

namespace Ui {
class ConflictDialog;
}

/// Lets the user resolve a conflict between the local and the server version of an entry, tracker or setting.
///
/// The dialog emits resolveRequested() and stays open. The owner closes it after saving, or calls
/// showError().
class ConflictDialog final : public QDialog
{
    Q_OBJECT

public:
    /// \p trackers provides the names and units with which entries are shown.
    explicit ConflictDialog(const RecordConflict &conflict, TrackerList trackers = {},
                            QWidget *parent = nullptr);
    ~ConflictDialog() override;

    /// Updates the versions and keeps the user's selection. If \p conflict is empty or belongs to another
    /// record, the conflict counts as resolved and the controls are disabled.
    void setConflict(const std::optional<RecordConflict> &conflict);
    /// Sets the number of conflicts in the account. If there are several, the user can apply the choice to
    /// all.
    void setConflictCount(qint64 count);
    void showError(const QString &text);

Q_SIGNALS:
    void resolveRequested(const daybook::ConflictResolution &resolution);
    /// Requests to keep the version \p kept in all conflicts. The dialog has already closed.
    void resolveAllRequested(daybook::KeptVersion kept);

protected:
    void showEvent(QShowEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void updateConflict();
    bool canKeepBoth() const;
    void setKeepBoth(bool enabled);
    void updateControls();
    void updateGridHeight();
    std::optional<KeptVersion> keptVersion() const;
    QString outcomeForAllText() const;
    QString outcomeText() const;
    void submit();

    std::unique_ptr<Ui::ConflictDialog> ui;
    RecordConflict m_conflict;
    TrackerList m_trackers;
    bool m_isResolved = false; ///< The conflict was resolved outside this dialog.
};

} // namespace daybook
