#pragma once

#include "sync/record/conflict.h"
#include "sync/record/merge.h"

#include <QWidget>

#include <array>

class QButtonGroup;
class QGridLayout;
class QLabel;

namespace daybook {

class WrappingRadioButton;

/// Both sides of a conflict beside what was before, a line for each field in which they differ and a choice
/// in each line. Where one side deleted the entry there is one line, for the whole of it.
class ConflictGrid final : public QWidget
{
    Q_OBJECT

public:
    enum class Side { Local, Server };

    explicit ConflictGrid(QWidget *parent = nullptr);

    /// Choices already made stay. A new line begins with the side that alone changed it, or with none.
    void setConflict(const EntryConflict &conflict);
    void selectAll(Side side);
    void clearSelection();
    bool isAllSelected(Side side) const;
    bool isComplete() const; ///< a side is chosen in each line
    /// What the entry becomes; empty: it shall be gone.
    std::optional<EntryFields> selectedFields() const;

Q_SIGNALS:
    void selectionChanged();

private:
    struct Row
    {
        QLabel *name = nullptr;
        QLabel *base = nullptr;
        WrappingRadioButton *local = nullptr;
        WrappingRadioButton *server = nullptr;
        QButtonGroup *group = nullptr;
        bool isActive = false;

        WrappingRadioButton *button(Side side) const { return side == Side::Local ? local : server; }
    };

    void addRow(QGridLayout *grid, Row &row);
    void showFieldRows();
    void showDeletionRow();
    static void setRowActive(Row &row, bool isActive, std::optional<Side> initialSide = {});
    static void setRowSelection(const Row &row, std::optional<Side> side);
    bool isDeleteConflict() const { return !m_conflict.local || !m_conflict.remote; }

    EntryConflict m_conflict;
    QLabel *m_baseHeader;
    std::array<Row, 4> m_fieldRows; ///< in the order of EntryField
    Row m_deletionRow;
};

} // namespace daybook
