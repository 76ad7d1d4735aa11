#pragma once

#include "models/conversion/version2rules.h"

#include <DaybookSync/CarriedRecords>

namespace daybook {

/// Converts the records of one account from the format of Daybook 2.0 to daybookSchema(). The records of 0.1
/// and 1.0 are valid in that format.
///
/// The result depends neither on the clock nor on the locale, so the server and all devices convert equal
/// records alike. Local states and server states are converted independently. Their differences are then the
/// unsent changes, even if one old record becomes several new ones.
class Version2Converter
{
public:
    /// Returns the descriptor with which decodeFields() reads any old record.
    static const Collection &layout();

    explicit Version2Converter(QList<CarriedRecord> definitions);

    /// Converts the entries of \p key for \p tracker, unless the definitions have that key.
    void useTracker(const QString &key, const Version2Tracker &tracker);
    /// Returns the definition that the local entries of \p key have.
    Version2Tracker tracker(const QString &key) const;
    bool hasRules() const;

    /// Converts \p record, which is not a definition. It keeps its version. Only an entry that a rule has
    /// created gets another id. Fails if an entry is damaged.
    Result<CarriedRecord> convert(CarriedRecord record);
    /// Converts an earlier state of an entry. Fails like convert().
    Result<CarriedRevision> convert(CarriedRevision revision);

    /// Returns the trackers, their settings and their rules. Call this last, because a category of the
    /// entries becomes a tracker, and a deleted entry can become a skipped day.
    ///
    /// A tracker and a rule keep their versions, and a setting has the version 0. The server must raise each
    /// version whose content a device cannot know.
    QList<CarriedRecord> definitions() const;

private:
    /// The state of the definitions on this device or on the server.
    struct Side
    {
        std::optional<Fields> CarriedRecord::*state = nullptr;
        QMap<QString, Version2Tracker> trackers = {}; ///< by folded key
        QList<Occurrence> deletedOccurrences = {};
    };

    /// The use of a tracker key by the entries.
    struct Category
    {
        QString spelling;
        bool isOnServer = false;
        bool isLocal = false; ///< if both are false, only revisions have the category
    };

    Category &categoryOf(const Fields &entry);
    Result<Fields> convertEntry(const Side &side, const RecordId &id, const Fields &entry,
                                const std::optional<Occurrence> &occurrence) const;
    QMap<QString, Version2Tracker> trackersOf(const Side &side) const;
    QMap<RecordId, Tracker> trackersWithRules(const Side &side) const;
    void describeOrigins(QMap<RecordId, CarriedRecord> &records) const;

    QList<CarriedRecord> m_definitions;
    Version2Rules m_rules;
    Side m_local{&CarriedRecord::local};
    Side m_server{&CarriedRecord::server};
    QHash<QString, Category> m_categories; ///< by folded key
};

} // namespace daybook
