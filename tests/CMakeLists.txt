find_package(Qt6 6.4 REQUIRED COMPONENTS Test)
find_package(rapidcheck REQUIRED)
# Its headers use std::aligned_storage, which C++23 deprecates. Only Clang reports that in a system header.
target_compile_options(rapidcheck INTERFACE $<$<CXX_COMPILER_ID:Clang>:-Wno-deprecated-declarations>)
if(Qt6_VERSION VERSION_GREATER_EQUAL 6.8) # Its QTRY macros convert the timeout from long to int.
  set_property(TARGET Qt6::Test APPEND PROPERTY INTERFACE_COMPILE_OPTIONS -Wno-conversion)
endif()
include(support/TestGroup.cmake)

# Failpoints and the fast password hash work only in executables that link this library. The tests start such variants
# of the programs, which are in this folder. The programs in bin cannot activate the hooks.
add_library(daybook_testhooks OBJECT support/testhooks.cpp)
target_link_libraries(daybook_testhooks PRIVATE daybook_options INTERFACE daybook_core daybook_protocol)
set(test_programs ${CMAKE_CURRENT_BINARY_DIR})
foreach(program daybook daybook-cli daybook-server)
  if(TARGET ${program})
    add_executable(${program}_with_hooks)
    target_link_libraries(${program}_with_hooks PRIVATE ${program}_objects daybook_testhooks
      $<TARGET_NAME_IF_EXISTS:${program}_resources>)
    set_target_properties(${program}_with_hooks PROPERTIES OUTPUT_NAME ${program} RUNTIME_OUTPUT_DIRECTORY ${test_programs})
  endif()
endforeach()

daybook_test_group(core
  FOLDERS sync/core sync/internal sync/record models/entry models/statistics models/tracker models/import/parsers
  EXCLUDE protocol/
  LINK daybook_formats LABELS asan)
daybook_test_group(protocol FOLDERS sync/internal/protocol LINK daybook_entry daybook_protocol rapidcheck LABELS asan)
daybook_test_group(store
  FOLDERS sync/storage models/recurring models/subjects models/store models/import
  EXCLUDE parsers/
  LINK daybook_importexport daybook_importsettings daybook_items daybook_protocol rapidcheck
  LABELS asan)
# QAbstractItemModelTester needs Qt GUI types.
daybook_test_group(items WIDGETS FOLDERS models/calendar models/items LINK daybook_items LABELS asan)
daybook_test_group(client FOLDERS sync/network sync/account sync/management sync/worker
  LINK daybook_client daybook_entrystore daybook_management daybook_protocol ${CMAKE_DL_LIBS} LABELS asan)

set_tests_properties(tst_earlierzonerules PROPERTIES ENVIRONMENT_MODIFICATION
  "TZ=set:America/New_York;WINEPREFIX=string_append:-new-york") # The processes of a Wine prefix share one time zone.
set_tests_properties(tst_storecrash PROPERTIES TIMEOUT 900) # Starts hundreds of processes.
daybook_rapidcheck_parameters("max_success=1000" tst_protocolproperties)
daybook_rapidcheck_parameters("max_success=30 max_size=40" tst_undoproperties)
daybook_rapidcheck_parameters("max_success=20 max_size=600" tst_queueproperties)

