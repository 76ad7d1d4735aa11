#pragma once

#include "models/tracker/trackerfield.h"

#include <QWidget>

#include <functional>

class QCheckBox;
class QLabel;

namespace daybook {

class ChoiceButtons;
class ValueEdit;

/// Edits one value of an entry below the name of its field. Shows how the text is read next to that name.
///
/// A check mark has a check box, a rating has buttons, and other fields have a line edit. In each case, the
/// value is a text for parseValue(). A text that the box or the buttons cannot show, such as a stored rating
/// of 7 on a scale of 5, appears in the line edit.
class ValueInput final : public QWidget
{
    Q_OBJECT

public:
    /// Returns how a text for a field is read; see describeInput().
    using Describer = std::function<QString(const TrackerField &, const QString &)>;

    /// The line edit has the object name \p name. The other widgets append `CheckBox`, `Buttons` and
    /// `Description` to it.
    ValueInput(const QString &name, Describer describe, QWidget *parent = nullptr);

    /// Shows the editor for \p field, and keeps the text.
    void setField(const TrackerField &field);
    QString text() const; ///< empty if there is no value, as for an unchecked box
    void setText(const QString &text);
    void updateDescription(); ///< Call it if the Describer can have another result for the same text.
    /// Returns true if text() differs from the text at the last markUnmodified(), which is initially empty.
    bool isModified() const { return text() != m_unmodifiedText; }
    void markUnmodified() { m_unmodifiedText = text(); }

    ValueEdit &lineEdit() const { return *m_lineEdit; } ///< may be hidden
    QWidget *editor() const { return m_editor; }        ///< the line edit, the check box or the buttons
    bool isTyped() const;                               ///< true if the editor is the line edit

    /// Moves all editors behind \p previous in the tab order.
    void setTabOrderAfter(QWidget *previous);
    QWidget *lastInTabOrder() const;

Q_SIGNALS:
    void edited(); ///< Emitted after the user has changed the text.

private:
    void setPoint(int number);
    int point() const;
    void selectEditor();
    void showText();

    TrackerField m_field;
    Describer m_describe;
    QLabel *m_caption;
    QLabel *m_description;
    ValueEdit *m_lineEdit; ///< holds the text for all editors
    QCheckBox *m_checkBox;
    ChoiceButtons *m_buttons;
    QWidget *m_editor;
    QString m_unmodifiedText;
};

} // namespace daybook
