#pragma once

#include "models/import/identity/roledetector.h"

#include <QCoreApplication>

namespace daybook {

/// Turns a baseProfile() into a suggestion, and asks about each role for which the evidence is weak. It does
/// not affect the ids of the rows. See "Suggestions" in import.md.
class ColumnReview
{
    Q_DECLARE_TR_FUNCTIONS(ColumnReview)

public:
    /// The references must outlive the review. \p index is the position of \p table in its file.
    ColumnReview(const Table &table, int index, const ImportTable &described,
                 const QList<ColumnSummary> &columns, const QMap<int, ColumnChoice> &choices);

    /// Withdraws the guesses of \p profile, before the user's corrections are applied.
    void revise(ImportProfile &profile) const;
    /// Returns the first question about the corrected \p profile. The user has decided on the \p corrected
    /// columns.
    std::optional<ImportQuestion> question(const ImportProfile &profile, const QMap<int, RoleDoubt> &doubts,
                                           const QList<int> &corrected) const;
    /// Asks if another column than that of \p time could date the entries.
    std::optional<ImportQuestion> rivalDateQuestion(const ImportProfile &profile,
                                                    const ColumnRule &time) const;
    /// Asks if an omitted note suits as well as the selected one. The note is the content of a journal.
    std::optional<ImportQuestion> rivalNoteQuestion(const ImportProfile &profile) const;
    /// Asks whether the times are in UTC, if they have no offset, but another column has one.
    std::optional<ImportQuestion> offsetQuestion(const ImportProfile &profile) const;
    /// Returns the question for a table in which no column is known to have dates.
    ImportQuestion missingDateQuestion() const;

private:
    void omitFurtherNotes(ImportProfile &profile) const;
    void renameSeriesAfterValues(ImportProfile &profile) const;
    bool haveOtherTimes(int column, int other) const;
    ImportQuestion questionFor(int column, const RoleDoubt &doubt) const;
    /// \p text has a placeholder for the title and the examples of \p column.
    ImportQuestion roleQuestion(int column, const QString &text, const QList<ColumnRole> &roles) const;
    QString sampleOf(int column) const;

    const Table &m_table;
    const int m_index;
    const ImportTable &m_described;
    const QList<ColumnSummary> &m_columns;
    const QMap<int, ColumnChoice> &m_choices;
};

} // namespace daybook
