# The entry type. Depends only on Qt Core.
add_library(daybook_entry STATIC
  entry/entry.cpp entry/entry.h
  entry/entryscan.cpp entry/entryscan.h
  entry/entrytime.cpp entry/entrytime.h
  entry/fieldtext.cpp entry/fieldtext.h
  entry/importedid.cpp entry/importedid.h
  entry/paymentshares.cpp entry/paymentshares.h
  entry/quantity.cpp entry/quantity.h
  entry/signedoutaccount.h)
target_link_libraries(daybook_entry PUBLIC daybook_core PRIVATE daybook_protocol)

# The metrics and the description of an attempt, for the application and the command line.
add_library(daybook_diagnostics STATIC
  diagnostics/attemptdescription.cpp diagnostics/attemptdescription.h
  diagnostics/metric.cpp diagnostics/metric.h)
target_link_libraries(daybook_diagnostics PUBLIC daybook_core)

# Trackers, their subjects, account settings and statistics. Needs no other Qt module than Qt Core.
find_package(PkgConfig REQUIRED)
pkg_check_modules(muparser REQUIRED IMPORTED_TARGET muparser)
file(GLOB subject_sources CONFIGURE_DEPENDS subjects/*.cpp subjects/*.h subjects/*/*.cpp subjects/*/*.h)
add_library(daybook_tracker STATIC ${subject_sources}
  calendar/accountsettings.cpp calendar/accountsettings.h
  calendar/calendar.cpp calendar/calendar.h
  calendar/datepattern.cpp calendar/datepattern.h
  calendar/datetimeformat.cpp calendar/datetimeformat.h
  calendar/reminder.cpp calendar/reminder.h
  calendar/schedule.cpp calendar/schedule.h
  calendar/timeresolver.cpp calendar/timeresolver.h
  calendar/typeddatetime.cpp calendar/typeddatetime.h
  checks/checkedentry.cpp checks/checkedentry.h
  checks/plausibility.cpp checks/plausibility.h
  checks/repeatedoccurrences.cpp checks/repeatedoccurrences.h
  figures/figurebuilder.cpp figures/figurebuilder.h
  figures/figuretext.h
  figures/numbertext.cpp figures/numbertext.h
  figures/omissiontext.cpp figures/omissiontext.h
  figures/periodtext.cpp figures/periodtext.h
  figures/searchtotals.cpp figures/searchtotals.h
  figures/summarytext.cpp figures/summarytext.h
  figures/targettext.cpp figures/targettext.h
  overview/cardfigures.cpp overview/cardfigures.h
  overview/dueitems.cpp overview/dueitems.h
  overview/entrysource.h
  overview/readingscanner.cpp overview/readingscanner.h
  overview/viewreadings.cpp overview/viewreadings.h
  query/entryfilter.cpp query/entryfilter.h
  query/entryorder.cpp query/entryorder.h
  query/exportscope.h
  recurring/rule/dueitem.h
  recurring/rule/recurrence.cpp recurring/rule/recurrence.h
  setup/setupeditor.cpp setup/setupeditor.h
  setup/setupquestion.h
  statistics/breakdown.cpp statistics/breakdown.h
  statistics/dailyseries.cpp statistics/dailyseries.h
  statistics/fieldcomparison.cpp statistics/fieldcomparison.h
  statistics/history.cpp statistics/history.h
  statistics/labelspending.cpp statistics/labelspending.h
  statistics/meterseries.cpp statistics/meterseries.h
  statistics/pricing.cpp statistics/pricing.h
  statistics/series.h
  statistics/statistics.cpp statistics/statistics.h
  statistics/summary.cpp statistics/summary.h
  statistics/suspects.cpp statistics/suspects.h
  statistics/tally.cpp statistics/tally.h
  statistics/targets.cpp statistics/targets.h
  statistics/readings/calculatedreadings.cpp statistics/readings/calculatedreadings.h
  statistics/readings/dailytotals.cpp statistics/readings/dailytotals.h
  statistics/readings/downsampler.cpp statistics/readings/downsampler.h
  statistics/readings/fieldscale.cpp statistics/readings/fieldscale.h
  statistics/readings/reading.h
  tracker/calculator.cpp tracker/calculator.h
  tracker/entrycontent.cpp tracker/entrycontent.h
  tracker/labelrename.cpp tracker/labelrename.h
  tracker/storedtracker.h
  tracker/tracker.cpp tracker/tracker.h
  tracker/trackerdisplay.cpp tracker/trackerdisplay.h
  tracker/trackerfield.cpp tracker/trackerfield.h
  tracker/trackerlist.cpp tracker/trackerlist.h
  tracker/trackermapping.cpp tracker/trackermapping.h
  tracker/trackerrecord.cpp tracker/trackerrecord.h
  tracker/trackersettings.cpp tracker/trackersettings.h
  tracker/trackerview.cpp tracker/trackerview.h
  tracker/unusualvalue.cpp tracker/unusualvalue.h
  tracker/valuetext.cpp tracker/valuetext.h
  tracker/editing/trackermerge.cpp tracker/editing/trackermerge.h
  tracker/editing/unitcorrection.cpp tracker/editing/unitcorrection.h
  units/height.cpp units/height.h
  units/rational.cpp units/rational.h
  units/unit.cpp units/unit.h)
target_link_libraries(daybook_tracker PUBLIC daybook_entry PRIVATE daybook_protocol Boost::headers PkgConfig::muparser)
# Boost.Multiprecision is slow to compile, so changes to other files should not rebuild it.
set_source_files_properties(units/rational.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
# The headers of muparser define macros.
set_source_files_properties(tracker/calculator.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

# Embeds the icon of each subject in TARGET, as PREFIX/subject-NAME.svg.
function(daybook_add_subject_icons target prefix)
  file(GLOB icons CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/models/subjects/*/*.svg)
  foreach(icon IN LISTS icons)
    cmake_path(GET icon FILENAME name)
    set_source_files_properties(${icon} PROPERTIES QT_RESOURCE_ALIAS ${name})
  endforeach()
  qt_add_resources(${target} ${target}_subjects PREFIX ${prefix} FILES ${icons})
