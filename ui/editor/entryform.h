#pragma once

#include "models/tracker/checkedentry.h"
#include "models/tracker/trackerlist.h"
#include "ui/editor/timestampedit.h"

#include <QWidget>

class QLineEdit;

namespace daybook {

class EntryInputs;
class EntryLookup;

/// The form for adding an entry: the fields of one tracker, label, note and time. It wraps if it is too
/// narrow.
///
/// Enter in any input emits saveRequested(). The input stays until the owner calls clear() after saving.
///
/// The inputs have the object names `quickEntryValue`, `quickEntryValue2` and so on,
/// `quickEntryLabel`, `quickEntryNote`, `quickEntryTime` and `quickEntrySaveButton`.
class EntryForm final : public QWidget
{
    Q_OBJECT

public:
    /// \p clock must outlive the form.
    explicit EntryForm(const Clock &clock, QWidget *parent = nullptr);

    /// Sets the source of labels and earlier values. \p lookup may be null and is not owned.
    void setLookup(const EntryLookup *lookup);
    /// Sets the trackers whose drafts count for hasUnsavedChanges().
    void setTrackers(const TrackerList &trackers);
    /// Shows the fields of \p tracker, or puts the input aside if \p tracker is empty. Hide the form then.
    ///
    /// Each tracker has a draft of its own, which reappears when the form returns to that tracker. Call this
    /// again if the definition of the tracker changes.
    void setTracker(const std::optional<Tracker> &tracker);

    /// Replaces the visible input with \p values, such as `120/80 64`, and acts as if the user pressed Enter.
    void submit(const QString &values);
    /// Clears the visible input except for a kept time, and focuses the first value.
    void clear();
    /// Discards the visible input and all drafts. Call this when the account changes.
    void reset();
    void showError(const QString &text);
    /// Returns true if the visible input or a draft has a value, a label or a note.
    bool hasUnsavedChanges() const;

Q_SIGNALS:
    void saveRequested(const daybook::CheckedEntry &entry);

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    struct Draft
    {
        QMap<QString, QString> texts = {}; ///< see EntryInputs::texts()
        QString note = {};
        std::optional<TimestampEdit::Draft> time = {}; ///< empty for "Now"
    };

    Draft draft() const;
    void showDraft(const Draft &draft);
    void save();

    EntryInputs *m_inputs;
    QLineEdit *m_note;
    TimestampEdit *m_time;
    std::optional<RecordId> m_trackerId;
    QMap<RecordId, Draft> m_drafts; ///< the unsaved input for the other trackers
    TrackerList m_trackers;
};

} // namespace daybook
