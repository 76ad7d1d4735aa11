#pragma once

#include "models/io/planning/columnsummary.h"
#include "models/io/profile/importprofile.h"

#include <QCoreApplication>

namespace daybook {

class TrackerList;
struct SeriesField;

/// Returns \p profile with the column of each rule in \p table, and without the rules for absent columns. A
/// unit in the name of a column replaces that of its rule. Returns no value if the profile does not suit the
/// table.
std::optional<ImportProfile> bindProfile(ImportProfile profile, const Table &table);

/// Returns the key that the tracker templates use for a field named \p name, or an empty string.
QString standardFieldKey(const QString &name);
/// Returns true if \p name, such as `Value` or `Amount`, could describe the field of any tracker.
bool isGenericFieldName(const QString &name);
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

    /// Applies the options to \p base, which is empty or comes from bindProfile(), and completes it. A
    /// generic value is named after the table if \p usesTableName is true. Call it only once.
    Suggestion suggest(ImportProfile base, bool usesTableName, QDate today);

private:
    using Predicate = std::function<bool(const ColumnSummary &)>;

    void applyChosenRoles();
    void groupRepeatedColumns();
    void detectTime();
    void detectTimeOfDay();
    void detectValues();
    bool isMeasurement(int column) const;
    void detectBalance();
    void detectDirection();
    void detectTexts();
    void addRules(bool usesTableName);
    void addValueRules(int column, const QString &series);
    QString seriesFor(int column, QHash<int, QString> &seriesNames) const;
    void suggestSigns();
    void suggestFilters();
    void suggestFormat(ImportProfile &base, QDate today);
    void applyChosenFields();

    bool assign(int column, ColumnRole role);
    /// Assigns \p role to the first free column of each group that \p matches.
    bool assignWhere(ColumnRole role, const Predicate &matches);
    QList<int> columnsWith(ColumnRole role) const;
    QList<int> valueColumns() const; ///< the most suitable primary field first
    QList<int> signsBetween(int amount, int balance) const;
    void ask(const ImportQuestion &question);
    void askForRole(int column, const QString &text, const QList<ColumnRole> &choices);

    const Table &m_table;
    const int m_index;
    const ImportOptions &m_options;
    const TrackerList &m_trackers;
    QList<ColumnSummary> m_columns;
    QList<int> m_ranks; ///< lower for a column that is more suitable as the primary field
    QList<std::optional<ColumnRole>> m_roles;
    QList<ColumnRole> m_undetectedRoles;
    Suggestion m_result;
    ImportProfile &m_profile = m_result.profile;
};

} // namespace daybook
