# Builds as part of Daybook if Qt QML is installed, or as a separate project against the installed library.
cmake_minimum_required(VERSION 3.25)
project(todo-qml LANGUAGES CXX)

find_package(Qt6 6.4 REQUIRED COMPONENTS Gui Qml)
if(PROJECT_IS_TOP_LEVEL)
  find_package(DaybookSync 3.0 REQUIRED)
endif()

add_executable(daybook-todo-qml main.cpp types.h)
qt_add_resources(daybook-todo-qml qml PREFIX / FILES Main.qml)
target_link_libraries(daybook-todo-qml PRIVATE DaybookSync::Core Qt6::Gui Qt6::Qml)
