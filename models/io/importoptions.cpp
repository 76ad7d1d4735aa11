#include "models/io/importoptions.h"

#include "models/entry/fieldtext.h"

using namespace Qt::StringLiterals;

namespace daybook {

const QList<ColumnRole> &allColumnRoles()
{
    static const QList<ColumnRole> roles = [] {
        QList<ColumnRole> all;
        for (int i = 0; i < int(ColumnRole::FirstAdditionalField) + additionalEntryFields().size(); ++i)
            all += static_cast<ColumnRole>(i);
        return all;
    }();
    return roles;
}

QString columnRoleName(ColumnRole role)
{
    static const QStringList names =
        u"ignore time time-of-day zone value debit credit direction balance unit tracker note"_s.split(u' ');
    const Field *field = additionalFieldOf(role);
    return field ? field->name : names.at(int(role));
}

std::optional<ColumnRole> columnRoleFromName(const QString &name)
{
    if (name == "category"_L1) // The name in version 0.1.
        return ColumnRole::Tracker;
    const auto role = std::ranges::find(allColumnRoles(), name, columnRoleName);
    return role == allColumnRoles().end() ? std::nullopt : std::optional(*role);
}

const Field *additionalFieldOf(ColumnRole role)
{
    const int index = int(role) - int(ColumnRole::FirstAdditionalField);
    return index < 0 ? nullptr : &additionalEntryFields().at(index);
}

bool isRepeatableRole(ColumnRole role)
{
    using enum ColumnRole;
    return role == Ignored || role == Value || role == Unit || role == Note;
}

} // namespace daybook
