#pragma once

#include "models/entry/entry.h"

#include <QDialog>

#include <memory>

class QLineEdit;

namespace daybook {

namespace Ui {
class EntryEditDialog;
}

/// A dialog for editing an entry.
///
/// The dialog emits saveRequested() and stays open. The owner closes it after saving, or calls showError().
class EntryEditDialog final : public QDialog
{
    Q_OBJECT

public:
    /// \p clock must outlive the dialog.
    EntryEditDialog(const Entry &entry, const QStringList &categories, const Clock &clock,
                    QWidget *parent = nullptr);
    ~EntryEditDialog() override;

    const RecordId &entryId() const { return m_entry.id; }
    void showError(const QString &text);
    /// Returns true if any field differs from its initial value.
    bool hasUnsavedChanges() const;

Q_SIGNALS:
    void saveRequested(const daybook::RecordEdit &edit);

private:
    /// The input field of an optional entry field other than the note.
    struct LineEditor
    {
        QLineEdit *edit = nullptr;
        QString initialText;
    };

    void addAdditionalEditors();
    void save();
    QMap<QString, QString> optionalFields() const;

    std::unique_ptr<Ui::EntryEditDialog> ui;
    Entry m_entry;
    QMap<QString, LineEditor> m_lineEditors; ///< By field name.

    // The initial widget contents. The widgets' modified flags miss changes such as a completion.
    QString m_initialValue;
    QString m_initialNote;
    QMap<QString, QString> m_initialOptionalFields;
};

} // namespace daybook
