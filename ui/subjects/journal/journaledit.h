#pragma once

#include <QPlainTextEdit>

class QLabel;

namespace daybook {

/// A text area for the note of a journal entry. It grows with its text, and shows the number of characters
/// when that approaches maximumJournalCodePoints.
///
/// Enter starts a paragraph. Ctrl+Enter goes to the surrounding form.
class JournalEdit final : public QPlainTextEdit
{
    Q_OBJECT

public:
    explicit JournalEdit(QWidget *parent = nullptr);

    /// Works like toPlainText(), but keeps no-break spaces.
    QString text() const;

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void updateLength();
    void updateHeight();
    void placeLengthLabel();

    QLabel *m_lengthLabel; ///< below the viewport
};

} // namespace daybook
