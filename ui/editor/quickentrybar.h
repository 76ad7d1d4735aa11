#pragma once

#include "models/entry/entry.h"
#include "sync/record/merge.h"

#include <QWidget>

class QLineEdit;
class QPushButton;

namespace daybook {

class CategoryEdit;
class InlineMessage;
class TimestampEdit;

/// The row an entry is typed into. Enter in any field saves; until the answer is success everything typed
/// stays.
class QuickEntryBar final : public QWidget
{
    Q_OBJECT

public:
    /// \p clock must outlive the row.
    explicit QuickEntryBar(const Clock &clock, QWidget *parent = nullptr);

    void setCategories(const QStringList &categories);
    /// Ready for the next entry: everything empty, the time follows the clock again.
    void clear();
    void showError(const QString &text);
    /// Whether a value or a note stands there that is not saved.
    bool hasUnsavedChanges() const;

Q_SIGNALS:
    void saveRequested(const daybook::EntryFields &fields);

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    void save();
    QWidget *widgetForField(EntryField field) const;

    QLineEdit *m_value;
    CategoryEdit *m_category;
    TimestampEdit *m_time;
    QLineEdit *m_note;
    QPushButton *m_saveButton;
    InlineMessage *m_error;
};

} // namespace daybook
