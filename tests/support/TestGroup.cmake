# Functions that build the QtTest classes and register them with CTest.

if(WIN32)
  add_compile_definitions(Q_OS_WIN=) # For moc, which does not read the Qt headers here.
endif()

# <QTest> depends on the Qt modules that a target links, so there is one precompiled header for each set of modules.
set(test_core_modules Qt6::Test Qt6::Network)
set(test_widgets_modules Qt6::Test Qt6::Network Qt6::Widgets)
set(headers <QJsonArray> <QJsonDocument> <QJsonObject> <QProcess> <QSignalSpy> <QTcpServer> <QTcpSocket> <QTest>)
daybook_add_pch(test_core LINK ${test_core_modules} HEADERS ${headers})
daybook_add_pch(test_widgets LINK ${test_widgets_modules} HEADERS ${headers} ${daybook_widget_headers})

# Each of these targets builds the tests that have the corresponding label. CI runs only the label asan, and
# tests/run --full the others.
add_custom_target(asan_tests)
add_custom_target(asan_long_tests)
add_custom_target(tsan_tests)

# daybook_test_group(<group> [WIDGETS] [FOLDERS <folder>...] [TESTS <file>...] [SOURCES <file>...] [LINK <target>...]
#                    [PROGRAMS <target>...] [LABELS <asan|asan_long|tsan>...] [EXCLUDE <regex>...] [FULL <test>...])
#
# Builds SOURCES and the tst_*.cpp files below FOLDERS into the executable test_<group>, with one CTest entry for each
# tst_ file. FOLDERS defaults to <group>. EXCLUDE is matched against the path of each file, relative to its FOLDERS item.
# TESTS adds tst_ files from other folders.
# WIDGETS runs the tests with a QApplication. PROGRAMS are the executables that the tests start.
# The tests listed in FULL run only in tests/run --full.
function(daybook_test_group group)
  cmake_parse_arguments(PARSE_ARGV 1 arg "WIDGETS" "" "FOLDERS;TESTS;SOURCES;LINK;PROGRAMS;LABELS;EXCLUDE;FULL")
  set(target test_${group})
  set(kind test_core)
  if(arg_WIDGETS)
    set(kind test_widgets)
  endif()

  add_executable(${target} support/testmain.cpp ${arg_SOURCES})
  target_link_libraries(${target} PRIVATE daybook_options daybook_testhooks ${${kind}_modules} ${arg_LINK})
  target_include_directories(${target} PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/moc)
  set_target_properties(${target} PROPERTIES
    RUNTIME_OUTPUT_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR}
    LABELS "${arg_LABELS}")
  daybook_use_pch(${kind} ${target})
  foreach(program IN LISTS arg_PROGRAMS)
    if(TARGET ${program}_with_hooks)
      set(program ${program}_with_hooks)
    endif()
    add_dependencies(${target} ${program})
  endforeach()
  foreach(label IN LISTS arg_LABELS)
    add_dependencies(${label}_tests ${target})
  endforeach()

  if(NOT arg_FOLDERS)
    set(arg_FOLDERS ${group})
  endif()
  foreach(dir IN LISTS arg_FOLDERS)
    file(GLOB_RECURSE files CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR}/${dir} ${dir}/tst_*.cpp)
    foreach(regex IN LISTS arg_EXCLUDE)
      list(FILTER files EXCLUDE REGEX ${regex})
    endforeach()
    list(TRANSFORM files PREPEND ${CMAKE_CURRENT_SOURCE_DIR}/${dir}/)
    list(APPEND test_files ${files})
  endforeach()

  foreach(source IN LISTS test_files arg_TESTS)
    cmake_path(GET source STEM name)
    # Unlike AUTOMOC, this runs moc without the include paths, so moc does not parse the Qt headers.
    set(moc ${CMAKE_CURRENT_BINARY_DIR}/moc/${name}.moc)
    qt_generate_moc(${source} ${moc})
    target_sources(${target} PRIVATE ${source} ${moc})
    if(name MATCHES properties$) # RapidCheck templates would slow down the rebuild of the other files in the batch.
      set_source_files_properties(${source} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
    endif()
    if(name IN_LIST arg_FULL)
      daybook_add_test(${group} ${name} CONFIGURATIONS Full)
    else()
      daybook_add_test(${group} ${name})
    endif()
  endforeach()
endfunction()

# daybook_add_test(<group> <name> [SUFFIX <suffix>] [ENVIRONMENT <variable=value>...] [CONFIGURATIONS Full])
#
# Adds the CTest entry <name><suffix>, which runs the class in <name>.cpp. A skipped test function fails it.
function(daybook_add_test group name)
  cmake_parse_arguments(PARSE_ARGV 2 arg "" "SUFFIX" "ENVIRONMENT;CONFIGURATIONS")
  get_target_property(labels test_${group} LABELS)
  list(APPEND labels ${group})
  list(APPEND arg_ENVIRONMENT QT_QPA_PLATFORM=offscreen LC_ALL=C.UTF-8 XDG_CONFIG_HOME=${CMAKE_CURRENT_BINARY_DIR}/config)
  list(APPEND arg_ENVIRONMENT GIO_USE_NETWORK_MONITOR=base) # The default monitor reports a reconnection at start.
  if(WIN32)
    list(APPEND arg_ENVIRONMENT TZ=Europe/Berlin) # Sets the system time zone of Wine; see timezone.h.
  endif()
  add_test(NAME ${name}${arg_SUFFIX} COMMAND test_${group} ${name} CONFIGURATIONS ${arg_CONFIGURATIONS})
  set_tests_properties(${name}${arg_SUFFIX} PROPERTIES
    TIMEOUT 400
    ENVIRONMENT "${arg_ENVIRONMENT}"
    LABELS "${labels}"
    FAIL_REGULAR_EXPRESSION "SKIP   :")
endfunction()

# daybook_label_tests(<label> <test>...)
function(daybook_label_tests label)
  set_property(TEST ${ARGN} APPEND PROPERTY LABELS ${label})
endfunction()

# daybook_rapidcheck_parameters(<parameters> <test>...)
#
# Appends to the RC_PARAMS environment variable of the tests, so that the caller of CTest can still pass a seed.
function(daybook_rapidcheck_parameters parameters)
  set_tests_properties(${ARGN} PROPERTIES ENVIRONMENT_MODIFICATION "RC_PARAMS=string_append: ${parameters}")
endfunction()
