#pragma once

#include "ui/conflict/conflictpart.h"

#include <QWidget>

class QButtonGroup;
class QGridLayout;
class QLabel;

namespace daybook {

class WrappingRadioButton;

/// Shows the merge base, the local version and the server version of a record side by side.
///
/// Each differing ConflictPart has a row in which the user selects a side. If one side deleted the
/// record, a single row represents the whole record.
class ConflictGrid final : public QWidget
{
    Q_OBJECT

public:
    enum class Side { Local, Server };

    explicit ConflictGrid(QWidget *parent = nullptr);

    /// Shows \p conflict and keeps the existing selection. In a new row, a side is preselected if only that
    /// side changed the field. Every call must pass a conflict of the same collection.
    void setConflict(const RecordConflict &conflict, const TrackerList &trackers);
    /// Selects \p side in each conflicting row, and the changed side in the other rows. See makeResolution().
    void selectAll(Side side);
    void clearSelection();
    bool isAllSelected(Side side) const; ///< Returns true if the selection is that of selectAll().
    bool isComplete() const;             ///< Returns true if every row has a selected side.
    /// Returns the merged fields, or nothing if the user selected the deletion.
    std::optional<Fields> selectedFields() const;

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
        ConflictPart part;
        bool isActive = false;

        WrappingRadioButton *button(Side side) const { return side == Side::Local ? local : server; }
    };

    Row createRow();
    Side sideOfRow(const Row &row, Side kept) const;
    void addFieldRows(const QList<ConflictPart> &parts);
    void showFieldRows();
    void showDeletionRow();
    static void setRowActive(Row &row, bool isActive, std::optional<Side> initialSide = {});
    static void setRowSelection(const Row &row, std::optional<Side> side);
    bool isDeleteConflict() const { return !m_conflict.local || !m_conflict.remote; }

    RecordConflict m_conflict;
    QMap<Side, Fields> m_merged; ///< The result of makeResolution() for each side.
    TrackerList m_trackers;
    QGridLayout *m_grid;
    QLabel *m_baseHeader;
    QList<Row> m_fieldRows;
    Row m_deletionRow;
};

} // namespace daybook
