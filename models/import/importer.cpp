#include "models/import/importer.h"

#include "models/import/exports/exportreader.h"
#include "models/import/identity/columnsummary.h"
#include "models/import/match/rowmatcher.h"
#include "models/import/write/importhistory.h"
#include "models/import/write/profilestore.h"
#include "models/store/entrystore.h"
#include "models/store/importclaims.h"
#include "models/subjects/money/import/knownsigns.h"

#include <QBuffer>
#include <QCryptographicHash>
#include <QFile>

#include <future>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Provides the translation context.
struct Importer
{
    Q_DECLARE_TR_FUNCTIONS(Importer)
};

constexpr qint64 fingerprintedSize = 4 * 1024 * 1024;
constexpr qsizetype inputHeadSize = 65'536;

/// The file or the pasted text of an ImportRequest.
struct ImportInput
{
    std::unique_ptr<QIODevice> device;
    QByteArray head;
    QByteArray fingerprint; ///< a hash of the size and the beginning

    static Result<ImportInput> open(const ImportRequest &request)
    {
        ImportInput input;
        if (request.path.isEmpty()) {
            auto buffer = std::make_unique<QBuffer>();
            buffer->setData(request.pastedText);
            input.device = std::move(buffer);
        } else {
            input.device = std::make_unique<QFile>(request.path);
        }
        QIODevice &device = *input.device;
        const bool isRegular = device.open(QIODevice::ReadOnly) && !device.isSequential();
        input.head = isRegular ? device.read(fingerprintedSize) : QByteArray();
        if (!isRegular || input.head.size() != std::min(device.size(), fingerprintedSize) ||
            !device.seek(0)) {
            const bool isSpecialFile = device.isOpen() && !isRegular;
            const QString reason = isSpecialFile ? Importer::tr("not a regular file") : device.errorString();
            return importFileError(
                Importer::tr(
                    "Cannot read %1 (%2). Check the file and its permissions, or choose another file.")
                    .arg(request.path, reason));
        }
        input.fingerprint = QCryptographicHash::hash(input.head + QByteArray::number(device.size()),
                                                     QCryptographicHash::Sha256);
        input.head.truncate(inputHeadSize);
        return input;
    }
};

/// Holds the state of one import.
class ImportRun
{
public:
    ImportRun(const DatabaseHandle &database, const ImportRequest &request, const Progress &progress,
              ImportReport &report)
        : m_database(database),
          m_request(request),
          m_progress(progress),
          m_report(report),
          m_history(database)
    {
    }

    Result<void> run()
    {
        TRY_ASSIGN(m_input, ImportInput::open(m_request));
        TRY_ASSIGN(m_store, EntryStore::open(m_database));
        TRY_ASSIGN(m_writer, ImportWriter::open(m_database));
        TRY_ASSIGN(m_context.trackers, m_store->trackers());
        if (!m_request.skipDuplicates)
            m_writer->keepDuplicates();
        if (m_request.restoresDeleted)
            m_writer->restoreDeletedEntries();
        const Result<void> result = read();
        // The undo step is named after its first change, which should be an entry.
        m_report.changes += m_trackerChanges;
        if (m_report.isWritten && m_report.importedCount() > 0)
            TRY(m_writer->flush());
        return result;
    }

private:
    static constexpr double analysisShare = 0.3; ///< of the progress of an import that writes entries
    // The fractions of the analysis at which its stages end. The matching of the rows takes the rest.
    static constexpr double endOfReading = 0.6;
    static constexpr double endOfPlanning = 0.8;

    /// Returns the progress of the part of the work between the fractions \p from and \p to.
    Progress stage(double from, double to) const
    {
        return {[this, from, to](const Progress::Value &value) {
                    const qint64 count = m_report.isWritten ? m_report.added : 0;
                    std::ignore = m_progress.report({count, from + (to - from) * value.fraction});
                },
                m_progress.shouldCancel};
    }