endfunction()

# Converts the records of Daybook 2.0 and earlier. The server uses this library too.
add_library(daybook_conversion STATIC
  conversion/knowndefinitions.cpp conversion/knowndefinitions.h
  conversion/version2converter.cpp conversion/version2converter.h
  conversion/version2rules.cpp conversion/version2rules.h
  conversion/version2tracker.cpp conversion/version2tracker.h)
target_link_libraries(daybook_conversion PUBLIC daybook_tracker PRIVATE daybook_protocol)

if(DAYBOOK_SERVER_ONLY)
  return()
endif()

# File formats and import profiles. Does not access the database.
daybook_isolate_windows_sources(import/read/codepage.cpp)
pkg_check_modules(uchardet REQUIRED IMPORTED_TARGET uchardet)
pkg_check_modules(libzip REQUIRED IMPORTED_TARGET libzip)
add_library(daybook_formats STATIC
  export/formats/csvformat.cpp export/formats/csvformat.h
  export/formats/exportformat.h
  export/formats/exportformatter.cpp export/formats/exportformatter.h
  export/formats/paymentcolumns.cpp export/formats/paymentcolumns.h
  export/formats/spreadsheetformatter.cpp export/formats/spreadsheetformatter.h
  import/apply/importprofile.cpp import/apply/importprofile.h
  import/apply/profilereader.cpp import/apply/profilereader.h
  import/apply/rowparser.cpp import/apply/rowparser.h
  import/apply/runningbalance.cpp import/apply/runningbalance.h
  import/apply/timereader.cpp import/apply/timereader.h
  import/identity/baseprofile.cpp import/identity/baseprofile.h
  import/identity/columnsummary.cpp import/identity/columnsummary.h
  import/identity/roledetector.cpp import/identity/roledetector.h
  import/identity/rowidentity.cpp import/identity/rowidentity.h
  import/identity/version1ids.cpp import/identity/version1ids.h
  import/parsers/datetimeparser.cpp import/parsers/datetimeparser.h
  import/parsers/numberparser.cpp import/parsers/numberparser.h
  import/parsers/unitspelling.cpp import/parsers/unitspelling.h
  import/parsers/vocabulary.cpp import/parsers/vocabulary.h
  import/read/codepage.cpp import/read/codepage.h
  import/read/csvreader.cpp import/read/csvreader.h
  import/read/healthreader.cpp import/read/healthreader.h
  import/read/importlimits.cpp import/read/importlimits.h
  import/read/importsource.cpp import/read/importsource.h
  import/read/jsonarraysplitter.cpp import/read/jsonarraysplitter.h
  import/read/jsonreader.cpp import/read/jsonreader.h
  import/read/readeredition.h
  import/read/statementreader.cpp import/read/statementreader.h
  import/read/table.cpp import/read/table.h
  import/read/tablefinder.cpp import/read/tablefinder.h
  import/read/textencoding.cpp import/read/textencoding.h
  import/read/workbookreader.cpp import/read/workbookreader.h
  import/read/xmlreader.cpp import/read/xmlreader.h
  import/read/ziparchive.cpp import/read/ziparchive.h
  import/suggest/columnreview.cpp import/suggest/columnreview.h
  import/suggest/destinationplanner.cpp import/suggest/destinationplanner.h
  import/suggest/fieldkinds.cpp import/suggest/fieldkinds.h
  import/suggest/fieldmapper.cpp import/suggest/fieldmapper.h
  import/suggest/fieldunits.cpp import/suggest/fieldunits.h
  import/suggest/importcontext.h
  import/suggest/importplan.cpp import/suggest/importplan.h
  import/suggest/namecolumn.cpp import/suggest/namecolumn.h
  import/suggest/notation.cpp import/suggest/notation.h
  import/suggest/profilebinding.cpp import/suggest/profilebinding.h
  import/suggest/profileeditor.cpp import/suggest/profileeditor.h
  import/suggest/subjectrules.cpp import/suggest/subjectrules.h
  import/suggest/tablemapper.cpp import/suggest/tablemapper.h
  import/types/importedentry.h
  import/types/importoptions.cpp import/types/importoptions.h
  import/types/importtypes.cpp import/types/importtypes.h)
