#pragma once

#include "models/checks/checkedentry.h"
#include "models/tracker/trackerlist.h"

#include <QDialog>

class QLineEdit;
class QPlainTextEdit;

namespace daybook {

class EntryInputs;
class EntryLookup;
class TimestampEdit;

/// A dialog for editing an entry. Values that it has no input for, such as those of hidden fields, are kept.
///
/// The dialog emits saveRequested() and stays open. The owner closes it after saving, or calls showError().
class EntryEditDialog final : public QDialog
{
    Q_OBJECT

public:
    /// \p lookup may be null, and must exist until the dialog is hidden. \p clock must outlive the dialog.
    EntryEditDialog(const Entry &entry, const TrackerList &trackers, const EntryLookup *lookup,
                    const Clock &clock, QWidget *parent = nullptr);

    const Entry &entry() const { return m_entry; } ///< the state that the inputs have started from
    /// Replaces the inputs with a later state of the entry, if its fields differ.
    void setEntry(const Entry &entry);
    void showError(const QString &text);
    EntryInputs &inputs() const { return *m_inputs; }
    /// Returns true if any input differs from its initial value.
    bool hasUnsavedChanges() const;
    /// Replaces the text of the value \p fieldKey, as if the user had typed \p text.
    void setValueText(const QString &fieldKey, const QString &text);
    /// Emits saveRequested(), or shows an error or a question about the input.
    void save();
    void reject() override; ///< Asks first if the user has changed a note of more than a line.

Q_SIGNALS:
    void saveRequested(const daybook::CheckedEntry &edited);

protected:
    void hideEvent(QHideEvent *event) override;
    bool event(QEvent *event) override;

private:
    void addAdditionalEditors();
    void showEntry();
    QMap<QString, QString> texts() const;

    Entry m_entry;
    EntryInputs *m_inputs;
    TimestampEdit *m_time;
    QPlainTextEdit *m_note;
    QMap<QString, QLineEdit *> m_additionalEditors; ///< By field name.
    /// The initial result of texts(). The widgets' modified flags miss changes such as a completion.
    QMap<QString, QString> m_initialTexts;
};

} // namespace daybook