    Result<void> read()
    {
        const auto readExport = [this](const auto &readWith, double start) {
            m_report.isExport = true;
            m_report.isWritten = m_request.writeEntries;
            const Progress progress = stage(start, 1);
            ExportReader reader(*m_store, m_context.trackers, *m_writer, m_request, m_report, progress,
                                [this](const QList<RecordChange> &changes) { record(changes); });
            return readWith(reader);
        };
        if (ExportReader::isJsonExport(m_input.head))
            return readExport([this](ExportReader &reader) { return reader.readJson(*m_input.device); }, 0);
        if (!m_request.profileJson.isEmpty()) {
            TRY_ASSIGN(m_context.givenProfiles, parseProfiles(m_request.profileJson));
        }
        TRY_ASSIGN(m_context.confirmedProfiles, confirmedProfiles(*m_store));
        m_context.appliesConfirmedProfiles = m_request.usesSavedProfiles;
        const double share = m_request.writeEntries ? analysisShare : 1;
        TRY(readSource(stage(0, share * endOfReading)));
        if (const QList<Table> &tables = m_report.source->tables; tables.size() == 1 &&
                                                                  m_request.profileJson.isEmpty() &&
                                                                  ExportReader::isCsvExport(tables.first()))
            return readExport([&tables](ExportReader &reader) { return reader.readCsv(tables.first()); },
                              share * endOfReading);
        m_report.isStopped = m_request.stopsAtSpreadsheetExport &&
                             std::ranges::any_of(m_report.source->tables, isSpreadsheetExport);
        return m_report.isStopped ? Result<void>() : importTables(share);
    }

    /// Tries the encodings and separators of the user's profiles if the detected ones lead to no profile.
    Result<void> readSource(const Progress &progress)
    {
        ImportOptions options = m_request.options;
        const auto readWith = [&](const CsvFormat &format) -> Result<std::shared_ptr<const ImportSource>> {
            const CsvFormat &chosen = m_request.options.format;
            options.format.encoding = chosen.encoding.isEmpty() ? format.encoding : chosen.encoding;
            options.format.separator = chosen.separator ? chosen.separator : format.separator;
            if (m_request.source && m_request.source->suits(options))
                return m_request.source;
            m_input.device->seek(0);
            TRY_ASSIGN(ImportSource source,
                       ImportSource::read(*m_input.device, m_request.path, options, progress));
            return std::make_shared<const ImportSource>(std::move(source));
        };
        TRY_ASSIGN(m_report.source, readWith(m_context.givenProfiles.value(0).format));
        if (!m_request.usesSavedProfiles)
            return {};
        const auto isConfirmed = [](const ImportSource &source, const ConfirmedProfile &confirmed) {
            return std::ranges::count(source.tables, confirmed.signature, &Table::signature) > 0;
        };
        const bool isKnown = std::ranges::any_of(m_context.confirmedProfiles, [&](const auto &other) {
            return isConfirmed(*m_report.source, other);
        });
        QList<CsvFormat> tried = {{}};
        for (const ConfirmedProfile &confirmed : std::as_const(m_context.confirmedProfiles)) {
            CsvFormat format{.separator = confirmed.profile.format.separator};
            if (m_report.source->asksForEncoding())
                format.encoding = confirmed.profile.format.encoding;
            if (m_report.source->format.encoding.isEmpty() ||
                (isKnown && !isConfirmed(*m_report.source, confirmed)) || tried.contains(format))
                continue;
            tried += format;
            TRY_ASSIGN(const auto source, readWith(format));
            if (std::ranges::any_of(m_context.confirmedProfiles,
                                    [&](const auto &other) { return isConfirmed(*source, other); })) {
                m_report.source = source;
                break;
            }
        }
        return {};
    }

