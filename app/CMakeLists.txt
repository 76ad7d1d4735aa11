# Each program is linked from the object library PROGRAM_objects, which the tests link again with their hooks.

# Code that daybook and daybook-cli share.
add_library(daybook_profile STATIC
  platform/autostart.cpp platform/autostart.h
  platform/platform.cpp platform/platform.h
  platform/terminal.cpp platform/terminal.h
  platform/terminationsignals.cpp platform/terminationsignals.h
  profile/accountregistry.cpp profile/accountregistry.h
  profile/accountselector.cpp profile/accountselector.h
  profile/automaticbackup.cpp profile/automaticbackup.h
  profile/conversion.cpp profile/conversion.h
  profile/journaldrafts.cpp profile/journaldrafts.h
  profile/oldfiles.cpp profile/oldfiles.h
  profile/profilepaths.cpp profile/profilepaths.h
  profile/remindermarks.cpp profile/remindermarks.h
  profile/restore.cpp profile/restore.h
  profile/sampledata.cpp profile/sampledata.h
  profile/singleinstance.cpp profile/singleinstance.h
  profile/supportreport.cpp profile/supportreport.h)
target_link_libraries(daybook_profile
  PUBLIC daybook_oldfiles daybook_diagnostics daybook_items daybook_importexport daybook_management Qt6::Network)

add_subdirectory(cli)
add_subdirectory(examples/minimal EXCLUDE_FROM_ALL)
target_link_libraries(daybook_minimal PUBLIC daybook_options)
add_subdirectory(examples/inspections EXCLUDE_FROM_ALL)
add_subdirectory(examples/todo EXCLUDE_FROM_ALL)
if(Qt6Quick_FOUND)
  add_subdirectory(examples/qml EXCLUDE_FROM_ALL)
endif()
if(DAYBOOK_SERVER)
  add_subdirectory(server)
endif()

# The desktop application without main(), so that tests can link it.
add_library(daybook_application STATIC
  controllers/accountsession.cpp controllers/accountsession.h
  controllers/backupcontroller.cpp controllers/backupcontroller.h
  controllers/backupscheduler.cpp controllers/backupscheduler.h
  controllers/controllercontext.h
  controllers/downloadwaiter.cpp controllers/downloadwaiter.h
  controllers/editrunner.cpp controllers/editrunner.h
  controllers/fieldcomparisoncontroller.cpp controllers/fieldcomparisoncontroller.h
  controllers/importexportcontroller.cpp controllers/importexportcontroller.h
  controllers/preferences.cpp controllers/preferences.h
  controllers/recurrencecontroller.cpp controllers/recurrencecontroller.h
  controllers/reminderscheduler.cpp controllers/reminderscheduler.h
  controllers/reportcontroller.cpp controllers/reportcontroller.h
  controllers/settingscontroller.cpp controllers/settingscontroller.h
  controllers/trackercontroller.cpp controllers/trackercontroller.h
  controllers/account/accountcontroller.cpp controllers/account/accountcontroller.h
  controllers/account/accounterrortext.cpp controllers/account/accounterrortext.h
  controllers/account/credentialcontroller.cpp controllers/account/credentialcontroller.h
  controllers/account/dataremovalcontroller.cpp controllers/account/dataremovalcontroller.h
  controllers/account/signincontroller.cpp controllers/account/signincontroller.h
  controllers/account/signoutcontroller.cpp controllers/account/signoutcontroller.h
  controllers/diagnostics/comparisoncontroller.cpp controllers/diagnostics/comparisoncontroller.h
  controllers/diagnostics/diagnosticrows.cpp controllers/diagnostics/diagnosticrows.h
  controllers/diagnostics/diagnostics.cpp controllers/diagnostics/diagnostics.h
  controllers/diagnostics/inspectorcontroller.cpp controllers/diagnostics/inspectorcontroller.h
  controllers/entries/conflictcontroller.cpp controllers/entries/conflictcontroller.h
  controllers/entries/daycontroller.cpp controllers/entries/daycontroller.h
  controllers/entries/draftcontroller.cpp controllers/entries/draftcontroller.h
  controllers/entries/entrycontroller.cpp controllers/entries/entrycontroller.h
  controllers/entries/latechangecontroller.cpp controllers/entries/latechangecontroller.h
  controllers/entries/recentlydeletedcontroller.cpp controllers/entries/recentlydeletedcontroller.h
  controllers/entries/undocontroller.cpp controllers/entries/undocontroller.h
  desktop/application.cpp desktop/application.h
  desktop/recoveryflow.cpp desktop/recoveryflow.h
  desktop/samplewindow.cpp desktop/samplewindow.h
  desktop/scenariolauncher.cpp desktop/scenariolauncher.h
  desktop/scenariorun.cpp desktop/scenariorun.h
  desktop/scenarios.cpp desktop/scenarios.h
  desktop/seconddevice.cpp desktop/seconddevice.h
  desktop/workspace.cpp desktop/workspace.h
  jobs/accounttransferjob.cpp jobs/accounttransferjob.h
  jobs/reportloader.cpp jobs/reportloader.h
  jobs/statisticsloader.cpp jobs/statisticsloader.h
  jobs/whenfinished.h)
target_link_libraries(daybook_application PUBLIC daybook_profile daybook_protocol daybook_ui Qt6::Concurrent)
if(DAYBOOK_NOTIFICATIONS)
  find_package(Qt6 REQUIRED COMPONENTS DBus)
  target_sources(daybook_application PRIVATE platform/notifier.cpp platform/notifier.h)
  target_link_libraries(daybook_application PUBLIC Qt6::DBus)
  target_compile_definitions(daybook_application PUBLIC DAYBOOK_NOTIFICATIONS)
endif()

add_library(daybook_objects OBJECT
  main.cpp
  desktop/reportcommand.cpp desktop/reportcommand.h)
target_link_libraries(daybook_objects PUBLIC daybook_application)
add_executable(daybook WIN32)
target_link_libraries(daybook PRIVATE daybook_objects)

daybook_add_moc(daybook_profile daybook_application)
daybook_isolate_windows_sources(platform/terminal.cpp platform/terminationsignals.cpp profile/singleinstance.cpp)
daybook_use_pch(core daybook_profile)
daybook_use_pch(widgets daybook_application daybook_objects)
