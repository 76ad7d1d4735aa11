#pragma once

#include "models/entry/entry.h"

#include <QWidget>

class QLineEdit;
class QPushButton;

namespace daybook {

class CategoryEdit;
class InlineMessage;
class TimestampEdit;

/// A row of fields for adding an entry.
///
/// Enter in any field emits saveRequested(). The input stays until the owner calls clear() after saving.
class QuickEntryBar final : public QWidget
{
    Q_OBJECT

public:
    /// \p clock must outlive the widget.
    explicit QuickEntryBar(const Clock &clock, QWidget *parent = nullptr);

    void setCategories(const QStringList &categories);
    /// Clears all fields and resets the time to follow the clock.
    void clear();
    void showError(const QString &text);
    /// Returns true if the value or the note is not empty.
    bool hasUnsavedChanges() const;

Q_SIGNALS:
    void saveRequested(const daybook::EntryFields &fields);

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    void save();

    QLineEdit *m_value;
    CategoryEdit *m_category;
    TimestampEdit *m_time;
    QLineEdit *m_note;
    QPushButton *m_saveButton;
    InlineMessage *m_error;
};

} // namespace daybook
