#include "app/desktop/reportcommand.h"

#include "app/jobs/reportloader.h"
#include "app/profile/profilepaths.h"
#include "models/store/entrystore.h"

#include <DaybookSync/Clock>

#include <QJsonDocument>
#include <QJsonValue>

#include <cstdio>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

PaperSize requestedPaperSize(const QString &name)
{
    if (name.isEmpty())
        return defaultPaperSize();
    return name == "letter"_L1 ? PaperSize::Letter : PaperSize::A4;
}

} // namespace

Result<void> runReportCommand(const ProfilePaths &paths, const QString &request)
{
    const QJsonDocument json = QJsonDocument::fromJson(request.toUtf8());
    const QString paper = json["paper"_L1].toString();
    QList<RecordId> trackerIds;
    for (const QStringList texts = json["trackers"_L1].toVariant().toStringList();
         const QString &text : texts)
        trackerIds += RecordId::fromString(text).value_or(RecordId());
    if (trackerIds.isEmpty() || trackerIds.contains(RecordId()) || !json["account"_L1].isDouble())
        return Error{ErrorKind::InvalidArgument,
                     u"invalid report request; use 'daybook-cli export FILE.pdf'"_s};
    const AccountId account(json["account"_L1].toInteger());
    TRY_ASSIGN(const auto store, EntryStore::open(paths.database(account)));
    TRY_ASSIGN(const AccountSettings settings, store->settings());

    const ReportRequest report{.trackerIds = trackerIds,
                               .range = {QDate::fromString(json["from"_L1].toString(), Qt::ISODate),
                                         QDate::fromString(json["to"_L1].toString(), Qt::ISODate)},
                               .includesNotes = json["notes"_L1].toBool(true),
                               .paperSize = requestedPaperSize(paper)};
    TRY_ASSIGN(const auto document,
               loadReport(paths.database(account), report, Calendar(settings), systemClock().now(), {}));
    TRY_ASSIGN(const QByteArray pdf, document->toPdf());
    // checkStandardOutputAtExit() reports a failed write.
    std::fwrite(pdf.constData(), 1, static_cast<std::size_t>(pdf.size()), stdout);
    return {};
}

} // namespace daybook
