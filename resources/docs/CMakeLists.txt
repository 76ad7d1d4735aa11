# Adds the target "docs", which writes the API reference to <build folder>/docs/html.
find_package(Doxygen QUIET)
if(NOT DOXYGEN_FOUND)
  add_custom_target(docs VERBATIM
    COMMAND ${CMAKE_COMMAND} -E echo "Doxygen was not found. Install it, then run CMake again."
    COMMAND ${CMAKE_COMMAND} -E false)
  return()
endif()

set(DOXYGEN_PROJECT_NAME Daybook)
set(DOXYGEN_PROJECT_BRIEF "Offline-first record keeping with Qt")
set(DOXYGEN_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/docs)
set(DOXYGEN_FILE_PATTERNS *.h)
set(DOXYGEN_STRIP_FROM_INC_PATH ${PROJECT_SOURCE_DIR})
set(DOXYGEN_EXTRACT_ALL YES)
set(DOXYGEN_JAVADOC_AUTOBRIEF YES)
set(DOXYGEN_GENERATE_TREEVIEW YES)
set(DOXYGEN_MACRO_EXPANSION YES)
set(DOXYGEN_EXPAND_ONLY_PREDEF YES)
set(DOXYGEN_PREDEFINED Q_SIGNALS=signals Q_SLOTS=slots Q_OBJECT= "Q_DECLARE_METATYPE(x)=" "Q_DECLARE_TR_FUNCTIONS(x)="
  "Q_DECLARE_LOGGING_CATEGORY(x)=" "Q_DISABLE_COPY(x)=" "Q_DISABLE_COPY_MOVE(x)=")
set(DOXYGEN_QUIET YES)
set(DOXYGEN_WARN_AS_ERROR FAIL_ON_WARNINGS)
doxygen_add_docs(docs app models sync ui WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
