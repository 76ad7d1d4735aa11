# A toolchain file that selects Clang if it is installed and CXX is not set. Clang compiles Daybook faster than GCC.
if(NOT DEFINED ENV{CXX})
  find_program(CMAKE_CXX_COMPILER NAMES clang++ c++ REQUIRED)
endif()
