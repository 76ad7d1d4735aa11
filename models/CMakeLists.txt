# The entry type. Depends only on Qt Core.
add_library(daybook_entry STATIC
  entry/entry.cpp entry/entry.h
  entry/entryscan.cpp entry/entryscan.h
  entry/entrytime.cpp entry/entrytime.h
  entry/fieldtext.cpp entry/fieldtext.h
  entry/importedid.cpp entry/importedid.h
  entry/quantity.cpp entry/quantity.h
  entry/signedoutaccount.h)
target_link_libraries(daybook_entry PUBLIC daybook_core PRIVATE daybook_protocol)

# Trackers, account settings and statistics. Needs no other Qt module than Qt Core.
find_package(PkgConfig REQUIRED)
pkg_check_modules(muparser REQUIRED IMPORTED_TARGET muparser)
add_library(daybook_tracker STATIC
  statistics/calculatedreadings.cpp statistics/calculatedreadings.h
  statistics/correlation.cpp statistics/correlation.h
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
  tracker/calculator.cpp tracker/calculator.h
  tracker/calendar.cpp tracker/calendar.h
  tracker/checkedentry.cpp tracker/checkedentry.h
  tracker/datepattern.cpp tracker/datepattern.h
  tracker/dueitem.h
  tracker/entryfilter.cpp tracker/entryfilter.h
  tracker/entryorder.cpp tracker/entryorder.h
  tracker/payment.cpp tracker/payment.h
  tracker/paymentmatcher.cpp tracker/paymentmatcher.h
  tracker/rational.cpp tracker/rational.h
  tracker/recurrence.cpp tracker/recurrence.h
  tracker/schedule.cpp tracker/schedule.h
  tracker/tracker.cpp tracker/tracker.h
  tracker/trackerdisplay.cpp tracker/trackerdisplay.h
  tracker/trackerfield.cpp tracker/trackerfield.h
  tracker/trackerlist.cpp tracker/trackerlist.h
  tracker/trackermapping.cpp tracker/trackermapping.h
  tracker/trackermerge.cpp tracker/trackermerge.h
  tracker/trackerrecord.cpp
  tracker/trackersettings.cpp tracker/trackersettings.h
  tracker/trackertemplates.cpp tracker/trackertemplates.h
  tracker/unit.cpp tracker/unit.h
  tracker/unitcorrection.cpp tracker/unitcorrection.h
  tracker/unusualvalue.cpp tracker/unusualvalue.h
  tracker/valuetext.cpp tracker/valuetext.h)
