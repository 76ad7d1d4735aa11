#pragma once

#include "models/import/planning/roledetector.h"

#include <QCoreApplication>

namespace daybook {

class TrackerList;
struct SeriesField;

/// Returns the kind that the \p name and the \p values of a field indicate.
TrackerKind suggestKind(const QString &name, const SeriesField &values);

/// Completes a profile with guesses from the names and the cells of the columns. The user must confirm them.
class ProfileSuggester
{
    Q_DECLARE_TR_FUNCTIONS(ProfileSuggester)

public:
    struct Suggestion
    {
        ImportProfile profile;
        bool isChanged = false; ///< a guess or an option has added to the meaning of the given profile
        std::optional<ImportQuestion> question = {};
        QList<int> unassignedNumbers = {}; ///< the columns of numbers for which the given profile has no rule
        QStringList notices = {};
    };

    /// The arguments must outlive the object. \p options refer to \p table by \p index.
    ProfileSuggester(const Table &table, int index, const ImportOptions &options,
                     const TrackerList &trackers);

    Q_DISABLE_COPY_MOVE(ProfileSuggester)

    /// Applies the options to \p base, which is empty or comes from bindProfile(), and completes it. A
    /// generic value is named after the table if \p usesTableName is true. Call it only once.
    Suggestion suggest(ImportProfile base, bool usesTableName, QDate today);

private:
    void addRules(bool usesTableName);
    void addValueRules(int index, const QString &series);
    QString seriesFor(int index, QHash<int, QString> &seriesNames) const;
    void suggestSigns();
    void reviewSigns();
    void suggestFilters();
    void suggestFormat(ImportProfile &base, QDate today);
    void applyChosenFields();

    void ask(const ImportQuestion &question);

    const Table &m_table;
    const int m_index;
    const ImportOptions &m_options;
    const TrackerList &m_trackers;
    RoleDetector m_detector;
    const QList<ColumnSummary> &m_columns;
    const QList<std::optional<ColumnRole>> &m_roles;
    Suggestion m_result;
    ImportProfile &m_profile = m_result.profile;
};

} // namespace daybook
