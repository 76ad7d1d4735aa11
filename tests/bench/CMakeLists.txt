find_package(SQLite3 REQUIRED)
set(CMAKE_AUTOMOC ON)
set(CMAKE_UNITY_BUILD OFF) # The measurements use the same file-local names.

add_executable(daybook-bench
  capidatabase.cpp capidatabase.h
  capistore.cpp capistore.h
  drain.cpp drain.h
  drains.cpp
  filling.cpp filling.h
  firstrows.cpp
  httpload.cpp httpload.h
  idle.cpp
  latencies.cpp
  leases.cpp
  main.cpp
  measures.h
  pulls.cpp
  report.cpp report.h
  responsiveness.cpp
  samples.h
  saves.cpp
  serverload.cpp
  singles.cpp singles.h
  space.cpp
  statistics.cpp statistics.h
  syncedrows.cpp syncedrows.h)
target_link_libraries(daybook-bench PRIVATE daybook_profile daybook_store daybook_client daybook_programs daybook_server_core
  daybook_server_http daybook_server_process Qt6::Network SQLite::SQLite3)

# What it starts as processes of their own, to be measured from outside.
add_executable(daybook-bench-launch launch.cpp)
target_link_libraries(daybook-bench-launch PRIVATE daybook_options)
add_executable(daybook-bench-select selectnewest.cpp)
target_link_libraries(daybook-bench-select PRIVATE daybook_options SQLite::SQLite3)
add_executable(daybook-bench-window window.cpp)
target_link_libraries(daybook-bench-window PRIVATE daybook_profile daybook_store daybook_items daybook_ui)
add_executable(daybook-bench-stalls
  drain.cpp drain.h
  filling.cpp filling.h
  heartbeat.h
  report.cpp report.h
  samples.h
  stalls.cpp
  statistics.cpp statistics.h)
target_link_libraries(daybook-bench-stalls PRIVATE daybook_application)
add_dependencies(daybook-bench
  daybook-bench-launch daybook-bench-select daybook-bench-stalls daybook-bench-window daybook daybook-cli daybook-server)
