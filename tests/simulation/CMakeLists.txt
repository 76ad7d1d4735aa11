# A deterministic simulation of several devices and a server in one process. It uses failpoints to simulate crashes.
add_executable(daybook-simulation
  accountlifecycle.cpp accountlifecycle.h
  coverage.h
  device.cpp device.h
  expectations.cpp expectations.h
  expectedstate.h
  failpointtargets.h
  fieldchecker.cpp fieldchecker.h
  fieldgenerator.cpp fieldgenerator.h
  foreignkeybackend.cpp foreignkeybackend.h
  main.cpp
  meaningoracle.cpp meaningoracle.h
  operationexchange.cpp operationexchange.h
  recoverychecker.cpp recoverychecker.h
  referencesimulation.cpp referencesimulation.h
  release.cpp release.h
  rollbackinjector.cpp rollbackinjector.h
  scheduler.h
  simulatednetwork.cpp simulatednetwork.h
  simulatedprocess.h
  simulatedserver.cpp simulatedserver.h
  simulateduser.cpp simulateduser.h
  simulation.cpp simulation.h
  siteuser.cpp siteuser.h
  trace.h
  trackersimulation.cpp trackersimulation.h
  trackeruser.cpp trackeruser.h
  trafficchecker.cpp trafficchecker.h
  valuelineage.cpp valuelineage.h
  weightedchoice.h)
target_link_libraries(daybook-simulation PRIVATE
  daybook_service_fixture daybook_client daybook_importexport daybook_protocol daybook_testhooks Qt6::Test)
daybook_use_pch(core daybook-simulation)

# add_simulation(<name> <argument>... [CONFIGURATIONS Full])
function(add_simulation name)
  add_test(NAME ${name} COMMAND daybook-simulation ${ARGN})
  set_tests_properties(${name} PROPERTIES TIMEOUT 1500 LABELS simulation)
endfunction()

# Even seeds roll the server back.
add_simulation(simulation --seeds 16)
add_simulation(simulation_lifecycle --seeds 6 --lifecycle)
add_simulation(simulation_trackers --seeds 8 --trackers)
add_simulation(simulation_references --seeds 9 --references)

# For tests/run --full. --everything fails unless the seeds cover every case that expectations.cpp lists.
add_simulation(simulation_long_1 --seeds 250 --everything CONFIGURATIONS Full)
add_simulation(simulation_long_2 --first-seed 251 --seeds 250 --everything CONFIGURATIONS Full)
add_simulation(simulation_long_lifecycle --seeds 60 --lifecycle CONFIGURATIONS Full)
add_simulation(simulation_long_trackers --seeds 80 --trackers --everything CONFIGURATIONS Full)
add_simulation(simulation_long_references --seeds 150 --references --everything CONFIGURATIONS Full)
set_tests_properties(simulation simulation_long_1 simulation_long_2 PROPERTIES COST 1000) # Start the longest tests first.

# The mutants themselves run in tests/run --full, because each needs a build.
add_test(NAME mutants_apply COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/mutants/run --check)
set_tests_properties(mutants_apply PROPERTIES LABELS simulation)
