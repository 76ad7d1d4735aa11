#include "models/exchange/savedimportoptions.h"

#include <QFile>
#include <QFileInfo>
#include <QSettings>

using namespace Qt::StringLiterals;

namespace daybook {

SavedImportOptions::SavedImportOptions(const DatabaseHandle &database)
    : m_path(u"%1/import-options-%2.ini"_s.arg(QFileInfo(database.path).path(),
                                               QString::number(database.account.key())))
{
}

std::optional<ImportOptions> SavedImportOptions::find(const QByteArray &signature) const
{
    QSettings settings(m_path, QSettings::IniFormat);
    settings.beginGroup(signature);
    const auto text = [&settings](const char *key) { return settings.value(key).toString(); };
    const auto list = [&settings](const char *key) { return settings.value(key).toStringList(); };
    ImportOptions options{.format = {.encoding = text("encoding").toLatin1(), .timeZone = text("zone")}};
    for (const QString &direction : list("outgoing"))
        options.directions[direction] = -1;
    for (const QString &direction : list("incoming"))
        options.directions[direction] = 1;
    if (text("separator").size() == 1)
        options.format.separator = text("separator").front();
    if (text("decimalPoint") == u'.' || text("decimalPoint") == u',')
        options.format.decimalPoint = text("decimalPoint").front();
    if (const uint order = settings.value("dateOrder", -1).toUInt(); order < allDateOrders.size())
        options.format.dateOrder = allDateOrders[order];
    if (!text("invert").isEmpty())
        options.invertsSigns = text("invert") == u'1';
    for (const QString &assignment : list("roles")) {
        const QStringList parts = assignment.split(u' ');
        if (const auto role = columnRoleFromName(parts.first()); role && parts.size() == 3)
            options.roles[{parts[1].toUShort(), parts[2].toUShort()}] = *role;
        else if (role)
            options.undetectedRoles += *role;
    }
    const QStringList trackers = list("trackers");
    for (qsizetype i = 0; i + 1 < trackers.size(); i += 2)
        options.trackers[trackers[i]] = trackers[i + 1];
    return options == ImportOptions() ? std::nullopt : std::optional(options);
}

bool SavedImportOptions::save(const QByteArray &signature, const ImportOptions &options) const
{
    if (signature.isEmpty())
        return true;
    QStringList roles;
    for (const auto &[index, role] : options.roles.asKeyValueRange())
        roles += u"%1 %2 %3"_s.arg(columnRoleName(role)).arg(index.table).arg(index.column);
    for (const ColumnRole role : options.undetectedRoles)
        roles += columnRoleName(role);
    roles.removeDuplicates();
    QStringList trackers;
    for (const auto &[series, tracker] : options.trackers.asKeyValueRange())
        trackers << series << tracker;

    const CsvFormat &format = options.format;
    QSettings settings(m_path, QSettings::IniFormat);
    settings.remove(signature);
    settings.beginGroup(signature);
    const auto store = [&settings](const char *key, const auto &value) {
        if (!value.isEmpty())
            settings.setValue(key, value);
    };
    store("encoding", QString::fromLatin1(format.encoding));
    store("separator", format.separator ? QString(*format.separator) : QString());
    store("decimalPoint", format.decimalPoint ? QString(*format.decimalPoint) : QString());
    store("dateOrder", format.dateOrder ? QString::number(int(*format.dateOrder)) : QString());
    store("zone", format.timeZone);
    store("invert", options.invertsSigns ? QString::number(int(*options.invertsSigns)) : QString());
    store("roles", roles);
    store("outgoing", options.directions.keys(-1));
    store("incoming", options.directions.keys(1));
    store("trackers", trackers);
    if (settings.allKeys().isEmpty() && !QFile::exists(m_path))
        return true;
    settings.sync();
    return settings.status() == QSettings::NoError;
}

Result<void> SavedImportOptions::moveTo(const SavedImportOptions &target) const
{
    const QStringList groups = QSettings(m_path, QSettings::IniFormat).childGroups();
    for (const QString &group : groups) {
        const QByteArray signature = group.toLatin1();
        const auto options = find(signature);
        if (options && !target.find(signature) && !target.save(signature, *options))
            return Error{ErrorKind::StoreReadOnly, u"cannot write %1"_s.arg(target.m_path)};
    }
    return removeAll();
}

Result<void> SavedImportOptions::removeAll() const
{
    if (QFile::exists(m_path) && !QFile::remove(m_path))
        return Error{ErrorKind::StoreReadOnly, u"cannot remove %1"_s.arg(m_path)};
    return {};
}

} // namespace daybook
