#pragma once

#include "sync/record/conflict.h"

#include <QDialog>

class QLabel;
class QPushButton;
class QScrollArea;
class QVBoxLayout;

namespace daybook {

class ConflictGrid;
class InlineMessage;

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
    void resolveRequested(const daybook::ConflictResolution &resolution);

protected:
    void showEvent(QShowEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void setupUi();
    QLayout *createKeepButtons();
    void updateConflict();
    void setKeepBoth(bool enabled);
    void updateControls();
    void updateGridHeight();
    QString outcomeText() const;
    void submit();

    EntryConflict m_conflict;
    bool m_isResolved = false; ///< somebody else decided it
    QLabel *m_headline;
    QLabel *m_description;
    ConflictGrid *m_grid;
    QScrollArea *m_scrollArea;
    QPushButton *m_keepLocalButton;
    QPushButton *m_keepServerButton;
    QPushButton *m_keepBothButton;
    QLabel *m_outcome;
    InlineMessage *m_message;
    QPushButton *m_saveButton;
};

} // namespace daybook