target_link_libraries(daybook_formats PUBLIC daybook_tracker PRIVATE daybook_protocol PkgConfig::libzip PkgConfig::uchardet)

# Entry queries and commands on the SQLite database.
add_library(daybook_entrystore STATIC
  import/write/importwriter.cpp import/write/importwriter.h
  recurring/editing/recurrenceeditor.cpp recurring/editing/recurrenceeditor.h
  recurring/ruleentries.cpp recurring/ruleentries.h
  store/bulkeditor.cpp store/bulkeditor.h
  store/daybookschema.cpp store/daybookschema.h
  store/deviceentries.cpp store/deviceentries.h
  store/entrycursor.cpp store/entrycursor.h
  store/entryqueries.cpp store/entryqueries.h
  store/entrystore.cpp store/entrystore.h
  store/importclaims.cpp store/importclaims.h
  store/importedcopies.cpp store/importedcopies.h
  store/latechanges.cpp store/latechanges.h
  store/offlineimports.cpp store/offlineimports.h
  store/readingquery.cpp store/readingquery.h)
target_link_libraries(daybook_entrystore PUBLIC daybook_tracker daybook_store PRIVATE daybook_protocol)

# Imports and exports files.
file(GLOB subject_store_sources CONFIGURE_DEPENDS subjects/*/*/*.cpp subjects/*/*/*.h)
add_library(daybook_importexport STATIC ${subject_store_sources}
  export/exporter.cpp export/exporter.h
  import/exports/csvexportparser.cpp import/exports/csvexportparser.h
  import/exports/exportreader.cpp import/exports/exportreader.h
  import/exports/version2export.cpp import/exports/version2export.h
  import/importer.cpp import/importer.h
  import/match/contentcomparison.cpp import/match/contentcomparison.h
  import/match/contentmatcher.cpp import/match/contentmatcher.h
  import/match/idmatcher.cpp import/match/idmatcher.h
  import/match/importrows.cpp import/match/importrows.h
  import/match/rowids.cpp import/match/rowids.h
  import/match/rowmatcher.cpp import/match/rowmatcher.h
  import/match/serieschecker.cpp import/match/serieschecker.h
  import/write/importhistory.cpp import/write/importhistory.h
  import/write/profilestore.cpp import/write/profilestore.h)
find_package(Threads REQUIRED)
target_link_libraries(daybook_importexport PUBLIC daybook_entrystore daybook_formats PRIVATE daybook_conversion daybook_protocol Threads::Threads)
file(GLOB profiles CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/resources/profiles/*.json)
qt_add_resources(daybook_importexport profiles PREFIX /daybook BASE ${PROJECT_SOURCE_DIR}/resources FILES ${profiles})

# Reads the client databases of Daybook 2.0 and earlier.
add_library(daybook_oldfiles STATIC
  conversion/earlierschemas.cpp conversion/earlierschemas.h
  conversion/exportcopies.cpp conversion/exportcopies.h
  conversion/unsentchanges.cpp conversion/unsentchanges.h
  conversion/version2file.cpp conversion/version2file.h)
target_link_libraries(daybook_oldfiles PUBLIC daybook_conversion daybook_entrystore Qt6::Sql PRIVATE daybook_protocol)

# Item models, which read through the RecordSource interface, and the other code for typed and displayed text.
add_library(daybook_items STATIC
  items/attemptmodel.cpp items/attemptmodel.h
  items/datewatcher.cpp items/datewatcher.h
  items/entrycolumns.cpp items/entrycolumns.h
  items/entrytablemodel.cpp items/entrytablemodel.h)
target_link_libraries(daybook_items PUBLIC daybook_tracker daybook_store)

daybook_add_moc(daybook_entrystore daybook_items)
daybook_use_pch(core daybook_entry daybook_tracker daybook_formats daybook_entrystore daybook_importexport daybook_conversion
  daybook_oldfiles daybook_diagnostics daybook_items)

