#include "models/import/write/profilestore.h"

#include "models/store/daybookschema.h"
#include "models/store/importclaims.h"

#include <DaybookSync/RecordStore>

#include <QDir>
#include <QFile>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

constexpr QLatin1StringView leftOutSignature("left-out");

} // namespace

Result<QList<ImportProfile>> shippedProfiles()
{
    const auto translated = [](const QString &name) {
        return QCoreApplication::translate("TrackerTemplates", name.toUtf8().constData());
    };
    QList<ImportProfile> all;
    for (const QFileInfoList files = QDir(u":/daybook/profiles"_s).entryInfoList();
         const QFileInfo &info : files) {
        QFile file(info.filePath());
        const QByteArray json = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
        TRY_ASSIGN(QList<ImportProfile> profiles, parseProfiles(json));
        for (ImportProfile &profile : profiles) {
            for (ColumnRule &rule : profile.columns) {
                rule.series = translated(rule.series);
                rule.field = translated(rule.field);
            }
        }
        all += profiles;
    }
    return all;
}

Result<QList<ConfirmedProfile>> confirmedProfiles(const RecordStore &store)
{
    TRY_ASSIGN(const auto records,
               store.records(withoutClaims(Query(profileCollection().name))
                                 .where(u"signature"_s, Query::NotEqual, QString(leftOutSignature))));
    QList<ConfirmedProfile> confirmed;
    for (const Record &record : records) {
        const auto profiles = parseProfiles(record.fields.get<QString>(u"profile"_s).toUtf8());
        QList<RecordId> trackerIds;
        for (const QStringList texts = record.fields.get<QString>(u"trackers"_s).split(u'\n');
             const QString &text : texts) {
            if (const auto id = RecordId::fromString(text))
                trackerIds += *id;
        }
        if (profiles && !profiles->isEmpty())
            confirmed.prepend({record.fields.get<QString>(u"signature"_s),
                               record.fields.get<QString>(u"variant"_s), trackerIds, profiles->first()});
    }
    return confirmed;
}

Result<void> saveProfile(RecordStore &store, const ConfirmedProfile &confirmed)
{
    const QString &collection = profileCollection().name;
    QStringList ids;
    for (const RecordId &id : confirmed.trackerIds)
        ids += id.toString();
    const QString trackers = ids.join(u'\n');
    TRY_ASSIGN(const auto outdated,
               store.records(Query(collection)
                                 .where(u"signature"_s, Query::Equal, confirmed.signature)
                                 .where(u"variant"_s, Query::Equal, confirmed.variant)
                                 .where(u"trackers"_s, Query::Equal, trackers)));
    return store.transaction([&]() -> Result<void> {
        for (const Record &record : outdated)
            TRY(store.remove(record));
        TRY(store.create(collection,
                         {{u"signature"_s, confirmed.signature},
                          {u"variant"_s, confirmed.variant},
                          {u"trackers"_s, trackers},
                          {u"profile"_s, QString::fromUtf8(encodeProfiles({confirmed.profile}))}}));
        return {};
    });
}

Result<LeftOutRows> leftOutRows(const RecordStore &store)
{
    TRY_ASSIGN(
        const auto records,
        store.records(
            Query(profileCollection().name).where(u"signature"_s, Query::Equal, QString(leftOutSignature))));
    LeftOutRows rows;
    for (const Record &record : records) {
        const auto row = RecordId::fromString(record.fields.get<QString>(u"variant"_s));
        const auto tracker = RecordId::fromString(record.fields.get<QString>(u"trackers"_s));
        if (row && tracker)
            rows.insert(*row, *tracker);
    }
    return rows;
}

Result<void> saveLeftOutRows(RecordStore &store, const LeftOutRows &rows)
{
    return store.transaction([&]() -> Result<void> {
        for (auto row = rows.cbegin(); row != rows.cend(); ++row)
            TRY(store.create(profileCollection().name, {{u"signature"_s, QString(leftOutSignature)},
                                                        {u"variant"_s, row.key().toString()},
                                                        {u"trackers"_s, row->toString()},
                                                        {u"profile"_s, u"[]"_s}}));
        return {};
    });
}

} // namespace daybook
