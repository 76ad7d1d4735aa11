#pragma once

#include "models/import/apply/importprofile.h"
#include "models/import/identity/columnsummary.h"

#include <QCoreApplication>

namespace daybook {

/// Returns the answers that fill \p field with the time between two adjacent columns of times in \p table,
/// which has the position \p index in its file.
QList<ImportAnswer> spanAnswers(const QString &field, const QList<ColumnSummary> &columns,
                                const ImportTable &table, int index);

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

    QList<Source> sources(bool areSelected) const;
    bool acceptsUnit(const Source &source, const TrackerField &field) const;
    bool fits(const Source &source, const TrackerField &field) const;
    /// These test whether a source belongs to a field, from the strongest evidence to the weakest.
    bool hasName(const Source &source, const TrackerField &field) const;
    bool hasMeaning(const Source &source, const TrackerField &field) const;
    bool hasUnit(const Source &source, const TrackerField &field) const;
    bool canSuggest(const Source &source, const TrackerField &field) const;
    bool isPrimary(const TrackerField &field) const { return field.key == m_fields.first().key; }
    QHash<QString, QString> match() const;

    const QList<ColumnSummary> &m_columns;
    ImportProfile &m_profile;
    const QString m_series;
    const Tracker m_tracker;
    const QList<TrackerField> m_fields; ///< the visible ones
};

} // namespace daybook
