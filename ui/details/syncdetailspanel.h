#pragma once

#include "models/tracker/trackerlist.h"

#include <DaybookSync/RecordDetails>
#include <DaybookSync/SyncBadge>

#include <QWidget>

#include <memory>

namespace daybook {

/// Shows the sync state of an entry, tracker or setting, the available actions, its operations with their
/// attempts, and its earlier revisions.
class SyncDetailsPanel final : public QWidget
{
    Q_OBJECT

public:
    /// \p clock must outlive the panel.
    explicit SyncDetailsPanel(const Clock &clock, QWidget *parent = nullptr);
    ~SyncDetailsPanel() override;

    /// Shows \p details, or a placeholder if they are empty. Updating the same record keeps the selection and
    /// scroll position.
    void setDetails(const std::optional<RecordDetails> &details);
    const std::optional<RecordDetails> &details() const;
    /// Sets the names and units with which entries are shown.
    void setTrackers(const TrackerList &trackers);
    /// Sets the number of selected entries, which determines the placeholder text.
    void setSelectedCount(int count);
    void setBlocker(const SyncBlocker &blocker);
    /// Returns the attemptReport() for the current record, or an empty string if there is none.
    QString detailsText() const;

Q_SIGNALS:
    void retryRequested(const daybook::RecordId &id);
    void editRequested(const daybook::RecordId &id);
    void resolveRequested(const daybook::RecordId &id);
    void undoDeletionRequested(const daybook::RecordId &id);
    void sendAsNewRequested(const daybook::RecordId &id);
    void discardRequested(const daybook::RecordId &id); ///< Not yet confirmed by the user.
    void restoreRequested(const daybook::Record &current, const daybook::Revision &revision);

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    struct Private;
    std::unique_ptr<Private> d;
};

} // namespace daybook
