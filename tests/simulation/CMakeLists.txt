# The whole system in one process, from one seed. Programs are ended at their crash points.
if(NOT DAYBOOK_CRASH_POINTS)
  return()
endif()

add_executable(daybook-simulation
  computer.cpp computer.h
  coverage.h
  crashes.h
  expectations.cpp expectations.h
  frames.cpp frames.h
  happenings.cpp
  ledger.h
  looking.cpp
  lot.h
  main.cpp
  network.cpp network.h
  passage.cpp passage.h
  process.h
  restoring.cpp
  schedule.h
  settling.cpp
  simulatedserver.cpp simulatedserver.h
  story.h
  user.cpp user.h
  witness.cpp witness.h
  world.cpp world.h)
target_link_libraries(daybook-simulation PRIVATE
  daybook_service_fixture daybook_client daybook_store daybook_protocol daybook_options Qt6::Test)
daybook_use_pch(core daybook-simulation)

# What has to be met on the way is in expectations.cpp.
add_test(NAME simulation COMMAND daybook-simulation --seeds 250 --everything)
add_test(NAME simulation_more COMMAND daybook-simulation --first-seed 251 --seeds 250 --everything)
add_test(NAME simulation_passages COMMAND daybook-simulation --seeds 60 --passages)
set(simulations simulation simulation_more simulation_passages)
# Found once, all about changes that were given up: the request came after that, what it had brought back was shown, the
# second receipt brought it back, redo was in conflict with oneself.
foreach(seed 10266 1402 2066 2499)
  add_test(NAME simulation_found_${seed} COMMAND daybook-simulation --first-seed ${seed})
  list(APPEND simulations simulation_found_${seed})
endforeach()

# What another computer had made of a refused entry was written over unseen.
add_test(NAME simulation_found_10123 COMMAND daybook-simulation --first-seed 10123 --passages)
list(APPEND simulations simulation_found_10123)

# Each mistake has to be noticed within the same seeds.
if(DAYBOOK_MUTANTS)
  foreach(mutant
      new-id-per-attempt merge-by-attempt-count no-fencing older-reply-overwrites base-version-from-pull reconcile-in-two
      lease-without-expiry foreign-refusal-believed discard-without-receipt wrong-owner-sent
      cursor-before-page pull-overwrites-unsynced)
    add_test(NAME mutant_${mutant} COMMAND daybook-simulation --seeds 500 --mutant ${mutant})
    list(APPEND simulations mutant_${mutant})
  endforeach()
  foreach(mutant adopted-stays-behind unseen-given-up moved-in-twice restored-server-trusted)
    add_test(NAME mutant_${mutant} COMMAND daybook-simulation --seeds 500 --passages --mutant ${mutant})
    list(APPEND simulations mutant_${mutant})
  endforeach()
endif()
set_tests_properties(${simulations} PROPERTIES TIMEOUT 1500)
set_tests_properties(simulation simulation_more PROPERTIES COST 1000) # the longest begin first