target_link_libraries(daybook_tracker PUBLIC daybook_entry PRIVATE daybook_protocol Boost::headers PkgConfig::muparser)
# Boost.Multiprecision is slow to compile, so changes to other files should not rebuild it.
set_source_files_properties(tracker/rational.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
# The headers of muparser define macros.
set_source_files_properties(tracker/calculator.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

# File formats and import profiles. Does not access the database.
daybook_isolate_windows_sources(io/codepage.cpp)
pkg_check_modules(uchardet REQUIRED IMPORTED_TARGET uchardet)
pkg_check_modules(libzip REQUIRED IMPORTED_TARGET libzip)
add_library(daybook_io STATIC
  io/codepage.cpp io/codepage.h
  io/csvformat.cpp io/csvformat.h
  io/csvreader.cpp io/csvreader.h
  io/datetimeparser.cpp io/datetimeparser.h
  io/exportscope.h
  io/importedentry.h
  io/importoptions.cpp io/importoptions.h
  io/importtypes.cpp io/importtypes.h
  io/jsonarraysplitter.cpp io/jsonarraysplitter.h
  io/numberparser.cpp io/numberparser.h
  io/spreadsheetformatter.cpp io/spreadsheetformatter.h
  io/table.cpp io/table.h
  io/textencoding.cpp io/textencoding.h
  io/timeresolver.cpp io/timeresolver.h
  io/unitspelling.cpp io/unitspelling.h
  io/vocabulary.cpp io/vocabulary.h
  io/planning/columnsummary.cpp io/planning/columnsummary.h
  io/planning/destinationplanner.cpp io/planning/destinationplanner.h
  io/planning/importplan.cpp io/planning/importplan.h
  io/planning/profilebinding.cpp io/planning/profilebinding.h
  io/planning/profilesuggester.cpp io/planning/profilesuggester.h
  io/planning/roledetector.cpp io/planning/roledetector.h
  io/profile/importprofile.cpp io/profile/importprofile.h
  io/profile/profilereader.cpp io/profile/profilereader.h
  io/profile/rowparser.cpp io/profile/rowparser.h
  io/profile/runningbalance.cpp io/profile/runningbalance.h
  io/profile/timereader.cpp io/profile/timereader.h
  io/readers/healthreader.cpp io/readers/healthreader.h
  io/readers/importsource.cpp io/readers/importsource.h
  io/readers/jsonreader.cpp io/readers/jsonreader.h
  io/readers/statementreader.cpp io/readers/statementreader.h
  io/readers/tablefinder.cpp io/readers/tablefinder.h
  io/readers/workbookreader.cpp io/readers/workbookreader.h
  io/readers/xmlreader.cpp io/readers/xmlreader.h
  io/readers/ziparchive.cpp io/readers/ziparchive.h)
target_link_libraries(daybook_io PUBLIC daybook_tracker PRIVATE PkgConfig::libzip PkgConfig::uchardet)

# Entry queries and commands on the SQLite database.
add_library(daybook_entrystore STATIC
  exchange/importwriter.cpp exchange/importwriter.h
  store/daybookschema.cpp store/daybookschema.h
  store/dueitems.cpp store/dueitems.h
  store/entrycursor.cpp store/entrycursor.h
  store/entrystore.cpp store/entrystore.h
  store/readingquery.cpp store/readingquery.h
  store/readingscanner.cpp store/readingscanner.h)
target_link_libraries(daybook_entrystore PUBLIC daybook_tracker daybook_store PRIVATE daybook_protocol)

# Imports and exports files.
add_library(daybook_exchange STATIC
  exchange/csvexportparser.cpp exchange/csvexportparser.h
  exchange/exporter.cpp exchange/exporter.h
  exchange/exportformatter.cpp exchange/exportformatter.h
  exchange/exportreader.cpp exchange/exportreader.h
  exchange/importer.cpp exchange/importer.h
  exchange/importhistory.cpp exchange/importhistory.h
  exchange/incomeclassifier.cpp exchange/incomeclassifier.h
  exchange/pairfinder.cpp exchange/pairfinder.h
  exchange/profilestore.cpp exchange/profilestore.h
  exchange/rowidentity.cpp exchange/rowidentity.h
  exchange/rowmatcher.cpp exchange/rowmatcher.h)
find_package(Threads REQUIRED)
target_link_libraries(daybook_exchange PUBLIC daybook_entrystore daybook_io PRIVATE daybook_protocol Threads::Threads)
file(GLOB profiles CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/resources/profiles/*.json)
qt_add_resources(daybook_exchange profiles PREFIX /daybook BASE ${PROJECT_SOURCE_DIR}/resources FILES ${profiles})

# Reads and converts the data of Daybook 2.0.
add_library(daybook_conversion STATIC
  conversion/version2file.cpp conversion/version2file.h
  conversion/version2records.cpp conversion/version2records.h
  conversion/version2rules.cpp conversion/version2rules.h
  conversion/version2tracker.cpp conversion/version2tracker.h)
target_link_libraries(daybook_conversion PUBLIC daybook_tracker daybook_store Qt6::Sql PRIVATE daybook_protocol)

# Item models. They read through the RecordSource interface.
add_library(daybook_items STATIC
  items/attemptmodel.cpp items/attemptmodel.h
  items/datetimeformat.cpp items/datetimeformat.h
  items/datewatcher.cpp items/datewatcher.h
  items/entrycolumns.cpp items/entrycolumns.h
  items/entrytablemodel.cpp items/entrytablemodel.h
  items/typeddatetime.cpp items/typeddatetime.h)
target_link_libraries(daybook_items PUBLIC daybook_tracker daybook_store)

daybook_add_moc(daybook_entrystore daybook_items)
daybook_use_pch(core daybook_entry daybook_tracker daybook_io daybook_entrystore daybook_exchange daybook_conversion
  daybook_items)

