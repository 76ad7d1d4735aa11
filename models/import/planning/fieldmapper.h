#pragma once

#include "models/import/planning/columnsummary.h"
#include "models/import/profile/importprofile.h"

#include <QCoreApplication>

namespace daybook {

/// Returns the field that a new tracker would get for the values of \p rule, which are in \p unit, or are
/// durations such as `7:30` if \p isDuration is true.
TrackerField fieldFor(const ColumnRule &rule, const QString &unit, bool isDuration);

/// Returns true if \p field of \p tracker has no unit, and can still get one without changing any number.
bool canGetUnit(const Tracker &tracker, const TrackerField &field);

/// Returns the Quantity::unit that the values of \p source have in \p field, or no value if it cannot convert
/// them. Values without a unit are in its display unit. A currency is never dropped.
std::optional<QString> unitIn(const TrackerField &source, const TrackerField &field);

/// Returns the units of \p field that the ambiguous \p unit can stand for, such as `US gal` for `gal`.
QStringList unitCandidates(const QString &unit, const TrackerField &field);

/// Suggests the columns for the fields of an existing tracker or a template. See "Fields" in import.md.
class FieldMapper
{
    Q_DECLARE_TR_FUNCTIONS(FieldMapper)

public:
    /// The references must outlive the mapper, which considers the values of \p series in \p profile.
    FieldMapper(const QList<ColumnSummary> &columns, ImportProfile &profile, QString series, Tracker tracker);

    /// Returns the key of the field that suggest() would fill with the first value, or an empty string.
    QString keyOfFirstValue() const;
    /// Returns false if a field cannot convert the unit of the value that has its key.
    bool acceptsUnits() const;
    /// Gives each rule the key of its field, and deselects the other values of the series.
    /// \returns the keys of the fields that have no clear source.
    QStringList suggest();
    /// Returns the question for the source of the field \p key, unless it has one or no deselected value
    /// fits. The values of \p excludedColumns are not offered. \p table has the position \p index in its
    /// file.
    std::optional<ImportQuestion> question(const QString &key, const ImportTable &table, int index,
                                           const QList<int> &excludedColumns) const;

private:
    /// The rules of the profile that yield one value.
    struct Source
    {
        ColumnRule rule; ///< the first of them
        TrackerField definition;
    };
    /// From the strongest evidence that a source belongs to a field to the weakest.
    enum class Evidence { Name, Meaning, Unit };

    QList<Source> sources(bool areSelected) const;
    bool acceptsUnit(const Source &source, const TrackerField &field) const;
    bool fits(const Source &source, const TrackerField &field) const;
    bool has(Evidence evidence, const Source &source, const TrackerField &field) const;
    QHash<QString, QString> match() const;

    const QList<ColumnSummary> &m_columns;
    ImportProfile &m_profile;
    const QString m_series;
    const Tracker m_tracker;
    const QList<TrackerField> m_fields; ///< the visible ones
};

} // namespace daybook
