# Builds as part of Daybook, or as a separate project against the installed library.
cmake_minimum_required(VERSION 3.25...4.4)
project(inspections LANGUAGES CXX)

find_package(Qt6 6.4 REQUIRED COMPONENTS Widgets)
if(PROJECT_IS_TOP_LEVEL)
  find_package(DaybookSync 3.0 REQUIRED COMPONENTS Widgets)
endif()

add_executable(daybook-inspections main.cpp)
target_link_libraries(daybook-inspections PRIVATE DaybookSync::Widgets)
