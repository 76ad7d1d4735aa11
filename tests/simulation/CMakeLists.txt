# A deterministic simulation of several devices and a server in one process. It uses failpoints to simulate crashes.
if(NOT DAYBOOK_CRASH_POINTS)
  return()
endif()

add_executable(daybook-simulation
  accountlifecycle.cpp accountlifecycle.h
  coverage.h
  device.cpp device.h
  expectations.cpp expectations.h
  expectedstate.h
  failpointtargets.h
  main.cpp
  operationexchange.cpp operationexchange.h
  scheduler.h
  simulatednetwork.cpp simulatednetwork.h
  simulatedprocess.h
  simulatedserver.cpp simulatedserver.h
  simulateduser.cpp simulateduser.h
  simulation.cpp simulation.h
  trace.h
  trafficchecker.cpp trafficchecker.h
  weightedchoice.h)
target_link_libraries(daybook-simulation PRIVATE
  daybook_service_fixture daybook_client daybook_entrystore daybook_protocol daybook_options Qt6::Test)
daybook_use_pch(core daybook-simulation)

# add_simulation(<name> <argument>... [CONFIGURATIONS Full])
function(add_simulation name)
  add_test(NAME ${name} COMMAND daybook-simulation ${ARGN})
  set_tests_properties(${name} PROPERTIES TIMEOUT 1500 LABELS simulation)
endfunction()

add_simulation(simulation --seeds 30)
add_simulation(simulation_lifecycle --seeds 10 --lifecycle)

# For tests/run --full. --everything fails unless the seeds cover every case that expectations.cpp lists.
add_simulation(simulation_long_1 --seeds 250 --everything CONFIGURATIONS Full)
add_simulation(simulation_long_2 --first-seed 251 --seeds 250 --everything CONFIGURATIONS Full)
add_simulation(simulation_long_lifecycle --seeds 60 --lifecycle CONFIGURATIONS Full)
set_tests_properties(simulation simulation_long_1 simulation_long_2 PROPERTIES COST 1000) # Start the longest tests first.

# Seeds that once found defects in discarding and undoing changes.
foreach(seed 10266 1402 2066 2499)
  add_simulation(simulation_regression_${seed} --first-seed ${seed})
endforeach()
# A rejected entry overwrote an edit from another device.
add_simulation(simulation_regression_10123 --first-seed 10123 --lifecycle)

# add_mutant(<name> <seed> [--lifecycle])
#
# The seed must fail with the mutant and pass without it. resources/docs/contributing.md explains how to find a new seed.
function(add_mutant name seed)
  if(DAYBOOK_MUTANTS)
    add_simulation(mutant_${name} --mutant ${name} --first-seed ${seed} ${ARGN})
  endif()
endfunction()

add_mutant(new-id-per-attempt 1)
add_mutant(merge-by-attempt-count 1)
add_mutant(no-fencing 93)
add_mutant(older-reply-overwrites 3)
add_mutant(base-version-from-pull 2)
add_mutant(reconcile-in-two 1)
add_mutant(lease-without-expiry 1)
add_mutant(foreign-refusal-believed 8)
add_mutant(discard-without-receipt 2)
add_mutant(wrong-owner-sent 1)
add_mutant(cursor-before-page 1)
add_mutant(pull-overwrites-unsynced 2)
add_mutant(adopted-stays-behind 1 --lifecycle)
add_mutant(unseen-given-up 13 --lifecycle)
add_mutant(moved-in-twice 1 --lifecycle)
add_mutant(restored-server-trusted 3 --lifecycle)
