# Builds as part of Daybook, or as a separate project that needs only Qt.
cmake_minimum_required(VERSION 3.25...4.4)
project(minimal LANGUAGES CXX)

find_package(Qt6 6.4 REQUIRED COMPONENTS Network Sql Widgets)

# The program without main(), so that a test can link it.
add_library(daybook_minimal STATIC
  badgedelegate.cpp badgedelegate.h
  entrymodel.cpp entrymodel.h
  http.h
  store.cpp store.h
  window.cpp window.h
  worker.cpp worker.h)
target_compile_features(daybook_minimal PUBLIC cxx_std_23)
target_link_libraries(daybook_minimal PUBLIC Qt6::Network Qt6::Sql Qt6::Widgets)
set_target_properties(daybook_minimal PROPERTIES AUTOMOC ON)

add_executable(daybook-minimal main.cpp)
target_link_libraries(daybook-minimal PRIVATE daybook_minimal)
