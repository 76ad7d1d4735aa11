#pragma once

#include "models/checks/checkedentry.h"
#include "models/tracker/trackerlist.h"
#include "ui/editor/timestampedit.h"

#include <QWidget>

class QLineEdit;

namespace daybook {

class EntryInputs;
class EntryLookup;
class JournalEdit;

/// The form for adding an entry: the fields of one tracker, label, note and time. It wraps if it is too
/// narrow.
///
/// Enter in any input emits saveRequested(). The input stays until the owner calls clear() after saving.
///
/// For a journal, a text area replaces the note, and Enter in it needs Ctrl. The owner should store that text
/// as a draft; see journalOpened().
///
/// The inputs have the object names `quickEntryValue`, `quickEntryValue2` and so on,
/// `quickEntryLabel`, `quickEntryNote`, `quickEntryJournal`, `quickEntryTime` and `quickEntrySaveButton`.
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
    /// Returns the labels that the tracker had when the form switched to it. Without any, the form has an
    /// input for the label only if the subject needs one.
    const QStringList &usedLabels() const { return m_usedLabels; }
    /// Gives new entries the label \p label until the tracker changes. A label that the user has typed stays.
    void setDefaultLabel(const QString &label);
    /// Replaces the text of the open journal. Does not emit journalTextChanged().
    void setJournalText(const QString &text);

    /// Replaces the visible input with \p values, such as `120/80 64`, and \p label, and acts as if the user
    /// pressed Enter.
    void submit(const QString &values, const QString &label = {});
    /// Clears the visible input except for a kept time, and focuses the first value.
    void clear();
    /// Discards the visible input and all drafts. Call this when the account changes.
    void reset();
    void showError(const QString &text);
    /// Returns true if the visible input or a draft has a value, a label or a note.
    /// Ignores the default label and the text of a journal.
    bool hasUnsavedChanges() const;
    bool hasJournalText() const; ///< ignores the drafts of other trackers

Q_SIGNALS:
    void saveRequested(const daybook::CheckedEntry &entry);
    /// Emitted when the form shows the journal \p trackerId without a text. The owner should pass its stored
    /// draft to setJournalText().
    void journalOpened(const daybook::RecordId &trackerId);
    /// Emitted when the user edits the text of a journal, and by clear(). Not emitted by reset().
    void journalTextChanged(const daybook::RecordId &trackerId, const QString &text);

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    struct Draft
    {
        QMap<QString, QString> texts = {}; ///< see EntryInputs::texts()
        QString note = {};
        std::optional<TimestampEdit::Draft> time = {}; ///< empty for "Now"
        QString journalText = {};
    };

    Draft draft() const;
    void showDraft(const Draft &draft);
    void setJournal(const std::optional<RecordId> &trackerId);
    void save();

    const Clock &m_clock;
    EntryInputs *m_inputs;
    QLineEdit *m_note;
    TimestampEdit *m_time;
    JournalEdit *m_journalEdit;
    std::optional<RecordId> m_journalId; ///< the id of the tracker if it is a journal
    const EntryLookup *m_lookup = nullptr;
    QStringList m_usedLabels;
    QString m_defaultLabel;
    std::optional<RecordId> m_trackerId;
    QMap<RecordId, Draft> m_drafts; ///< the unsaved input for the other trackers
    TrackerList m_trackers;
};

} // namespace daybook
