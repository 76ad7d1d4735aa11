#pragma once

#include "models/import/apply/importprofile.h"
#include "models/import/identity/columnsummary.h"

namespace daybook {

/// Applies the user's corrections to a profile. A correction changes only the rules of its own column, and
/// deselects the column that had its place.
class ProfileEditor
{
public:
    /// The references must outlive the editor.
    ProfileEditor(const Table &table, const QList<ColumnSummary> &columns, ImportProfile &profile);

    void setRole(int column, ColumnRole role);
    /// Makes \p sources the only columns for \p field in \p series. \p field has no key if it is new.
    ///
    /// If \p addsColumns is true, the numbers of a row are added. Otherwise, each is an entry of its own.
    void setField(const QString &series, const TrackerField &field, const QList<ColumnIndex> &sources,
                  bool addsColumns);
    /// Makes \p field in \p series the time from the column \p start to the column \p end, which then dates
    /// the entry.
    void setSpan(const QString &series, const TrackerField &field, const ColumnIndex &start, int end);
    /// Applies the unit, the kind, the scale and the words of \p choice.
    void describe(int column, const ColumnChoice &choice);
    /// Moves the values of \p column to a series of their own, and returns its name.
    QString separate(int column);

private:
    QList<ColumnRule *> rulesOf(int column);
    QList<ColumnRule *> rulesOfSameField(const ColumnRule &rule);
    QList<ColumnRule *> rulesInOtherGroups(const ColumnRule &rule);
    void detachFromField(ColumnRule &rule) const;
    void replaceRules(int column, const QList<ColumnRule> &rules);
    void ensureValueRules(int column);
    void renameField(ColumnRule &rule, const QString &name);
    QString firstSeries() const;

    const Table &m_table;
    const QList<ColumnSummary> &m_columns;
    ImportProfile &m_profile;
};

} // namespace daybook
