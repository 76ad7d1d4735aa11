# A separate project that uses the library in the way that METHOD names. See ../install.
cmake_minimum_required(VERSION 3.25)
project(consumer LANGUAGES CXX)

add_custom_target(docs) # The library must not define a target with this name.

if(METHOD STREQUAL add_subdirectory)
  add_subdirectory(${DAYBOOK_SOURCE} daybook)
elseif(METHOD STREQUAL FetchContent)
  include(FetchContent)
  FetchContent_Declare(daybook SOURCE_DIR ${DAYBOOK_SOURCE})
  FetchContent_MakeAvailable(daybook)
else()
  find_package(DaybookSync 3.0 REQUIRED COMPONENTS Management Widgets)
endif()
if(CMAKE_UNITY_BUILD OR CMAKE_BUILD_TYPE OR CMAKE_CXX_COMPILER_LAUNCHER OR CMAKE_RUNTIME_OUTPUT_DIRECTORY)
  message(FATAL_ERROR "Daybook has changed the settings of this project.")
endif()

# Including all public headers shows that none of them needs a private one.
file(STRINGS ${DAYBOOK_SOURCE}/sync/publicheaders.txt includes REGEX "^[a-z]")
list(TRANSFORM includes REPLACE "^.* " "")
list(TRANSFORM includes REPLACE "(.+)" "#include <DaybookSync/\\1>\n")
file(WRITE ${CMAKE_CURRENT_BINARY_DIR}/allheaders.h ${includes})

add_executable(consumer main.cpp)
target_include_directories(consumer PRIVATE ${CMAKE_CURRENT_BINARY_DIR})
target_link_libraries(consumer PRIVATE DaybookSync::Management DaybookSync::Widgets)
target_compile_definitions(consumer PRIVATE TRANSLATIONS_DIR="${DaybookSync_TRANSLATIONS_DIR}")
