# An ordinary Qt project, which starts with the sample of the tutorial. ../install derives its variants.
cmake_minimum_required(VERSION 3.25)
project(myapp LANGUAGES CXX)

set(CMAKE_AUTOMOC ON)
find_package(Qt6 6.4 REQUIRED COMPONENTS Widgets)

include(FetchContent)
FetchContent_Declare(daybook GIT_REPOSITORY ${DAYBOOK_URL} GIT_TAG main)
FetchContent_MakeAvailable(daybook)

add_executable(myapp main.cpp)
target_link_libraries(myapp PRIVATE DaybookSync::Widgets)

if(CMAKE_UNITY_BUILD OR CMAKE_BUILD_TYPE OR CMAKE_CXX_COMPILER_LAUNCHER OR CMAKE_RUNTIME_OUTPUT_DIRECTORY OR NOT CMAKE_AUTOMOC)
  message(FATAL_ERROR "Daybook has changed the settings of this project.")
endif()
add_custom_target(docs) # The library must not define a target with this name.

# Including all public headers shows that none of them needs a private one.
file(STRINGS ${DAYBOOK_SOURCE}/sync/publicheaders.txt includes REGEX "^[a-z]")
list(TRANSFORM includes REPLACE "^.* " "")
list(TRANSFORM includes REPLACE "(.+)" "#include <DaybookSync/\\1>\n")
file(WRITE ${CMAKE_CURRENT_BINARY_DIR}/allheaders.h ${includes})

target_include_directories(myapp PRIVATE ${CMAKE_CURRENT_BINARY_DIR})
target_compile_definitions(myapp PRIVATE TRANSLATIONS_DIR="${DaybookSync_TRANSLATIONS_DIR}")
if(USES_MANAGEMENT)
  target_link_libraries(myapp PRIVATE DaybookSync::Management)
  target_compile_definitions(myapp PRIVATE USES_MANAGEMENT)
endif()
