#pragma once

#include "models/entry/entryfilter.h"
#include "sync/core/clock.h"
#include "sync/record/recorddetails.h"

#include <QWidget>

#include <memory>

namespace daybook {

/// Edits the EntryFilter with sync state chips, a category combo box, a search field and a date filter.
///
/// The search is debounced, so that typing does not wait for queries.
class FilterBar final : public QWidget
{
    Q_OBJECT

public:
    /// \p clock must outlive the widget.
    explicit FilterBar(const Clock &clock, QWidget *parent = nullptr);
    ~FilterBar() override;

    const EntryFilter &filter() const;
    /// Clears the filter except for \p category, and clears the undo history of the search field.
    void reset(const std::optional<QString> &category = {});
    void setCounts(const RecordCounts &counts);
    /// Shows or hides the sync state chips, which apply only with an account. Hiding them selects All.
    void setSyncFiltersVisible(bool visible);
    /// Sets the categories to offer and keeps the selected category. The call has no effect while the popup
    /// is open, unless \p categories is empty.
    void setCategories(const QStringList &categories);
    /// Checks the chip for \p sync.
    void setSyncFilter(EntryFilter::Sync sync);
    /// Restricts the Needs Attention filter to \p errorCode, or removes the restriction.
    void setCause(const std::optional<QString> &errorCode);
    void focusSearch();
    /// Returns the minimum width of the two-row layout.
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void filterChanged(const daybook::EntryFilter &filter);
    void tableFocusRequested(); ///< Emitted when Down is pressed in the search field.

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    struct Private;
    std::unique_ptr<Private> d;
};

} // namespace daybook
