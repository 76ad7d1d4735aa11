#pragma once

#include "models/tracker/trackerlist.h"

#include <QObject>
#include <QTimer>

class QModelIndex;

namespace daybook {

class EntryTableView;
class InlineMessage;
class ValueEdit;

/// Edits one value of an entry in its row of an EntryTableView. Enter saves, and Esc discards the text.
///
/// The editor of an item delegate would lose its text if the value changes or the row disappears. This editor
/// belongs to an entry instead of a cell, and keeps the entry and its tracker as they were at the start.
/// It emits saveRequested() and stays open. The owner calls close() after saving, or showError().
class RowEditor final : public QObject
{
    Q_OBJECT

public:
    explicit RowEditor(EntryTableView *table);

    /// Starts to edit the value in the cell \p index. If another value has unsaved text, returns to that
    /// value instead.
    ///
    /// \returns false if the entry needs a dialog: the cell has no value, several values, a check mark, a
    /// meter replacement or a value in a unit that its field cannot convert, or the entry is deleted or in
    /// conflict.
    bool open(const QModelIndex &index);
    /// Ends the edit and discards the text.
    void close();
    bool hasUnsavedText() const;
    void showError(const QString &message);

    // These functions describe the current edit.
    const Entry &entry() const { return m_entry; }
    const TrackerList &trackers() const { return m_trackers; }
    const QString &fieldKey() const { return m_field.key; }
    QString text() const;

    /// Returns the widget for the editor's errors, which the owner of the table adds to its layout.
    InlineMessage *messageWidget() const { return m_message; }

Q_SIGNALS:
    /// Requests to check and store \p draft, which is entry() with the typed value.
    void saveRequested(const daybook::EntryFields &draft);
    /// Requests to continue the edit in a dialog, because the entry no longer has a row.
    void dialogRequested();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    std::optional<TrackerField> editableField(int column, const Entry &shown) const;
    void createEdit();
    QModelIndex findCell() const;
    void followEntry();
    void save();
    void handleChoice(const QString &choice);

    EntryTableView *m_table;
    InlineMessage *m_message;
    ValueEdit *m_edit = nullptr; ///< null between edits, and hidden while the entry has no row
    QTimer m_followTimer;        ///< delays followEntry() until the table has finished a change
    Entry m_entry;
    TrackerList m_trackers;
    TrackerField m_field;
    QString m_initialText;
};

} // namespace daybook