    /// The analysis accounts for \p share of the progress.
    Result<void> importTables(double share)
    {
        TRY_ASSIGN(m_context.shippedProfiles, shippedProfiles());
        m_context.fingerprint = m_input.fingerprint;
        m_context.currency = QLocale().currencySymbol(QLocale::CurrencyIsoCode);
        m_context.usualSign = [this](const Tracker &tracker) {
            const auto sign = m_store->usualSign(tracker);
            return sign ? *sign : 0;
        };
        m_context.storedUnits = [this](const RecordId &trackerId, const QString &fieldKey) {
            const auto counts = m_store->unitCounts(trackerId, fieldKey);
            return counts ? counts->keys() : QStringList();
        };
        m_context.hasKnownSigns = [this](const Table &table, const ImportProfile &profile,
                                         const ColumnRule &rule) {
            return hasKnownSigns(*m_store, m_context.trackers.forId(rule.trackerId), table, profile, rule);
        };
        ImportPlan plan(m_request.options, m_context, m_report);
        TRY(plan.build(stage(share * endOfReading, share * endOfPlanning)));
        if (m_report.question)
            return {};
        RowMatcher matcher(*m_store, m_context.trackers, plan, m_request, m_report);
        TRY(matcher.match(stage(share * endOfPlanning, share)));
        if (m_report.needsConfirmation && isImported())
            m_report.notices += Importer::tr("This file was imported before. If it was read wrongly, undo "
                                             "that import or delete its entries first.");
        const bool isConfirmed = m_request.isAccepted || !m_report.needsConfirmation;
        m_report.needsConfirmation = !isConfirmed && m_report.importedCount() > 0;
        if (m_report.question || !m_request.writeEntries || !isConfirmed)
            return {};

        m_report.isWritten = true;
        // A failure only keeps undoImport() from mentioning this file.
        std::ignore = m_history.recordOverlap(m_input.fingerprint, matcher.matchedIds());
        const qint64 expectedCount = std::exchange(m_report.added, 0) + std::exchange(m_report.changed, 0);
        if (!matcher.newlyLeftOut().isEmpty())
            TRY(saveLeftOutRows(*m_store, matcher.newlyLeftOut()));
        m_writer->setDestinations(matcher.destinations());
        // Another thread checks and encodes each batch while this thread stores the previous one.
        const auto prepareBatch = [&matcher](qsizetype first) {
            return std::async(std::launch::async, &RowMatcher::checkedRows, &matcher, first,
                              std::min(first + ImportWriter::batchSize, matcher.entryCount()));
        };
        auto nextBatch = prepareBatch(0);
        const Progress progress = stage(share, 1);
        ImportClaim claim(m_input.fingerprint);
        for (qsizetype i = 0; i < matcher.entryCount() && expectedCount > 0; i += ImportWriter::batchSize) {
            TRY(progress.report({.fraction = double(i) / double(matcher.entryCount())}));
            TRY_ASSIGN(const auto rows, nextBatch.get());
            nextBatch = prepareBatch(i + ImportWriter::batchSize);
            TRY_ASSIGN(const auto changes, m_writer->write(rows));
            const qint64 before = m_report.importedCount();
            countWrittenEntries(changes, matcher);
            record(changes);
            claim.addWritten(changes);
            // An interrupted import continues with the same profile.
            if (before == 0 && m_report.importedCount() > 0) {
                saveProfiles(plan);
                recordAddedFields(matcher.destinations());
            }
        }
        // A sync or another import may have added some entries in the meantime.
        m_report.duplicates += expectedCount - m_report.importedCount();
        if (expectedCount == 0 && m_request.isAccepted)
            saveProfiles(plan);
        TRY(saveClaim(claim, matcher.matchedIds()));
        std::ignore = progress.report({.fraction = 1});
        return {};
    }

    /// Stores \p claim for the other devices, together with the existing entries \p matchedIds.
    Result<void> saveClaim(ImportClaim &claim, const QSet<RecordId> &matchedIds)
    {
        if (m_store->account().isLocalOnly())
            return {};
        // Repeating the import of another device without any effect must not prevent its undo.
        TRY_ASSIGN(const bool isKnownFile, isFileClaimed(*m_store, m_input.fingerprint));
        if (isKnownFile && m_report.importedCount() == 0)
            return {};
        TRY(claim.addStored(*m_store, matchedIds));
        TRY_ASSIGN(const auto changes, claim.save(*m_store));
        if (m_report.importedCount() > 0) // Otherwise the window has nothing to undo.
            record(changes);
        return {};
    }

    void countWrittenEntries(const QList<RecordChange> &changes, const RowMatcher &matcher)
    {
        for (const RecordChange &change : changes) {
            if ((!change.after && !matcher.withdraws(change.id)) ||
                change.collection != entryCollection().name)
                continue;
            if (change.before)
                ++m_report.changed;
            else
                ++m_report.added;
        }
    }

    /// Returns true if the file has added an entry that still exists unchanged.
    bool isImported() const
    {
        const auto digests = m_history.addedBy(m_input.fingerprint);
        if (!digests)
            return false;
        constexpr qsizetype maxCheckedIds = 100;
        const auto records =
            m_store->recordsById(entryCollection().name, digests->keys().mid(0, maxCheckedIds));
        return records && std::ranges::any_of(*records, [&digests](const Record &record) {
                   return !record.deleted &&
                          ImportHistory::digestOf(record.fields) == digests->value(record.id);
               });
    }

    void saveProfiles(const ImportPlan &plan)
    {
        for (const ConfirmedProfile &confirmed : plan.profilesToSave()) {
            if (const auto saved = saveProfile(*m_store, confirmed); !saved)
                m_report.notices += Importer::tr("The profile cannot be saved for the next file (%1).")
                                        .arg(saved.error().detail);
        }
    }

    void recordAddedFields(const QHash<RecordId, Tracker> &destinations)
    {
        QList<RecordId> ids;
        for (const Tracker &tracker : destinations) {
            const Tracker before = m_context.trackers.forId(tracker.id);
            for (const TrackerField &field : tracker.fields) {
                if (before.stored.record && !before.field(field.key))
                    ids += ImportHistory::idOfField(tracker.id, field.key);
            }
        }
        std::ignore = m_history.recordFields(m_input.fingerprint, ids); // record() reports a failure.
    }

