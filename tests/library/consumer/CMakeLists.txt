# A separate project that uses only the installed library. See ../install.
cmake_minimum_required(VERSION 3.25)
project(consumer LANGUAGES CXX)

find_package(DaybookSync 1.0 REQUIRED)
add_executable(consumer main.cpp)
target_link_libraries(consumer PRIVATE DaybookSync::Client)

# Including all installed headers shows that none of them needs a file that is not installed.
get_target_property(include_folder DaybookSync::Core INTERFACE_INCLUDE_DIRECTORIES)
file(GLOB_RECURSE includes RELATIVE ${include_folder} ${include_folder}/*.h)
list(TRANSFORM includes REPLACE "(.+)" "#include <\\1>\n")
file(WRITE ${CMAKE_CURRENT_BINARY_DIR}/allheaders.cpp ${includes})
target_sources(consumer PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/allheaders.cpp)
