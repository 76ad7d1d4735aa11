# The tests of the import use these settings too.
add_library(daybook_importsettings STATIC import/importsettings.cpp import/importsettings.h)
target_link_libraries(daybook_importsettings PUBLIC daybook_formats)

add_library(daybook-cli_objects OBJECT
  ../platform/compacthelpformatter.h
  ../platform/manualpage.h
  accountcommands.cpp
  accountformat.cpp accountformat.h
  accountsettingscommands.cpp
  authcommands.cpp
  waitfor.h
  backupcommands.cpp
  commandline.cpp commandline.h
  commands.cpp commands.h
  completioncommand.cpp
  console.cpp console.h
  convertcommand.cpp
  dateargument.cpp dateargument.h
  diagnosticcommands.cpp
  dosecommands.cpp
  entrycommands.cpp
  entrytext.cpp entrytext.h
  filecommands.cpp
  formatting.cpp formatting.h
  import/importcommand.cpp
  joincommand.cpp
  labelcommands.cpp
  listcommand.cpp
  main.cpp
  paymentoptions.cpp paymentoptions.h
  queuecommands.cpp
  queueformat.cpp queueformat.h
  recordformat.cpp recordformat.h
  recurringcommands.cpp
  sampledatacommand.cpp
  settingcommands.cpp
  sharedoptions.cpp sharedoptions.h
  statscommand.cpp
  suggestion.cpp suggestion.h
  synccommands.cpp
  texttable.cpp texttable.h
  todaycommand.cpp
  trackercommands.cpp
  trackerdeletecommands.cpp
  trackereditcommands.cpp
  trackerformat.cpp trackerformat.h
  trackermergecommands.cpp
  trackeroptions.cpp trackeroptions.h
  unitcommand.cpp)
# CLI11 is slow to compile. Do not compile it again when a command changes.
set_source_files_properties(commandline.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

qt_add_lrelease(daybook-cli_objects TS_FILES ${PROJECT_SOURCE_DIR}/resources/translations/daybook_en.ts
  QM_FILES_OUTPUT_VARIABLE plurals)
set_source_files_properties(${plurals} PROPERTIES QT_RESOURCE_ALIAS translations/daybook_en.qm)
qt_add_resources(daybook-cli_objects commandline PREFIX /daybook FILES completion.bash completion.zsh ${plurals})

target_link_libraries(daybook-cli_objects PUBLIC daybook_profile daybook_importsettings PRIVATE CLI11::CLI11)
daybook_use_pch(core daybook-cli_objects)

add_executable(daybook-cli)
target_link_libraries(daybook-cli PRIVATE daybook-cli_objects)
