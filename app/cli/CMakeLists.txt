add_executable(daybook-cli
  ../platform/compacthelpformatter.h
  accountcommands.cpp
  arguments.cpp arguments.h
  authcommands.cpp
  awaiter.h
  backupcommands.cpp
  commands.cpp commands.h
  console.cpp console.h
  csvoptions.h
  diagnosticcommands.cpp
  entrycommands.cpp
  filecommands.cpp
  formatting.cpp formatting.h
  importcommand.cpp
  main.cpp
  pdfexport.cpp
  queuecommands.cpp
  sampledata.cpp sampledata.h
  statscommand.cpp
  synccommands.cpp
  trackercommands.cpp
  trackeroptions.h)
target_link_libraries(daybook-cli PRIVATE daybook_profile CLI11::CLI11)
daybook_use_pch(core daybook-cli)