    /// Adds \p changes to the report, for the undo history of the window.
    void collect(const QList<RecordChange> &changes)
    {
        for (const RecordChange &change : changes) {
            if (change.collection != entryCollection().name) {
                m_trackerChanges.prepend(change);
                continue;
            }
            if (change.after)
                m_report.extendTimeSpan(EntryFields::from(*change.after));
            if (m_report.changes.size() <= UndoHistory::maxChanges)
                m_report.changes += change;
        }
    }

    void record(const QList<RecordChange> &changes)
    {
        if (m_request.collectsChanges)
            collect(changes);
        if (!m_history.record(m_input.fingerprint, changes) && !std::exchange(m_isHistoryIncomplete, true))
            m_report.notices +=
                Importer::tr("The command line cannot undo this import. Check the free space and "
                             "the permissions of the data folder.");
    }

    const DatabaseHandle &m_database;
    const ImportRequest &m_request;
    const Progress &m_progress;
    ImportReport &m_report;
    const ImportHistory m_history;
    ImportInput m_input;
    std::unique_ptr<EntryStore> m_store;
    std::unique_ptr<ImportWriter> m_writer;
    ImportContext m_context; ///< as of the start of the import
    QList<RecordChange> m_trackerChanges;
    bool m_isHistoryIncomplete = false;
};

/// Returns the change that has paired the entry \p record with its row. If its revisions have been purged,
/// the change has only the identity of the row.
Result<RecordChange> pairingOf(const EntryStore &store, const Record &record)
{
    const QString member = u"importedRow"_s;
    TRY_ASSIGN(const auto revisions, store.revisions(record.id));
    Fields paired = record.fields;
    for (const Revision &revision : revisions) {
        if (!revision.fields.contains(member))
            return RecordChange{record.id, revision.fields, paired, entryCollection().name};
        paired = revision.fields;
    }
    return RecordChange{record.id, Fields(paired).set(member, {}), paired, entryCollection().name};
}

/// Restores the deleted entries whose digest in \p digests is one of \p wanted, and returns their number.
Result<qint64> restoreDeleted(EntryStore &store, const QHash<RecordId, QByteArray> &digests,
                              const QSet<QByteArray> &wanted)
{
    qint64 count = 0;
    for (auto digest = digests.cbegin(); digest != digests.cend() && !wanted.isEmpty(); ++digest) {
        if (!wanted.contains(*digest))
            continue;
        // Stale means that the user has restored the entry already.
        if (const auto restored = store.restoreEntries({digest.key()}))
            ++count;
        else if (restored.error().kind != ErrorKind::Stale)
            return restored.error();
    }
    return count;
}

/// Restores the entries that the import with \p digests has combined with those that \p undone has unpaired.
Result<void> restoreTypedParts(EntryStore &store, const QList<RecordChange> &undone,
                               const QHash<RecordId, QByteArray> &digests)
{
    QSet<QByteArray> unpaired;
    for (const RecordChange &change : undone) {
        // If the amount is still that of the whole payment, its parts would count twice.
        if (change.before && change.after &&
            change.before->value(u"values"_s) != change.after->value(u"values"_s))
            unpaired += ImportHistory::partDigestOf(EntryFields::from(*change.before).importedRow);
    }
    TRY(restoreDeleted(store, digests, unpaired));
    return {};
}

/// Hides the fields that the import with \p digests has added to a tracker, unless an entry uses them.
Result<void> hideUnusedFields(EntryStore &store, const QHash<RecordId, QByteArray> &digests)
{
    TRY_ASSIGN(const TrackerList trackers, store.trackers());
    for (const QList<Tracker> listed = trackers.listed(); const Tracker &original : listed) {
        Tracker tracker = original;
        for (TrackerField &field : tracker.fields) {
            if (field.isHidden || !digests.contains(ImportHistory::idOfField(tracker.id, field.key)))
                continue;
            TRY_ASSIGN(const auto counts, store.unitCounts(tracker.id, field.key));
            field.isHidden = counts.isEmpty();
        }
        if (tracker != original)
            TRY(store.saveTracker(tracker));
    }
    return {};
}

} // namespace

ImportReport importFile(const DatabaseHandle &database, const ImportRequest &request,
                        const Progress &progress)
{
    ImportReport report;
    report.isWriteRequested = request.writeEntries;
    const Result<void> result = ImportRun(database, request, progress, report).run();
    report.isCanceled = !result && result.error().kind == ErrorKind::Canceled;
    if (!result && !report.isCanceled)
        report.error = result.error();
    if (report.question || (!result && !report.isWritten))
        report.added = report.changed = report.restoredTrackers = 0;
    return report;
}