if(NOT WIN32) # The tests of the user interface and the shell scripts assume a Unix system.
  daybook_test_group(ui WIDGETS LINK daybook_ui daybook_client daybook_protocol LABELS asan_long)
  daybook_test_group(bench SOURCES bench/durations.cpp)

  # Noto Sans, the font of many desktops, has taller lines than the font of the other tests.
  set(noto "DAYBOOK_TEST_FONT=Noto Sans")
  foreach(name accessibility entrytableview inspectordock signoutdialog)
    daybook_add_test(ui tst_${name} SUFFIX _noto ENVIRONMENT ${noto})
    daybook_label_tests(debian tst_${name}_noto)
  endforeach()

  # The screen has 1366x768 pixels at 200%, less a taskbar.
  daybook_add_test(ui tst_accessibility SUFFIX _smallscreen)
  daybook_add_test(ui tst_accessibility SUFFIX _smallscreen_noto ENVIRONMENT ${noto})
  daybook_label_tests(debian tst_accessibility_smallscreen_noto)
  set_tests_properties(tst_accessibility_smallscreen tst_accessibility_smallscreen_noto PROPERTIES ENVIRONMENT_MODIFICATION
    QT_QPA_PLATFORM=string_append::configfile=${CMAKE_CURRENT_SOURCE_DIR}/ui/smallscreen.json)

  add_test(NAME run_scripts COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/app/run-scripts)
  add_test(NAME system_update COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/app/system-update ${CMAKE_CXX_COMPILER})
  add_test(NAME layering COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/layering/check)
  add_test(NAME layering_selftest COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/layering/selftest)
  add_test(NAME conformance COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/conformance/run ReferenceServer Variants)
  set_tests_properties(conformance PROPERTIES TIMEOUT 400 PROCESSORS 2)
  add_test(NAME tutorial_snippets COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/library/snippets)
  add_test(NAME tutorial_add_a_field COMMAND_EXPAND_LISTS COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/library/add-a-field
    ${CMAKE_CXX_COMPILER} "$<TARGET_PROPERTY:daybook_entry,INCLUDE_DIRECTORIES>")
  add_test(NAME translations COMMAND ${CMAKE_SOURCE_DIR}/resources/translations/update --check)
  set_tests_properties(translations PROPERTIES ENVIRONMENT LUPDATE=$<TARGET_FILE:Qt6::lupdate>)
endif()

if(NOT DAYBOOK_SERVER)
  message(STATUS "DAYBOOK_SERVER is off: omitting the tests that need the server")
  daybook_test_group(serverless
    FOLDERS app/profile
    TESTS app/tst_importer.cpp integration/tst_cli.cpp integration/tst_clistats.cpp integration/tst_portability.cpp
      integration/tst_terminalescaping.cpp
    SOURCES support/installation.cpp
    LINK daybook_profile daybook_protocol rapidcheck Qt6::Sql
    PROGRAMS daybook-cli)
  set_tests_properties(tst_importer PROPERTIES TIMEOUT 900)
  daybook_rapidcheck_parameters("max_success=10" tst_importer)
  return()
endif()

