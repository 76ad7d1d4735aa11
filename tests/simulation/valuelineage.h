#pragma once

#include "tests/simulation/expectedstate.h"

#include <QHash>
#include <QSet>

namespace daybook {

/// Records which values of one record the users have knowingly replaced with which other values.
///
/// A value is one element of valuesOf(), so a deletion replaces values like any other change.
class ValueLineage
{
public:
    /// Returns fieldValues(), or one marker per field if the record is deleted.
    static QStringList valuesOf(const std::optional<Fields> &fields);

    /// Records that the author of \p replacement has seen \p value.
    void addReplacement(const QString &value, const QString &replacement);
    /// Returns true if \p later equals \p value, or if a chain of replacements leads from \p value to it.
    bool leadsTo(const QString &value, const QString &later) const;

private:
    QHash<QString, QSet<QString>> m_replacements;
};

} // namespace daybook
