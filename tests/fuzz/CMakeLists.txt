# libFuzzer targets for the parsers of untrusted input. Requires Clang. The generated corpus is kept in the build folder,
# so each run continues from the previous run.
set(coverage -fsanitize-coverage=inline-8bit-counters,pc-table,trace-cmp)
foreach(target daybook_core daybook_formats daybook_protocol daybook_server_http)
  target_compile_options(${target} PRIVATE ${coverage})
endforeach()
foreach(name framing json canonical import)
  add_executable(fuzz_${name} fuzz_${name}.cpp)
  target_link_libraries(fuzz_${name} PRIVATE daybook_options daybook_formats daybook_server_http daybook_protocol Boost::headers)
  target_compile_options(fuzz_${name} PRIVATE ${coverage}) # Beast's parser is header-only.
  target_link_options(fuzz_${name} PRIVATE -fsanitize=fuzzer)
  set_target_properties(fuzz_${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
  set(seeds ${CMAKE_CURRENT_SOURCE_DIR}/corpus/${name})
  if(name STREQUAL import)
    target_link_libraries(fuzz_import PRIVATE zip)
    list(APPEND seeds ${PROJECT_SOURCE_DIR}/tests/models/import/samples ${PROJECT_SOURCE_DIR}/resources/profiles)
  endif()
  add_test(NAME fuzz_${name}
    COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run $<TARGET_FILE:fuzz_${name}> ${CMAKE_BINARY_DIR}/fuzz/${name} ${seeds})
  set_tests_properties(fuzz_${name} PROPERTIES LABELS asan TIMEOUT 600)
  add_dependencies(asan_tests fuzz_${name})
endforeach()
