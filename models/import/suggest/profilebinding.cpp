#include "models/import/suggest/profilebinding.h"

#include "models/import/parsers/vocabulary.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

std::optional<ImportProfile> bindProfile(ImportProfile profile, const Table &table)
{
    QList<ColumnName> names;
    for (const QString &header : table.header)
        names += ColumnName::parse(header);
    const auto find = [&](const QStringList &headers) {
        for (const QString &header : headers) {
            for (int i = 0; i < names.size() * 2; ++i) {
                const QString &candidate = i < names.size() ? table.header[i] : names[i - names.size()].name;
                if (candidate.compare(header, Qt::CaseInsensitive) == 0)
                    return int(i % names.size());
            }
        }
        return -1;
    };
    if (std::ranges::any_of(profile.match, [&](const QString &header) { return find({header}) < 0; }) ||
        (!profile.fileName.isEmpty() &&
         !table.fileName.contains(QRegularExpression::fromWildcard(profile.fileName))))
        return {};
    QList<ColumnRule> rules;
    const auto add = [&](ColumnRule rule, int column) {
        if (column < 0 || column >= names.size())
            return;
        if (rule.describesValue()) {
            // A profile that names the complete header knows its unit.
            if (!names[column].unit.isEmpty() && !(rule.unit && rule.headers.contains(table.header[column])))
                rule.unit = names[column].unit;
            if (!rule.priceOf.isEmpty())
                rule.priceOf = table.header.value(find({rule.priceOf}), rule.priceOf);
            rule.field = rule.field.isEmpty() ? names[column].name : rule.field;
            rule.series.replace("{column}"_L1, names[column].name);
        }
        rule.column = column;
        rule.headers = QStringList(table.header[column]);
        rules += rule;
    };
    for (const ColumnRule &rule : std::as_const(profile.columns)) {
        if (rule.headers != QStringList(u"*"_s)) {
            const bool isAtPosition =
                rule.column >= 0 &&
                (rule.headers.isEmpty() || rule.headers.contains(table.header.value(rule.column)));
            add(rule, isAtPosition ? rule.column : find(rule.headers));
            continue;
        }
        for (int i = 0; i < names.size(); ++i) {
            if (std::ranges::count(rules, i, &ColumnRule::column) == 0 && !table.header[i].isEmpty())
                add(rule, i);
        }
    }
    for (RowFilter &filter : profile.filters)
        filter.header =
            table.header.value(filter.header.isEmpty() ? -1 : find({filter.header}), filter.header);
    profile.columns = rules;
    if (!profile.identity.isEmpty())
        profile.identity =
            bindProfile({.columns = profile.identity}, table).value_or(ImportProfile()).columns;
    return std::ranges::any_of(rules, isValueRole, &ColumnRule::role) ? std::optional(profile) : std::nullopt;
}

} // namespace daybook
