#pragma once

#include "models/statistics/fieldcomparison.h"
#include "models/statistics/statistics.h"

#include <QStringList>

namespace daybook {

enum class PaperSize { A4, Letter };

/// Returns the paper size that is customary in the system's region.
inline PaperSize defaultPaperSize()
{
    // On Unix, QLocale takes its territory from the language of messages, and ignores LC_PAPER.
    QLocale locale;
    for (const char *variable : {"LANG", "LC_PAPER", "LC_ALL"}) {
        if (const QLocale named(qEnvironmentVariable(variable)); !qEnvironmentVariableIsEmpty(variable))
            locale = named.language() == QLocale::C ? QLocale() : named;
    }
    static const QList letterTerritories{QLocale::Belize,       QLocale::Canada,      QLocale::Chile,
                                         QLocale::Colombia,     QLocale::CostaRica,   QLocale::ElSalvador,
                                         QLocale::Guatemala,    QLocale::Mexico,      QLocale::Nicaragua,
                                         QLocale::Panama,       QLocale::Philippines, QLocale::PuertoRico,
                                         QLocale::UnitedStates, QLocale::Venezuela};
    return letterTerritories.contains(locale.territory()) ? PaperSize::Letter : PaperSize::A4;
}

/// Selects the content and the format of a report.
struct ReportRequest
{
    QList<RecordId> trackerIds = {};
    DateRange range = {};
    std::optional<QString> name = {}; ///< for the first page of each tracker; replaces Tracker::person
    bool includesNotes = true;
    PaperSize paperSize = PaperSize::A4;
    std::optional<QString> label = {};                     ///< see StatisticsRequest::label
    std::optional<FieldComparisonRequest> comparison = {}; ///< adds a page; its range is ignored

    bool operator==(const ReportRequest &) const = default;
};

/// The data of one tracker in a report.
struct ReportSection
{
    TrackerStatistics statistics;
    QList<EntryFields> entries;    ///< oldest first
    QList<RecordId> entryIds = {}; ///< of `entries`, for TrackerStatistics::rowFigures
};

} // namespace daybook
