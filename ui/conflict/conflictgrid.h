#pragma once

#include "sync/record/conflict.h"
#include "sync/record/merge.h"

#include <QWidget>

#include <array>

class QButtonGroup;
class QGridLayout;
class QLabel;

namespace daybook {

class TextChoice;

/// Both sides of a conflict beside what was before, a line for each field in which they differ and a choice
/// in each line. Where one side deleted the entry there is one line, for the whole of it.
class ConflictGrid final : public QWidget
{
    Q_OBJECT

public:
    enum class Side { Mine, Theirs };

    explicit ConflictGrid(QWidget *parent = nullptr);

    /// Choices already made stay. A new line begins with the side that alone changed it, or with none.
    void setConflict(const EntryConflict &conflict);
    void chooseAll(Side side);
    void chooseNone();
    bool isAll(Side side) const;
    bool isComplete() const; ///< a side is chosen in each line
    /// What the entry becomes; empty: it shall be gone.
    std::optional<EntryFields> chosen() const;

Q_SIGNALS:
    void choiceChanged();

private:
    struct Line
    {
        QLabel *name = nullptr;
        QLabel *before = nullptr;
        TextChoice *mine = nullptr;
        TextChoice *theirs = nullptr;
        QButtonGroup *sides = nullptr;
        bool isUsed = false;

        TextChoice *of(Side side) const { return side == Side::Mine ? mine : theirs; }
    };

    void addLine(QGridLayout *grid, Line &line);
    void showFields();
    void showWhole();
    static void setUsed(Line &line, bool isUsed, std::optional<Side> first = {});
    static void begin(const Line &line, std::optional<Side> side);
    bool isWhole() const { return !m_conflict.mine || !m_conflict.theirs; }

    EntryConflict m_conflict;
    QLabel *m_beforeTitle;
    std::array<Line, 4> m_fields; ///< in the order of EntryField
    Line m_whole;
};

} // namespace daybook
