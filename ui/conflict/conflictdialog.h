#pragma once

#include "sync/record/conflict.h"

#include <QDialog>

class QLabel;
class QPushButton;
class QScrollArea;
class QVBoxLayout;

namespace daybook {

class ConflictGrid;
class MessageLine;

/// Lets a person decide a conflict: that goes in, a decision comes out. It stays open, with all that was
/// chosen, until it is told that the decision was saved.
class ConflictDialog final : public QDialog
{
    Q_OBJECT

public:
    explicit ConflictDialog(const EntryConflict &conflict, QWidget *parent = nullptr);

    const ClientEntryId &entryId() const { return m_conflict.id; }
    /// A side has changed meanwhile; what was chosen stays so. Empty: there is nothing to decide any more.
    void setConflict(const std::optional<EntryConflict> &conflict);
    void showError(const QString &text);

Q_SIGNALS:
    void decisionRequested(const daybook::ConflictDecision &decision);

protected:
    void showEvent(QShowEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void layOut();
    QLayout *wholeChoices();
    void showConflict();
    void keepBoth(bool keeps);
    void adapt();
    void adaptHeight();
    QString outcomeText() const;
    void submit();

    EntryConflict m_conflict;
    bool m_isOver = false; ///< somebody else decided it
    QLabel *m_headline;
    QLabel *m_question;
    ConflictGrid *m_grid;
    QScrollArea *m_area;
    QPushButton *m_keepMine;
    QPushButton *m_keepTheirs;
    QPushButton *m_keepBoth;
    QLabel *m_outcome;
    MessageLine *m_message;
    QPushButton *m_save;
};

} // namespace daybook
