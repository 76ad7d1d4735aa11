#include "tests/simulation/valuelineage.h"

namespace daybook {

QStringList ValueLineage::valuesOf(const std::optional<Fields> &fields)
{
    static const QStringList deleted = [] {
        QStringList markers;
        for (const QString &value : fieldValues({}))
            markers.append(value.section(u' ', 0, 0) + QStringLiteral(" (record deleted)"));
        return markers;
    }();
    return fields ? fieldValues(*fields) : deleted;
}

void ValueLineage::addReplacement(const QString &value, const QString &replacement)
{
    if (value != replacement)
        m_replacements[value].insert(replacement);
}

bool ValueLineage::leadsTo(const QString &value, const QString &later) const
{
    QStringList reached = {value};
    for (qsizetype i = 0; i < reached.size(); ++i) {
        if (reached[i] == later)
            return true;
        for (const QString &next : m_replacements.value(reached[i])) {
            if (!reached.contains(next))
                reached.append(next);
        }
    }
    return false;
}

} // namespace daybook
