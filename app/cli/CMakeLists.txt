add_executable(daybook-cli
  arguments.cpp arguments.h
  diagnosticcommands.cpp diagnosticcommands.h
  filecommands.cpp filecommands.h
  localcommands.cpp localcommands.h
  main.cpp
  authcommands.cpp authcommands.h
  output.cpp output.h
  synccommand.cpp synccommand.h)
target_link_libraries(daybook-cli PRIVATE daybook_profile)
set_target_properties(daybook-cli PROPERTIES AUTOMOC ON)
daybook_use_pch(core daybook-cli)
