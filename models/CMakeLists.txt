# The entry type. Depends only on Qt Core.
add_library(daybook_entry STATIC
  entry/entry.cpp entry/entry.h
  entry/entryfilter.cpp entry/entryfilter.h
  entry/entryorder.cpp entry/entryorder.h
  entry/fieldtext.cpp entry/fieldtext.h
  entry/signedoutaccount.h)
target_link_libraries(daybook_entry PUBLIC daybook_core PRIVATE daybook_protocol)

# Trackers, account settings and statistics. Depends only on Qt Core.
add_library(daybook_tracker STATIC
  statistics/dailyseries.cpp statistics/dailyseries.h
  statistics/dailytotals.cpp statistics/dailytotals.h
  statistics/downsampler.cpp statistics/downsampler.h
  statistics/fieldscale.cpp statistics/fieldscale.h
  statistics/figuretext.cpp statistics/figuretext.h
  statistics/meterseries.cpp statistics/meterseries.h
  statistics/reading.h
  statistics/series.h
  statistics/statistics.cpp statistics/statistics.h
  statistics/suspects.cpp statistics/suspects.h
  statistics/tally.cpp statistics/tally.h
  tracker/accountsettings.cpp tracker/accountsettings.h
  tracker/calendar.cpp tracker/calendar.h
  tracker/datepattern.cpp tracker/datepattern.h
  tracker/rational.cpp tracker/rational.h
  tracker/tracker.cpp tracker/tracker.h
  tracker/trackerfield.cpp tracker/trackerfield.h
  tracker/trackerlist.cpp tracker/trackerlist.h
  tracker/trackermapping.cpp tracker/trackermapping.h
  tracker/trackerrecord.cpp
  tracker/trackertemplates.cpp tracker/trackertemplates.h
  tracker/unit.cpp tracker/unit.h
  tracker/unusualvalue.cpp tracker/unusualvalue.h
  tracker/valuetext.cpp tracker/valuetext.h)
target_link_libraries(daybook_tracker PUBLIC daybook_entry PRIVATE daybook_protocol Boost::headers)
# Boost.Multiprecision is slow to compile, so changes to other files should not rebuild it.
set_source_files_properties(tracker/rational.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

# File formats and the analysis of CSV files. Does not access the database.
find_package(PkgConfig REQUIRED)
pkg_check_modules(uchardet REQUIRED IMPORTED_TARGET uchardet)
add_library(daybook_io STATIC
  io/csvformat.cpp io/csvformat.h
  io/datetimeparser.cpp io/datetimeparser.h
  io/exportscope.h
  io/importedentry.h
  io/importoptions.cpp io/importoptions.h
  io/importtypes.cpp io/importtypes.h
  io/jsonarraysplitter.cpp io/jsonarraysplitter.h
  io/textencoding.cpp io/textencoding.h
  io/timeresolver.cpp io/timeresolver.h
  io/vocabulary.cpp io/vocabulary.h
  io/csv/columnprofile.cpp io/csv/columnprofile.h
  io/csv/csvimport.cpp io/csv/csvimport.h
  io/csv/csvreader.cpp io/csv/csvreader.h
  io/csv/numberparser.cpp io/csv/numberparser.h
  io/csv/roledetector.cpp io/csv/roledetector.h
  io/csv/runningbalance.cpp io/csv/runningbalance.h
  io/csv/seriesbuilder.cpp io/csv/seriesbuilder.h
  io/csv/sourcetable.h
  io/csv/tablefinder.cpp io/csv/tablefinder.h
  io/csv/tablereader.cpp io/csv/tablereader.h
  io/csv/timecolumnreader.cpp io/csv/timecolumnreader.h
  io/csv/trackerplanner.cpp io/csv/trackerplanner.h)
target_link_libraries(daybook_io PUBLIC daybook_tracker PRIVATE PkgConfig::uchardet)

# Entry queries and commands on the SQLite database.
add_library(daybook_entrystore STATIC
  exchange/importedrowindex.cpp exchange/importedrowindex.h
  exchange/importwriter.cpp exchange/importwriter.h
  store/daybookschema.cpp store/daybookschema.h
  store/entrycursor.cpp store/entrycursor.h
  store/entrystore.cpp store/entrystore.h
  store/readingquery.cpp store/readingquery.h
  store/readingscanner.cpp store/readingscanner.h)
target_link_libraries(daybook_entrystore PUBLIC daybook_tracker daybook_store PRIVATE daybook_protocol)

# Imports and exports files.
add_library(daybook_exchange STATIC
  exchange/exporter.cpp exchange/exporter.h
  exchange/exportformatter.cpp exchange/exportformatter.h
  exchange/importer.cpp exchange/importer.h
  exchange/savedimportoptions.cpp exchange/savedimportoptions.h)
target_link_libraries(daybook_exchange PUBLIC daybook_entrystore daybook_io PRIVATE daybook_protocol)

# Item models. They read through the RecordSource interface.
add_library(daybook_items STATIC
  items/attemptmodel.cpp items/attemptmodel.h
  items/datetimeformat.cpp items/datetimeformat.h
  items/datewatcher.cpp items/datewatcher.h
  items/entrycolumns.cpp items/entrycolumns.h
  items/entrytablemodel.cpp items/entrytablemodel.h
  items/typeddatetime.cpp items/typeddatetime.h)
target_link_libraries(daybook_items PUBLIC daybook_tracker daybook_store)

set_target_properties(daybook_entrystore daybook_items PROPERTIES AUTOMOC ON)
daybook_use_pch(core daybook_entry daybook_tracker daybook_io daybook_entrystore daybook_exchange daybook_items)

