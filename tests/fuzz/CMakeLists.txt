# libFuzzer targets (clang only): each reads what strangers send. ctest runs each for a few seconds, DAYBOOK_FUZZ_SECONDS for
# longer; what it learns stays below the build folder and is where the next run begins.
set(coverage -fsanitize-coverage=inline-8bit-counters,pc-table,trace-cmp)
foreach(target daybook_core daybook_protocol daybook_server_http)
  target_compile_options(${target} PRIVATE ${coverage})
endforeach()
foreach(name framing json canonical)
  add_executable(fuzz_${name} fuzz_${name}.cpp)
  target_link_libraries(fuzz_${name} PRIVATE daybook_options daybook_server_http daybook_protocol Boost::headers)
  target_compile_options(fuzz_${name} PRIVATE ${coverage}) # Beast's parser is all headers
  target_link_options(fuzz_${name} PRIVATE -fsanitize=fuzzer)
  set_target_properties(fuzz_${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
  add_test(NAME fuzz_${name}
    COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run $<TARGET_FILE:fuzz_${name}> ${CMAKE_BINARY_DIR}/fuzz/${name} ${CMAKE_CURRENT_SOURCE_DIR}/corpus/${name})
  set_tests_properties(fuzz_${name} PROPERTIES LABELS asan TIMEOUT 600)
  add_dependencies(asan_tests fuzz_${name})
endforeach()
