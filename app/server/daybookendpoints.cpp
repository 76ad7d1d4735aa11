#include "app/server/daybookendpoints.h"

#include "app/server/phone/phonedefinitions.h"
#include "app/server/phone/phoneentry.h"
#include "app/server/phone/phonefigures.h"
#include "app/server/phone/phoneoverview.h"
#include "app/server/phone/threadlanguage.h"
#include "app/server/trackers/entryrequest.h"
#include "app/server/trackers/readingrequest.h"
#include "models/subjects/journal/notelimit.h"
#include "models/tracker/trackerlist.h"
#include "models/tracker/trackerrecord.h"

#include <QCryptographicHash>
#include <QDir>
#include <QResource>

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

/// Allows only the app's own files. Trusted Types also prevent scripts from parsing any text as HTML.
constexpr const char *contentSecurityPolicy =
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; "
    "manifest-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; "
    "require-trusted-types-for 'script'; trusted-types worker";

ServerResponse browserResponse(const QByteArray &mediaType, const QByteArray &policy,
                               const QByteArray &content)
{
    return {200,
            mediaType,
            {{"Content-Security-Policy", policy},
             {"Referrer-Policy", "no-referrer"},
             {"X-Content-Type-Options", "nosniff"}},
            content};
}

QMap<QString, ServerResponse> webAppResponses()
{
    const QMap<QString, QByteArray> mediaTypes{{u"css"_s, "text/css; charset=utf-8"},
                                               {u"html"_s, "text/html; charset=utf-8"},
                                               {u"js"_s, "text/javascript; charset=utf-8"},
                                               {u"png"_s, "image/png"},
                                               {u"svg"_s, "image/svg+xml"},
                                               {u"webmanifest"_s, "application/manifest+json"}};
    QMap<QString, ServerResponse> responses;
    QCryptographicHash version(QCryptographicHash::Sha256);
    for (const QFileInfoList files = QDir(u":/web"_s).entryInfoList(); const QFileInfo &file : files) {
        const QByteArray content = QResource(file.filePath()).uncompressedData();
        version.addData(content);
        responses.insert(file.fileName().remove(u"index.html"_s),
                         browserResponse(mediaTypes.value(file.suffix()), contentSecurityPolicy, content));
    }
    // Browsers update the app only if the service worker changes.
    const QStringList names = responses.keys();
    responses[u"serviceworker.js"_s]
        .body.replace("@VERSION@", version.result().toHex())
        .replace("@FILES@", names.join(u',').toUtf8());
    return responses;
}

/// Returns start.html, with a policy that allows only its inline script and style sheet.
ServerResponse startPageResponse()
{
    const QByteArray page = QResource(u":/start.html"_s).uncompressedData();
    QByteArray policy = "default-src 'none'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
    for (const QByteArray &tag : {"script"_ba, "style"_ba}) {
        const qsizetype begin = page.indexOf(QByteArray('<' + tag + '>')) + tag.size() + 2;
        const QByteArray content = page.mid(begin, page.indexOf(QByteArray("</" + tag)) - begin);
        policy += "; " + tag + "-src 'sha256-" +
                  QCryptographicHash::hash(content, QCryptographicHash::Sha256).toBase64() + '\'';
    }
    return browserResponse("text/html; charset=utf-8", policy, page);
}

/// Rejects a long note outside a journal. A tracker that the server lacks may be a journal that is still to
/// arrive.
std::optional<Problem> checkEntryNote(const RecordOperation &operation, const RecordRepository &records)
{
    const Fields &fields = operation.request.fields;
    if (operation.collection.name != entryCollection().name ||
        fields.get<QString>(u"note"_s).size() <= maximumNoteCodePoints)
        return {};
    const EntryFields entry = EntryFields::from(fields);
    const std::optional<StoredRecord> stored = records.find(entry.trackerId);
    const bool isKnown = stored && !stored->deleted && stored->collection.name == trackerCollection().name;
    if (!isKnown && entry.trackerId != defaultTracker().id)
        return {};
    const Tracker tracker = isKnown ? decodeTracker(stored->toRecord()) : defaultTracker();
    if (const Result<void> checked = checkNoteLength(tracker, entry); !checked)
        return validationFailed({{u"/fields/note"_s, checked.error().detail}});
    return {};
}

} // namespace

void addDaybookEndpoints(ServiceOptions &options)
{
    options.checkOperation = checkEntryNote;
    options.decodeEntry = decodeEntryRequest;
    options.decodeReading = decodeReadingRequest;
    options.decodePhoneEntry = decodePhoneEntry;
    options.listPhoneDefinitions = listPhoneDefinitions;
    options.readPhoneOverview = readPhoneOverview;
    options.readPhoneFigures = std::bind_front(&PhoneFigures::read, std::make_shared<PhoneFigures>());
    ThreadLanguage::install();
    options.webApp = webAppResponses();
    options.startPage = startPageResponse();
}

} // namespace daybook::server
