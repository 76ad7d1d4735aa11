# Adds the targets that run Doxygen:
#   daybooksync_docs   writes the reference of the library's public API to <build folder>/reference/html
#   docs               also writes the reference of all modules to <build folder>/docs/html, unless the build has only the
#                      library
find_package(Doxygen QUIET)

# daybook_add_docs(<target> <input>...)
function(daybook_add_docs target)
  if(DOXYGEN_FOUND)
    doxygen_add_docs(${target} ${ARGN} WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
  else()
    add_custom_target(${target} VERBATIM
      COMMAND ${CMAKE_COMMAND} -E echo "Doxygen was not found. Install it, then run CMake again."
      COMMAND ${CMAKE_COMMAND} -E false)
  endif()
endfunction()

set(DOXYGEN_EXTRACT_ALL YES)
set(DOXYGEN_JAVADOC_AUTOBRIEF YES)
set(DOXYGEN_GENERATE_TREEVIEW YES)
set(DOXYGEN_MACRO_EXPANSION YES)
set(DOXYGEN_EXPAND_ONLY_PREDEF YES)
set(DOXYGEN_PREDEFINED Q_SIGNALS=signals Q_SLOTS=slots Q_OBJECT=
  DAYBOOKSYNC_EXPORT= DAYBOOKSYNC_MANAGEMENT_EXPORT= DAYBOOKSYNC_WIDGETS_EXPORT=
  "Q_DECLARE_METATYPE(x)=" "Q_DECLARE_TR_FUNCTIONS(x)="
  "Q_DECLARE_LOGGING_CATEGORY(x)=" "Q_DISABLE_COPY(x)=" "Q_DISABLE_COPY_MOVE(x)=")
set(DOXYGEN_QUIET YES)
set(DOXYGEN_WARN_AS_ERROR FAIL_ON_WARNINGS)

block()
  # Doxygen reads copies of the headers that have the public names. In the list of installed files, each header is
  # followed by the absolute paths of its forwarders.
  set(input ${CMAKE_CURRENT_BINARY_DIR}/include)
  set(script ${PROJECT_SOURCE_DIR}/resources/cmake/ReferenceHeader.cmake)
  get_target_property(files DaybookSyncCore DAYBOOK_INSTALLED_HEADERS)
  set(copies "")
  set(header "")
  foreach(file IN LISTS files)
    if(NOT IS_ABSOLUTE ${file})
      set(header ${PROJECT_SOURCE_DIR}/sync/${file})
    elseif(header)
      cmake_path(GET file FILENAME name)
      set(copy ${input}/DaybookSync/${name})
      add_custom_command(OUTPUT ${copy} DEPENDS ${header} ${script} VERBATIM
        COMMAND ${CMAKE_COMMAND} -DHEADER=${header} -DCOPY=${copy} -P ${script})
      list(APPEND copies ${copy})
      set(header "")
    endif()
  endforeach()
  add_custom_target(daybooksync_docs_input DEPENDS ${copies})

  set(DOXYGEN_PROJECT_NAME DaybookSync)
  set(DOXYGEN_PROJECT_BRIEF "Offline-first storage and synchronization for Qt")
  set(DOXYGEN_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/reference)
  set(DOXYGEN_USE_MDFILE_AS_MAINPAGE ${CMAKE_CURRENT_SOURCE_DIR}/reference.md)
  set(DOXYGEN_EXTENSION_MAPPING no_extension=C++)
  set(DOXYGEN_STRIP_FROM_PATH ${input} ${CMAKE_CURRENT_SOURCE_DIR})
  set(DOXYGEN_STRIP_FROM_INC_PATH ${input})
  set(DOXYGEN_ALIASES [[internal=\private]]) # \internal alone would hide only the comment, and not the declaration.
  set(DOXYGEN_HIDE_FRIEND_COMPOUNDS YES)
  set(DOXYGEN_VERBATIM_HEADERS NO)
  daybook_add_docs(daybooksync_docs ${DOXYGEN_USE_MDFILE_AS_MAINPAGE} ${copies})
  add_dependencies(daybooksync_docs daybooksync_docs_input)
endblock()

if(DAYBOOK_LIBRARY_ONLY)
  add_custom_target(docs)
else()
  set(DOXYGEN_PROJECT_NAME Daybook)
  set(DOXYGEN_PROJECT_BRIEF "Offline-first record keeping with Qt")
  set(DOXYGEN_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/docs)
  set(DOXYGEN_FILE_PATTERNS *.h)
  set(DOXYGEN_STRIP_FROM_INC_PATH ${PROJECT_SOURCE_DIR})
  daybook_add_docs(docs app models sync ui)
endif()
add_dependencies(docs daybooksync_docs)
