#pragma once

#include "models/entry/entrysource.h"
#include "sync/record/recorddetails.h"

#include <QWidget>

#include <memory>

namespace daybook {

/// Which entries the list shows: chips with live counts, the category, the search line. What is typed is
/// searched for a moment later, so that no key waits for the list.
class FilterBar final : public QWidget
{
    Q_OBJECT

public:
    explicit FilterBar(QWidget *parent = nullptr);
    ~FilterBar() override;

    const EntryFilter &filter() const;
    /// All entries again, or all of a category; nothing of another account's filter stays.
    void reset(const std::optional<QString> &category = {});
    void setCounts(const EntryCounts &counts);
    /// Without an account nothing is ever unsynced: no chips then.
    void setSyncFiltersVisible(bool visible);
    void setCategories(const QStringList &categories);
    /// Chooses the chip.
    void setSyncFilter(EntryFilter::Sync sync);
    /// Only those entries of the ones needing attention; empty for all of them.
    void setCause(const std::optional<QString> &errorCode);
    void focusSearch();
    /// As narrow as its two rows allow.
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void filterChanged(const daybook::EntryFilter &filter);
    void tableFocusRequested(); ///< somebody goes on from the search to what it found

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    struct Private;
    std::unique_ptr<Private> d;
};

} // namespace daybook
