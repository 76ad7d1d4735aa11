# What the window's and the command line's program share.
add_library(daybook_profile STATIC
  accountchoice.cpp accountchoice.h
  accounts.cpp accounts.h
  credentialstore.cpp credentialstore.h
  datafolder.cpp datafolder.h
  entryfile.cpp entryfile.h
  importfile.cpp importfile.h
  instancelink.cpp instancelink.h
  jsonpieces.cpp jsonpieces.h
  keychain.h
  platform.cpp platform.h
  report.cpp report.h
  sessionend.cpp sessionend.h
  terminationsignals.cpp terminationsignals.h)
target_link_libraries(daybook_profile
  PUBLIC daybook_domain daybook_client Qt6::Core Qt6::Network
  PRIVATE daybook_protocol daybook_store)
if(DAYBOOK_KEYCHAIN)
  find_package(Qt6Keychain QUIET)
  if(NOT Qt6Keychain_FOUND)
    message(FATAL_ERROR "QtKeychain for Qt 6 was not found. Install it, or configure with -DDAYBOOK_KEYCHAIN=OFF.")
  endif()
  target_sources(daybook_profile PRIVATE keychain.cpp)
  target_link_libraries(daybook_profile PRIVATE qt6keychain)
else()
  target_sources(daybook_profile PRIVATE keychain_none.cpp)
endif()

add_subdirectory(cli)

# All of the window's program but its start.
add_library(daybook_application STATIC
  accountrequests.cpp
  accountsession.cpp accountsession.h
  application.cpp application.h
  bulkwork.cpp bulkwork.h
  diagnosticfigures.cpp diagnosticfigures.h
  diagnostics.cpp diagnostics.h
  entryrequests.cpp
  filework.cpp filework.h
  handoverwork.cpp handoverwork.h
  preferences.cpp preferences.h
  sessioncontroller.cpp sessioncontroller.h
  storehelp.cpp storehelp.h
  trendreader.cpp trendreader.h
  workthread.cpp workthread.h)
target_link_libraries(daybook_application PUBLIC
  daybook_profile daybook_store daybook_items daybook_client daybook_protocol daybook_ui)
if(DAYBOOK_NOTIFICATIONS)
  find_package(Qt6 REQUIRED COMPONENTS DBus)
  target_sources(daybook_application PRIVATE notifier.cpp notifier.h)
  target_link_libraries(daybook_application PUBLIC Qt6::DBus)
  target_compile_definitions(daybook_application PUBLIC DAYBOOK_NOTIFICATIONS)
endif()

add_executable(daybook
  guidedtour.cpp guidedtour.h
  main.cpp)
target_link_libraries(daybook PRIVATE daybook_application)

set_target_properties(daybook_profile daybook_application daybook PROPERTIES AUTOMOC ON)
daybook_use_pch(core daybook_profile)
daybook_use_pch(widgets daybook_application daybook)
