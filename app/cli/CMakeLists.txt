add_library(daybook-cli_objects OBJECT
  ../platform/compacthelpformatter.h
  ../platform/manualpage.h
  accountcommands.cpp
  authcommands.cpp
  waitfor.h
  backupcommands.cpp
  commandline.cpp commandline.h
  commands.cpp commands.h
  console.cpp console.h
  convertcommand.cpp
  diagnosticcommands.cpp
  entrycommands.cpp
  filecommands.cpp
  formatting.cpp formatting.h
  importcommand.cpp
  main.cpp
  queuecommands.cpp
  recurringcommands.cpp
  settingcommands.cpp
  sharedoptions.cpp sharedoptions.h
  statscommand.cpp
  synccommands.cpp
  trackercommands.cpp
  unitcommand.cpp)
# CLI11 is slow to compile. Do not compile it again when a command changes.
set_source_files_properties(commandline.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
target_link_libraries(daybook-cli_objects PUBLIC daybook_profile PRIVATE CLI11::CLI11)
daybook_use_pch(core daybook-cli_objects)

add_executable(daybook-cli)
target_link_libraries(daybook-cli PRIVATE daybook-cli_objects)
