# Shortens build times with ccache, a fast linker, lower optimization levels and precompiled headers. None of them is required.

find_program(DAYBOOK_CCACHE ccache DOC "Path of ccache, or OFF")
if(DAYBOOK_CCACHE AND NOT CMAKE_CXX_COMPILER_LAUNCHER AND NOT MSVC)
  # Depend mode avoids a second preprocessor run on a cache miss. Precompiled headers require the other settings; see
  # "Precompiled headers" in the ccache manual.
  set(CMAKE_CXX_COMPILER_LAUNCHER
    ${CMAKE_COMMAND} -E env CCACHE_DEPEND=1 CCACHE_SLOPPINESS=pch_defines,time_macros ${DAYBOOK_CCACHE})
  if(CMAKE_CXX_COMPILER_ID MATCHES Clang)
    target_compile_options(daybook_options INTERFACE "SHELL:-Xclang -fno-pch-timestamp")
  endif()
endif()

if(LINUX AND NOT CMAKE_LINKER_TYPE AND NOT CMAKE_EXE_LINKER_FLAGS MATCHES -fuse-ld)
  include(CheckLinkerFlag)
  foreach(linker mold lld)
    check_linker_flag(CXX -fuse-ld=${linker} DAYBOOK_HAS_${linker})
    if(DAYBOOK_HAS_${linker})
      # Release builds keep the default linker, which supports the compiler's link-time optimization.
      target_link_options(daybook_options INTERFACE $<$<CONFIG:Debug,Quick>:-fuse-ld=${linker}>)
      break()
    endif()
  endforeach()
endif()

# An optimized build spends most of its time in the optimizer, so the code that runs for each record or request gets a
# higher level than the rest. The build type Quick is for app/run and the tests, and Release is for the packages.
if(PROJECT_IS_TOP_LEVEL AND CMAKE_BUILD_TYPE MATCHES "^(Quick|Release)$" AND NOT MSVC)
  set(daybook_hot_targets daybook_client daybook_core daybook_entry daybook_entrystore daybook_importexport daybook_formats daybook_protocol
    daybook_server_core daybook_server_http daybook_store daybook_tracker pch_hot)
  set(hot_level -O2)
  set(other_level -O1)
  if(CMAKE_BUILD_TYPE STREQUAL Quick)
    list(APPEND daybook_hot_targets daybook_items)
    set(hot_level -O1)
    set(other_level -O0)
  endif()
  target_compile_options(daybook_options INTERFACE
    "$<IF:$<IN_LIST:$<TARGET_PROPERTY:NAME>,${daybook_hot_targets}>,${hot_level},${other_level}>")
endif()

# daybook_link_hot_targets_first()
#
# Of all copies of an inline function, mold keeps the first on its command line. This function puts the optimized
# libraries there, so that they do not call unoptimized copies. Call it after defining these libraries.
function(daybook_link_hot_targets_first)
  if(CMAKE_BUILD_TYPE STREQUAL Quick AND DAYBOOK_HAS_mold)
    foreach(target IN LISTS daybook_hot_targets)
      if(TARGET ${target} AND NOT target STREQUAL pch_hot)
        target_link_options(${target} INTERFACE $<TARGET_FILE:${target}>)
      endif()
    endforeach()
  endif()
endfunction()

# daybook_add_moc(<target>...)
#
# Runs moc on the headers in the sources of each target, and compiles the output as one file. AUTOMOC would pass the
# include paths of Qt, and moc would spend nearly all of its time on Qt's headers.
function(daybook_add_moc)
  foreach(target IN LISTS ARGN)
    get_target_property(headers ${target} SOURCES)
    list(FILTER headers INCLUDE REGEX [[\.h$]])
    set(outputs "")
    qt_wrap_cpp(outputs ${headers} OPTIONS --no-notes
      -DDAYBOOKSYNC_EXPORT= -DDAYBOOKSYNC_MANAGEMENT_EXPORT= -DDAYBOOKSYNC_WIDGETS_EXPORT=)
    list(TRANSFORM outputs REPLACE "(.+)" "#include \"\\1\"\n" OUTPUT_VARIABLE lines)
    string(CONCAT content ${lines})
    set(combined ${CMAKE_CURRENT_BINARY_DIR}/moc_${target}.cpp)
    file(CONFIGURE OUTPUT ${combined} CONTENT "${content}" @ONLY)
    set_source_files_properties(${combined} PROPERTIES
      OBJECT_DEPENDS "${outputs}" SKIP_AUTOGEN ON SKIP_UNITY_BUILD_INCLUSION ON)
    target_sources(${target} PRIVATE ${combined})
  endforeach()
endfunction()

# daybook_isolate_windows_sources(<file>...)
#
# Keeps the macros of <windows.h>, which the files include, from the other files of a unity build.
function(daybook_isolate_windows_sources)
  if(WIN32)
    set_source_files_properties(${ARGN} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
  endif()
endfunction()

# daybook_add_pch(<name> LINK <target>... [HEADERS <header>...])
#
# Defines a precompiled header that contains the common Qt Core and standard headers, the value types of the library,
# and HEADERS.
function(daybook_add_pch name)
  if(NOT DAYBOOK_PRECOMPILED_HEADERS)
    return()
  endif()
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "LINK;HEADERS")
  file(CONFIGURE OUTPUT pch_${name}.cpp CONTENT "")
  add_library(pch_${name} OBJECT EXCLUDE_FROM_ALL ${CMAKE_CURRENT_BINARY_DIR}/pch_${name}.cpp)
  target_link_libraries(pch_${name} PRIVATE daybook_options ${arg_LINK})
  target_precompile_headers(pch_${name} PRIVATE
    <QCoreApplication> <QDateTime> <QDir> <QHash> <QLocale> <QLoggingCategory> <QRegularExpression> <QSet> <QThread>
    <QTimer> <QUrl> <QUuid>
    <algorithm> <array> <chrono> <functional> <map> <memory> <optional> <variant> <vector>
    <DaybookSync/Account> <DaybookSync/Query> <DaybookSync/RecordDetails> <DaybookSync/Schema>
    ${arg_HEADERS})
endfunction()

# daybook_use_pch(<name> <target>...)
#
# Compiles the targets with a header that daybook_add_pch() has defined. Do not add -include options to these targets:
# GCC silently ignores a precompiled header that is not the first include.
function(daybook_use_pch name)
  if(DAYBOOK_PRECOMPILED_HEADERS)
    foreach(target IN LISTS ARGN)
      if(target IN_LIST daybook_hot_targets) # The header must have the same optimization level.
        target_precompile_headers(${target} REUSE_FROM pch_hot)
      else()
        target_precompile_headers(${target} REUSE_FROM pch_${name})
      endif()
    endforeach()
  endif()
endfunction()

daybook_add_pch(core LINK Qt6::Core)
daybook_add_pch(hot LINK Qt6::Core)
set(daybook_widget_headers <QApplication> <QBoxLayout> <QComboBox> <QDialog> <QFuture> <QKeyEvent> <QLabel> <QLineEdit>
  <QMainWindow> <QPainter> <QPushButton> <QTreeView> <models/statistics/statistics.h> <models/tracker/trackerlist.h>)
daybook_add_pch(widgets LINK Qt6::Widgets HEADERS ${daybook_widget_headers})