Result<UndoneImport> undoImport(const DatabaseHandle &database, const ImportRequest &request,
                                const Progress &progress)
{
    TRY_ASSIGN(const ImportInput input, ImportInput::open(request));
    TRY_ASSIGN(const auto digests, ImportHistory(database).addedBy(input.fingerprint));
    TRY_ASSIGN(const auto store, EntryStore::open(database));
    TRY_ASSIGN(const bool isClaimed, isFileClaimedHere(*store, input.fingerprint));
    if (digests.isEmpty() && !isClaimed)
        return importFileError(
            Importer::tr("This device has no record of entries from this file. Pass the file "
                         "exactly as it was imported, or delete the entries in the list."));
    TRY_ASSIGN(const auto overlapping, ImportHistory(database).overlappingIds());
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    const QList<Tracker> named = trackers.candidatesFor(request.options.tracker.trimmed());
    QList<RecordId> ids = digests.keys();
    std::sort(ids.begin(), ids.end()); // Adjacent ids share database pages.
    TRY_ASSIGN(const QList<RecordId> claimedIds, entriesClaimedElsewhere(*store));
    const QSet<RecordId> claimed(claimedIds.cbegin(), claimedIds.cend());
    const auto undoableChanges = [&](const QList<RecordId> &page) -> Result<QList<RecordChange>> {
        TRY_ASSIGN(const auto records, store->recordsById(entryCollection().name, page));
        QList<RecordChange> changes;
        for (const Record &record : records) {
            const bool isFirstVersion = record.server && record.server->version == 1;
            bool isOwn = true;
            if (isFirstVersion) {
                TRY_ASSIGN(isOwn, store->isCreatedHere(record.id));
            }
            const EntryFields entry = EntryFields::from(record.fields);
            const bool isSelected = request.options.tracker.isEmpty() ||
                                    std::ranges::count(named, entry.trackerId, &Tracker::id) > 0;
            if (!isSelected || record.deleted)
                continue;
            if (isOwn && ImportHistory::digestOf(record.fields) == digests[record.id]) {
                changes.append({record.id, std::nullopt, record.fields, entryCollection().name});
            } else if (ImportHistory::digestOf(entry.importedRow) == digests[record.id]) {
                TRY_ASSIGN(changes.emplaceBack(), pairingOf(*store, record));
            } else if (ImportHistory::updateDigestOf(record.fields) == digests[record.id]) {
                TRY_ASSIGN(const auto revisions, store->revisions(record.id));
                if (!revisions.isEmpty())
                    changes.append(
                        {record.id, revisions.first().fields, record.fields, entryCollection().name});
            }
        }
        return changes;
    };
    // An fsync after every batch would dominate the time.
    TRY(store->setFlushesEachCommit(false));
    UndoneImport result;
    for (qsizetype i = 0; i < ids.size(); i += ImportWriter::batchSize) {
        TRY(progress.report({result.removed, double(i) / double(ids.size())}));
        TRY_ASSIGN(auto changes, undoableChanges(ids.mid(i, ImportWriter::batchSize)));
        result.shared += changes.removeIf(
            [&](const RecordChange &change) { return !change.before && claimed.contains(change.id); });
        if (request.writeEntries && !changes.isEmpty()) {
            store->recordUndo(MutationKind::BulkInsert, changes);
            // Stale means that an entry has been changed since, and is kept.
            if (const auto undone = store->undo(); !undone && undone.error().kind != ErrorKind::Stale)
                return undone.error();
            changes = store->takeUndoHistory().next(UndoHistory::Direction::Redo);
            TRY(restoreTypedParts(*store, changes, digests));
        }
        for (const RecordChange &change : std::as_const(changes)) {
            if (change.before && change.after)
                ++result.reverted;
            else
                ++result.removed;
            if (overlapping.contains(change.id))
                ++result.overlapping;
        }
    }
    if (request.writeEntries) {
        // The entries that the source has withdrawn belong to no pair.
        TRY_ASSIGN(const qint64 restored, restoreDeleted(*store, digests, {ImportHistory::partDigestOf({})}));
        result.reverted += restored;
        if (request.options.tracker.isEmpty())
            TRY(withdrawClaim(*store, input.fingerprint));
        for (const Tracker &tracker : request.options.tracker.isEmpty() ? QList<Tracker>() : named)
            TRY(withdrawClaim(*store, input.fingerprint, trackers.originsOf(tracker.id)));
        TRY(hideUnusedFields(*store, digests));
        TRY(store->flush());
    }
    return result;
}

} // namespace daybook