# Runs daybook-server and PostgreSQL as child processes.
add_library(daybook_server_process STATIC support/postgresqlserver.cpp)
target_link_libraries(daybook_server_process PUBLIC daybook_options Qt6::Network Qt6::Test)
file(GLOB postgresql_folders /usr/lib/postgresql/*/bin)
find_path(DAYBOOK_POSTGRESQL_FOLDER initdb HINTS ${postgresql_folders} PATHS ENV PATH PATH_SUFFIXES bin) # For tests/run --all
target_compile_definitions(daybook_server_process PRIVATE DAYBOOK_POSTGRESQL_FOLDER="${DAYBOOK_POSTGRESQL_FOLDER}")
if(DAYBOOK_SANITIZE MATCHES thread)
  target_sources(daybook_server_process INTERFACE support/tsanclone.cpp)
  set_source_files_properties(support/tsanclone.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
endif()

# Runs the server's request handlers in the test process.
add_library(daybook_service_fixture STATIC app/server/twouserservice.cpp app/server/servicefixture.cpp)
target_link_libraries(daybook_service_fixture PUBLIC daybook_entry daybook_server_core daybook_server_process)
set_target_properties(daybook_service_fixture PROPERTIES AUTOMOC ON)

# Runs daybook and daybook-cli as child processes.
find_library(DAYBOOK_FAKETIME libfaketimeMT.so.1 REQUIRED PATH_SUFFIXES faketime)
add_library(daybook_programs STATIC integration/systemfixture.cpp support/installation.cpp)
target_link_libraries(daybook_programs PUBLIC daybook_server_process Qt6::Sql)
target_compile_definitions(daybook_programs PUBLIC DAYBOOK_FAKETIME="${DAYBOOK_FAKETIME}")

# An HTTP client for a server that is known only by its address.
add_library(daybook_blackbox STATIC blackbox/testuser.cpp blackbox/serverundertest.cpp)
target_link_libraries(daybook_blackbox PUBLIC daybook_server_process)

# Starts PostgreSQL and a given number of server processes for the black-box tests.
add_executable(daybook-servers blackbox/servers.cpp ${PROJECT_SOURCE_DIR}/app/platform/terminationsignals.cpp)
target_link_libraries(daybook-servers PRIVATE daybook_server_process)
set_target_properties(daybook-servers PROPERTIES AUTOMOC ON RUNTIME_OUTPUT_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR})

daybook_use_pch(test_core daybook_server_process daybook_service_fixture daybook_programs daybook_blackbox daybook-servers)

daybook_test_group(server
  FOLDERS app/server
  SOURCES app/server/api/openapidocument.cpp
  LINK daybook_service_fixture daybook_server_options rapidcheck
  PROGRAMS daybook-server
  LABELS asan tsan)
daybook_test_group(blackbox
  LINK daybook_blackbox
  PROGRAMS daybook-server daybook-servers
  LABELS asan tsan)
daybook_test_group(integration WIDGETS
  SOURCES integration/scriptrunner.cpp integration/servercluster.cpp
  EXCLUDE robustness/
  FULL tst_citus tst_deployment
  LINK daybook_programs daybook_blackbox daybook_profile daybook_protocol daybook_server_core daybook_store SQLite3::SQLite3
  PROGRAMS daybook daybook-cli daybook-server)
daybook_test_group(compatibility LINK daybook_programs daybook_profile daybook_protocol PROGRAMS daybook-cli daybook-server)
daybook_test_group(robustness WIDGETS
  FOLDERS integration/robustness
  SOURCES integration/robustness/httpsystem.cpp integration/robustness/inprocesssystem.cpp
  LINK daybook_application daybook_service_fixture SQLite3::SQLite3
  PROGRAMS daybook-server)
if(NOT DAYBOOK_NOTIFICATIONS)
  list(APPEND excluded_tests tst_notifier)
endif()
daybook_test_group(app WIDGETS
  LINK daybook_application daybook_programs daybook_server_http daybook_server_options daybook_service_fixture rapidcheck Qt6::PrintSupport
  PROGRAMS daybook daybook-cli daybook-server
  LABELS asan_long
  EXCLUDE server/ ${excluded_tests})

daybook_test_group(library WIDGETS
  SOURCES ${PROJECT_SOURCE_DIR}/app/examples/todo/todowindow.cpp
  LINK daybook_management daybook_widgets daybook_minimal daybook_server_process
  PROGRAMS daybook-inspections daybook-minimal daybook-server daybook-todo
  EXCLUDE qml/
  LABELS asan_long)
if(Qt6Quick_FOUND)
  daybook_test_group(qml WIDGETS FOLDERS library/qml LINK daybook_client daybook_server_process Qt6::Quick PROGRAMS daybook-todo-qml)
  # The precompiled header lacks the macros of Qt Quick.
  set_target_properties(test_qml PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)
else()
  add_test(NAME tst_qmlexample COMMAND sh -c "echo 'Qt Quick was not found. Install it, and run CMake again.'; false")
endif()
daybook_label_tests(slow tst_qmlexample)
# tst_readme includes the C++ sample of the README.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/README.md)
file(READ ${PROJECT_SOURCE_DIR}/README.md readme)
string(REGEX MATCH "```cpp([^`]*)```" readme_sample "${readme}")
file(CONFIGURE OUTPUT readme/readmesample.inc CONTENT "@CMAKE_MATCH_1@" @ONLY)
target_include_directories(test_library PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/readme)
if(NOT DAYBOOK_SANITIZE) # A separate project may use a compiler with another sanitizer runtime.
  add_test(NAME library_install COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/library/install ${CMAKE_BINARY_DIR})
  set_tests_properties(library_install PROPERTIES ENVIRONMENT "CXX=${CMAKE_CXX_COMPILER};CXXFLAGS=" PROCESSORS 2 LABELS slow)
endif()

# SQLite and PostgreSQL must behave identically. The first variants cover the driver and the locking, and the others
# run in tests/run --full.
foreach(name apitokens batch changefeed entryrequest idempotency pairinglimits phonefigures phones quota readings registration
    revocation servermigrations)
  daybook_add_test(server tst_${name} SUFFIX _postgresql ENVIRONMENT DAYBOOK_TEST_POSTGRESQL=1)
endforeach()
foreach(name accessmatrix collections exactcontent idempotencyproperties recordcommands retentionjob serverintegrity sessions
    webhooks)
  daybook_add_test(server tst_${name} SUFFIX _postgresql ENVIRONMENT DAYBOOK_TEST_POSTGRESQL=1 CONFIGURATIONS Full)
endforeach()
foreach(name blackboxcollections blackboxidempotency blackboxvalidation)
  set(subject "DAYBOOK_SUBJECT=exec $<TARGET_FILE:daybook-servers>")
  daybook_add_test(blackbox tst_${name} SUFFIX _postgresql_2 ENVIRONMENT "${subject} 2")
  daybook_add_test(blackbox tst_${name} SUFFIX _postgresql_1 ENVIRONMENT "${subject} 1" CONFIGURATIONS Full)
  daybook_add_test(blackbox tst_${name} SUFFIX _citus ENVIRONMENT "${subject} 2" DAYBOOK_TEST_CITUS=1 CONFIGURATIONS Full)
  list(APPEND citus_tests tst_${name}_citus)
endforeach()
add_test(NAME conformance_sqlite COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/conformance/run DaybookServer)
add_test(NAME conformance_postgresql_2 COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/conformance/run DaybookCluster)
set_tests_properties(conformance_sqlite conformance_postgresql_2 PROPERTIES
  TIMEOUT 400
  ENVIRONMENT "DAYBOOK_SERVER_PROGRAM=${test_programs}/daybook-server;DAYBOOK_CLUSTER_PROGRAM=$<TARGET_FILE:daybook-servers>"
  FAIL_REGULAR_EXPRESSION "skipped=")
daybook_add_test(server tst_distributionkeys SUFFIX _citus ENVIRONMENT DAYBOOK_TEST_CITUS=1)
if(NOT EXISTS ${DAYBOOK_POSTGRESQL_FOLDER}/../lib/citus.so) # CTest lists these tests as not run.
  message(STATUS "Citus is not installed: its tests will not run")
  set_tests_properties(tst_citus tst_distributionkeys_citus ${citus_tests} PROPERTIES DISABLED ON)
endif()

# Overwrite freed memory, because AddressSanitizer does not see a use after free within Qt.
set_property(TEST tst_accountmanagement APPEND PROPERTY ENVIRONMENT_MODIFICATION
  GLIBC_TUNABLES=set:glibc.malloc.perturb=165:glibc.malloc.tcache_count=0)

# This test checks the cost of password hashing, which the test presets lower.
set_tests_properties(tst_service PROPERTIES ENVIRONMENT_MODIFICATION DAYBOOK_TEST_FAST_PASSWORD_HASH=unset:)

# This test imports each sample five times, which takes minutes with sanitizers.
set_tests_properties(tst_importer PROPERTIES TIMEOUT 900)
# Most cases of these tests start a server and clients, or a window, which takes minutes on a busy machine.
set_tests_properties(tst_featureactions tst_household tst_trackertasks PROPERTIES TIMEOUT 900)
# Each case of this test starts three database servers.
set_tests_properties(tst_citus PROPERTIES TIMEOUT 900)

daybook_rapidcheck_parameters("max_success=10" tst_importer)
daybook_rapidcheck_parameters("max_success=6" tst_typingproperties)
daybook_rapidcheck_parameters("max_success=60 max_size=12" tst_idempotencyproperties tst_idempotencyproperties_postgresql)

add_test(NAME inactive_hooks
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/app/inactive-hooks ${CMAKE_RUNTIME_OUTPUT_DIRECTORY} ${test_programs})
add_test(NAME scenarios COMMAND daybook --data ${CMAKE_CURRENT_BINARY_DIR}/config --scenario all)

if(DAYBOOK_KEYCHAIN AND DAYBOOK_NOTIFICATIONS AND NOT DAYBOOK_SANITIZE) # libsecret and GLib are not instrumented.
  add_test(NAME desktop_services CONFIGURATIONS Full
    COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/desktop/run ${CMAKE_RUNTIME_OUTPUT_DIRECTORY} ${CMAKE_CURRENT_BINARY_DIR}/desktop)
  set_tests_properties(desktop_services PROPERTIES TIMEOUT 400)
endif()

add_test(NAME patroni CONFIGURATIONS Full
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/deployment/patroni ${CMAKE_RUNTIME_OUTPUT_DIRECTORY} ${DAYBOOK_POSTGRESQL_FOLDER})
set_tests_properties(patroni PROPERTIES TIMEOUT 900 PROCESSORS 2)

add_test(NAME web COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/app/server/web/run ${test_programs})
add_test(NAME web_webkit COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/app/server/web/run ${test_programs})
set_tests_properties(web_webkit PROPERTIES ENVIRONMENT DAYBOOK_BROWSER=webkit)
set_tests_properties(web web_webkit PROPERTIES TIMEOUT 1500 PROCESSORS 2 COST 1000) # Start the longest tests first.
add_test(NAME web_types COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/app/server/web/check-types)

add_test(NAME desktop_proxy COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/desktop/proxy ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
add_test(NAME completion COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/integration/completion ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
add_test(NAME tutorial_commands COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/library/commands ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
# The container image and the tutorial use this configuration. A library that it omits would otherwise fail only at the link step.
add_test(NAME server_only COMMAND ${CMAKE_COMMAND} --fresh -S ${PROJECT_SOURCE_DIR} -B server-only -G ${CMAKE_GENERATOR}
  -DCMAKE_CXX_COMPILER=${CMAKE_CXX_COMPILER} "-DCMAKE_PREFIX_PATH=${CMAKE_PREFIX_PATH}" -DDAYBOOK_SERVER_ONLY=ON
  -DCMAKE_LINK_LIBRARIES_ONLY_TARGETS=ON)
add_test(NAME packaging COMMAND ${CMAKE_SOURCE_DIR}/resources/packaging/check ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})

set(check_version3 ${CMAKE_CURRENT_SOURCE_DIR}/compatibility/version3/check ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
add_test(NAME version3 COMMAND ${check_version3} Files Sqlite)
add_test(NAME version3_postgresql COMMAND ${check_version3} Postgresql)
add_test(NAME version3_rowids COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/compatibility/version3/rowids ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
set(check_earlier ${CMAKE_CURRENT_SOURCE_DIR}/compatibility/earlier/check ${test_programs})
add_test(NAME upgrade COMMAND ${check_earlier} Files Sqlite)
add_test(NAME upgrade_postgresql COMMAND ${check_earlier} Postgresql)
set_tests_properties(version3 version3_postgresql version3_rowids upgrade upgrade_postgresql PROPERTIES
  TIMEOUT 400
  ENVIRONMENT "DAYBOOK_FAKETIME=${DAYBOOK_FAKETIME};DAYBOOK_POSTGRESQL_FOLDER=${DAYBOOK_POSTGRESQL_FOLDER}")

add_subdirectory(bench EXCLUDE_FROM_ALL)
add_subdirectory(simulation)
if(DAYBOOK_FUZZ)
  add_subdirectory(fuzz)
endif()

# tests/run leaves the tests with these labels to tests/run --all.
daybook_label_tests(slow tst_accountlifecycle tst_diskfailures tst_featureactions tst_household tst_importcases tst_importer tst_shareddevice tst_typingproperties)
set_tests_properties(tst_featureactions tst_household tst_minimalexample tst_trackertasks PROPERTIES COST 500) # Start long tests first.
get_directory_property(postgresql_tests TESTS)
list(FILTER postgresql_tests INCLUDE REGEX "^tst_.+_(postgresql|citus)")
daybook_label_tests(postgresql ${postgresql_tests} conformance_postgresql_2 tst_checkcommand tst_copycommand tst_databasetimeout
  tst_distributionkeys tst_servercluster tst_serverfailover tst_serverrollback upgrade_postgresql version3_postgresql)
# conda-forge lacks the tools for the phone page, PgBouncer, desktop-file-utils and a Qt with libproxy. Only Debian gets zsh.
daybook_label_tests(debian web web_webkit web_types tst_postgresql packaging desktop_proxy completion)

# A test in a folder without a group would never run.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS tst_*.cpp)
foreach(source IN LISTS sources)
  cmake_path(GET source STEM name)
  if(NOT TEST ${name} AND NOT name IN_LIST excluded_tests)
    message(FATAL_ERROR "${source} is not built. Add its folder to a daybook_test_group().")
  endif()
endforeach()
