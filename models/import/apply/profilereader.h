#pragma once

#include "models/import/apply/rowparser.h"
#include "models/import/apply/timereader.h"

#include <DaybookSync/Progress>

#include <QCoreApplication>

namespace daybook {

struct BalanceRow;

/// Summarizes the values of one field of a series. All numbers are thousandths.
struct SeriesField
{
    int rule = 0; ///< the index in ImportProfile::columns
    QString unit = {};
    bool isDuration = false; ///< the numbers are hours
    qint64 count = 0;
    qint64 negativeCount = 0;
    qint64 minimum = 0;
    qint64 maximum = 0;
    double positiveSum = 0;
    double negativeSum = 0;
    qint64 rises = 0; ///< between adjacent rows, in the order of their times
    qint64 falls = 0;
    double riseSum = 0;
    /// A time and a value.
    using Sample = std::pair<Instant, qint64>;
    Sample earliest = {};
    Sample latest = {};
    Sample previous = {};

    void add(const Sample &sample);
    /// Returns true if the values rise over time, or if there are too few to contradict that.
    bool canBeMeter() const;
};

/// The entries of a table that have the same fields and units.
struct SourceSeries
{
    QString name;
    bool isNamedByFile = false;     ///< the name comes from the Tracker column
    QList<SeriesField> fields = {}; ///< in the order of EntryLayout::fields; some may have no values
    qint64 entryCount = 0;
    DateRange days = {};
    Instant latestIdentityTime = {}; ///< see RowEntry::identityTime()
    bool hasLongNotes = false; ///< only a journal can take them; set only if ImportProfile::importsNotes
};

/// Locates the part of a row that becomes one entry. It is small, because a table can have millions of them.
struct RowEntry
{
    Instant instant;
    qint32 row = 0;
    qint32 series = 0;
    qint16 layout = 0;
    qint16 utcOffset = 0;     ///< in minutes
    qint16 writtenOffset = 0; ///< see RowTime
    bool isOffsetWritten = false;
    bool isNegated = false; ///< another column or row shows that the first value is outgoing money
    bool hasTimeOfDay = true;

    EntryTime recordedAt() const;
    /// Returns the time with which the id of the entry starts. It does not depend on the device's time zone.
    Instant identityTime() const;
    Instant clockTime() const { return instant + std::chrono::minutes(writtenOffset); } ///< as written
};

/// The content of a RowEntry.
struct RowContent
{
    CsvRow row;
    CellValues values; ///< in the order of SourceSeries::fields
    Fields texts = {}; ///< the note and the additional fields
};

/// The cells from which the id of a RowEntry is derived.
struct RowKey
{
    const QList<ColumnRule> &rules;
    const EntryLayout &layout; ///< refers to `rules`
    Instant time;              ///< see RowEntry::identityTime()
    CellValues values;
    Fields texts;
};

/// Applies a profile to a table. It guesses nothing, and may not include the vocabulary.
///
/// A row with an invalid cell is skipped as a whole, so that it can be imported after a correction.
class ProfileReader
{
    Q_DECLARE_TR_FUNCTIONS(ProfileReader)

public:
    /// \p table must outlive the reader. \p profile must have a time and a value, and come from
    /// bindProfile(). \p index is the position of the table in its file.
    ProfileReader(const Table &table, int index, ImportProfile profile);
    Q_DISABLE_COPY_MOVE(ProfileReader)

    /// Finds the entries, and adds skipped rows, notices and any question to \p report. If \p skipsMismatches
    /// is true, a row that contradicts the balance is invalid instead of a question. Fails with Canceled.
    Result<void> read(ImportReport &report, bool skipsMismatches, const Progress &progress);

    const Table &table() const { return m_table; }
    int index() const { return m_index; }
    const ImportProfile &profile() const { return m_profile; }
    const EntryLayout &layoutOf(const RowEntry &entry) const { return m_parser.layouts().at(entry.layout); }
    const QList<SourceSeries> &series() const { return m_series; }
    const QList<RowEntry> &entries() const { return m_entries; } ///< in the order of the rows
    RowContent contentOf(const RowEntry &entry) const;
    /// Returns the cells of \p entry that the user has selected.
    RowKey selectedKeyOf(const RowEntry &entry, const RowContent &content) const;
    /// Returns the cells of \p entry that ImportProfile::identity selects. If they are invalid or the profile
    /// has no such rules, returns selectedKeyOf().
    RowKey keyOf(const RowEntry &entry, const RowContent &content) const;
    /// Returns the text of the columns with \p role, such as Id or Account.
    QString textOf(const CsvRow &row, ColumnRole role) const;
    /// Returns the id that the source has given to \p row. It is empty if different rows share it.
    QString sourceIdOf(const CsvRow &row) const;
    bool hasSharedIds() const { return !m_sharedIds.isEmpty(); }

private:
    void readRow(qint32 index);
    bool isEntry(const CsvRow &row, qsizetype index, const TimeReader &times) const;
    std::optional<bool> isOutgoing(const CsvRow &row, const CellValue &amount);
    qint32 seriesFor(const CsvRow &row, const EntryLayout &layout, const CellValues &values);
    CellValues valuesOf(const RowEntry &entry, const CsvRow &row) const;
    void askForWord(const CsvRow &row, const ColumnRule &rule);
    void resolveRepeatedHours();
    void askAboutDecimalPoint(QStringView cell, qint64 line);
    void applyBalance(bool skipsMismatches);
    void askAboutBalance(const QList<BalanceRow> &rows, const QList<RowEntry *> &entries, bool isNewestFirst);
    void rejectMisplacedSeparators();
    void moveToEnds();
    void summarize();
    void findSharedIds();
    void prepareIdentity();
    void skip(const CsvRow &row, SkippedRow::Reason reason, int column = -1);
    void reject(qint32 row, SkippedRow::Reason reason, int column);

    const Table &m_table;
    const int m_index;
    const ImportProfile m_profile;
    const RowParser m_parser;
    const ImportProfile m_identityProfile;
    const RowParser m_identityParser;
    QList<const EntryLayout *> m_identityLayouts; ///< for each layout of m_parser; can be null
    QHash<qint32, Instant> m_identityTimes; ///< by row, if the user has selected other columns for the time
    QHash<qint32, Instant> m_startTimes;    ///< by row, RowEntry::identityTime() before moveToEnds()
    ImportReport *m_report = nullptr;
    std::vector<TimeReader> m_times; ///< one for each layout
    QList<SourceSeries> m_series;
    QHash<QString, qint32> m_seriesIndexes; ///< by name and units
    QList<RowEntry> m_entries;
    /// The entries in a repeated hour with their later time, by their series, filled fields and day.
    QMap<QString, QList<std::pair<qsizetype, OffsetDateTime>>> m_repeatedHours;
    qint64 m_refundExcess = 0; ///< the number of refunds less that of payments
    QSet<QString> m_sharedIds;
    QSet<qint32> m_rejectedRows;
    QList<qint64> m_roundedLines;
    QList<qint64> m_unmatchedQuoteLines;
};

} // namespace daybook
