#pragma once

#include "sync/record/recorddetails.h"
#include "ui/presentation/syncbadge.h"

#include <QWidget>

#include <memory>

namespace daybook {

/// Why the selected entry is, or is not, synced: its badge as a sentence that counts down, what can be done
/// about it, its operations with every attempt, and what it was before. It follows what happens while it is
/// open.
class SyncDetailsPanel final : public QWidget
{
    Q_OBJECT

public:
    /// \p clock must outlive the panel.
    explicit SyncDetailsPanel(const Clock &clock, QWidget *parent = nullptr);
    ~SyncDetailsPanel() override;

    /// Empty: nothing, or more than one entry, is selected. The same entry again keeps selection and scroll
    /// position.
    void setDetails(const std::optional<EntryDetails> &details);
    /// What the panel says while there are no details depends on it.
    void setSelectedCount(int count);
    void setBlocker(const SyncBlocker &blocker);
    /// The whole of it as text for somebody who helps: ids, times, codes; no value, note or category.
    QString detailsText() const;

Q_SIGNALS:
    void retryRequested(const daybook::ClientEntryId &id); ///< refused, or still to be sent
    void editRequested(const daybook::ClientEntryId &id);
    void resolveRequested(const daybook::ClientEntryId &id); ///< in conflict
    void undoDeletionRequested(const daybook::ClientEntryId &id);
    void sendAsNewRequested(const daybook::ClientEntryId &id);
    void discardRequested(const daybook::ClientEntryId &id); ///< not confirmed yet
    void restoreRequested(const daybook::EntryEdit &edit);   ///< what the entry was before

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    struct Private;
    std::unique_ptr<Private> d;
};

} // namespace daybook
