# Code that daybook and daybook-cli share.
add_library(daybook_profile STATIC
  io/exporter.cpp io/exporter.h
  io/exportformatter.cpp io/exportformatter.h
  io/importer.cpp io/importer.h
  io/savedimportoptions.cpp io/savedimportoptions.h
  platform/passwordprompt.cpp platform/passwordprompt.h
  platform/platform.cpp platform/platform.h
  platform/singleinstance.cpp platform/singleinstance.h
  platform/terminationsignals.cpp platform/terminationsignals.h
  profile/accountregistry.cpp profile/accountregistry.h
  profile/accountselector.cpp profile/accountselector.h
  profile/automaticbackup.cpp profile/automaticbackup.h
  profile/profilepaths.cpp profile/profilepaths.h
  profile/supportreport.cpp profile/supportreport.h)
target_link_libraries(daybook_profile
  PUBLIC daybook_entrystore daybook_io daybook_client Qt6::Network
  PRIVATE daybook_protocol)

add_subdirectory(cli)
add_subdirectory(examples/minimal EXCLUDE_FROM_ALL)
target_link_libraries(daybook_minimal PUBLIC daybook_options)
add_subdirectory(examples/todo EXCLUDE_FROM_ALL)
if(DAYBOOK_SERVER)
  add_subdirectory(server)
endif()

# The desktop application without main(), so that tests can link it.
add_library(daybook_application STATIC
  accountcontroller.cpp accountcontroller.h
  accounterrortext.cpp accounterrortext.h
  accountsession.cpp accountsession.h
  application.cpp application.h
  backupcontroller.cpp backupcontroller.h
  dataremovalcontroller.cpp dataremovalcontroller.h
  comparisoncontroller.cpp comparisoncontroller.h
  credentialcontroller.cpp credentialcontroller.h
  entrycontroller.cpp entrycontroller.h
  preferences.cpp preferences.h
  recoveryflow.cpp recoveryflow.h
  reminderscheduler.cpp reminderscheduler.h
  reportcontroller.cpp reportcontroller.h
  trackercontroller.cpp trackercontroller.h
  controllers/backupscheduler.cpp controllers/backupscheduler.h
  controllers/importexportcontroller.cpp controllers/importexportcontroller.h
  controllers/settingscontroller.cpp controllers/settingscontroller.h
  controllers/signincontroller.cpp controllers/signincontroller.h
  controllers/signoutcontroller.cpp controllers/signoutcontroller.h
  desktop/workspace.cpp desktop/workspace.h
  inspector/diagnosticrows.cpp inspector/diagnosticrows.h
  inspector/diagnostics.cpp inspector/diagnostics.h
  inspector/inspectorcontroller.cpp inspector/inspectorcontroller.h
  inspector/scenariolauncher.cpp inspector/scenariolauncher.h
  inspector/seconddevice.cpp inspector/seconddevice.h
  jobs/accounttransferjob.cpp jobs/accounttransferjob.h
  jobs/bulkeditjob.cpp jobs/bulkeditjob.h
  jobs/reportloader.cpp jobs/reportloader.h
  jobs/statisticsloader.cpp jobs/statisticsloader.h
  jobs/whenfinished.h
  scenarios/scenariorun.cpp scenarios/scenariorun.h
  scenarios/scenarios.cpp scenarios/scenarios.h)
target_link_libraries(daybook_application PUBLIC daybook_profile daybook_protocol daybook_ui Qt6::Concurrent)
if(DAYBOOK_NOTIFICATIONS)
  find_package(Qt6 REQUIRED COMPONENTS DBus)
  target_sources(daybook_application PRIVATE platform/notifier.cpp platform/notifier.h)
  target_link_libraries(daybook_application PUBLIC Qt6::DBus)
  target_compile_definitions(daybook_application PUBLIC DAYBOOK_NOTIFICATIONS)
endif()

add_executable(daybook
  main.cpp
  reportcommand.cpp reportcommand.h)
target_link_libraries(daybook PRIVATE daybook_application)

set_target_properties(daybook_profile daybook_application daybook PROPERTIES AUTOMOC ON)
daybook_use_pch(core daybook_profile)
daybook_use_pch(widgets daybook_application daybook)
