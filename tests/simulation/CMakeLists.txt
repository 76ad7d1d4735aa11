# The whole system in one process, from one seed. Programs are ended at their crash points.
if(NOT DAYBOOK_CRASH_POINTS)
  return()
endif()

add_executable(daybook-simulation
  device.cpp device.h
  coverage.h
  failpointtargets.h
  expectations.cpp expectations.h
  operationexchange.cpp operationexchange.h
  events.cpp
  expectedstate.h
  userchecks.cpp
  weightedchoice.h
  main.cpp
  simulatednetwork.cpp simulatednetwork.h
  accountlifecycle.cpp accountlifecycle.h
  simulatedprocess.h
  restore.cpp
  scheduler.h
  convergence.cpp
  simulatedserver.cpp simulatedserver.h
  trace.h
  simulateduser.cpp simulateduser.h
  trafficchecker.cpp trafficchecker.h
  simulation.cpp simulation.h)
target_link_libraries(daybook-simulation PRIVATE
  daybook_service_fixture daybook_client daybook_entrystore daybook_protocol daybook_options Qt6::Test)
daybook_use_pch(core daybook-simulation)

# add_simulation(<name> <argument>... [CONFIGURATIONS Full])
function(add_simulation name)
  add_test(NAME ${name} COMMAND daybook-simulation ${ARGN})
  set_tests_properties(${name} PROPERTIES TIMEOUT 1500 LABELS simulation)
endfunction()

add_simulation(simulation --seeds 30)
add_simulation(simulation_passages --seeds 10 --passages)

# For tests/run --full. --everything fails unless the seeds cover every case that expectations.cpp lists.
add_simulation(simulation_long_1 --seeds 250 --everything CONFIGURATIONS Full)
add_simulation(simulation_long_2 --first-seed 251 --seeds 250 --everything CONFIGURATIONS Full)
add_simulation(simulation_long_passages --seeds 60 --passages CONFIGURATIONS Full)
set_tests_properties(simulation simulation_long_1 simulation_long_2 PROPERTIES COST 1000) # Start the longest tests first.

# Seeds that once found defects in discarding and undoing changes.
foreach(seed 10266 1402 2066 2499)
  add_simulation(simulation_found_${seed} --first-seed ${seed})
endforeach()
# A rejected entry overwrote an edit from another device.
add_simulation(simulation_found_10123 --first-seed 10123 --passages)

# add_mutant(<name> <seed> [--passages])
#
# The seed must fail with the mutant and pass without it. README.md explains how to find a new seed.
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
add_mutant(adopted-stays-behind 1 --passages)
add_mutant(unseen-given-up 13 --passages)
add_mutant(moved-in-twice 1 --passages)
add_mutant(restored-server-trusted 3 --passages)
