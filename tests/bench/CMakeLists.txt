set(CMAKE_AUTOMOC ON)

add_executable(daybook-bench
  benchmarks.h
  capidatabase.cpp capidatabase.h
  commandbenchmark.cpp
  commands.cpp commands.h
  diskusagebenchmark.cpp
  durations.cpp durations.h
  httpload.cpp httpload.h
  idlebenchmark.cpp
  importbenchmark.cpp
  journalbenchmark.cpp
  latencybenchmark.cpp
  leasebenchmark.cpp
  linkbenchmark.cpp
  longpollbenchmark.cpp
  main.cpp
  phonebenchmark.cpp
  programrun.cpp programrun.h
  pullbenchmark.cpp
  pushbenchmark.cpp
  reference.cpp reference.h
  relatedbenchmark.cpp
  report.cpp report.h
  responsivenessbenchmark.cpp
  samples.h
  savebenchmark.cpp
  searchbenchmark.cpp
  serverbenchmark.cpp
  slowlink.cpp slowlink.h
  startupbenchmark.cpp
  statisticsbenchmark.cpp
  storesetup.cpp storesetup.h
  subjectbenchmark.cpp
  syncrunner.cpp syncrunner.h
  testbed.cpp testbed.h
  upgradebenchmark.cpp)
target_link_libraries(daybook-bench PRIVATE daybook_profile daybook_entrystore daybook_client daybook_programs daybook_server_core
  daybook_server_http daybook_server_process Qt6::Network SQLite3::SQLite3)
target_compile_definitions(daybook-bench PRIVATE DAYBOOK_PGBENCH_SCRIPT="${CMAKE_CURRENT_SOURCE_DIR}/operation.pgbench")

# Helper executables that daybook-bench starts and measures as separate processes.
add_executable(daybook-bench-launch launch.cpp)
target_link_libraries(daybook-bench-launch PRIVATE daybook_options)
add_executable(daybook-bench-select selectnewest.cpp)
target_link_libraries(daybook-bench-select PRIVATE daybook_options SQLite3::SQLite3)
add_executable(daybook-bench-window window.cpp)
target_link_libraries(daybook-bench-window PRIVATE daybook_profile daybook_entrystore daybook_items daybook_ui)
add_executable(daybook-bench-stalls
  durations.cpp durations.h
  eventloopmonitor.h
  report.cpp report.h
  samples.h
  stalls.cpp
  storesetup.cpp storesetup.h
  syncrunner.cpp syncrunner.h)
target_link_libraries(daybook-bench-stalls PRIVATE daybook_application)
add_dependencies(daybook-bench
  daybook-bench-launch daybook-bench-select daybook-bench-stalls daybook-bench-window daybook daybook-cli daybook-server)
target_compile_definitions(daybook-bench PRIVATE DAYBOOK_VERSION2_DATA="${PROJECT_SOURCE_DIR}/tests/compatibility/data")
