# Defines daybook_options, which every target links: definitions, warnings, sanitizers and hardening.
add_library(daybook_options INTERFACE)
target_include_directories(daybook_options INTERFACE ${PROJECT_SOURCE_DIR})
target_compile_definitions(daybook_options INTERFACE
  QT_NO_CAST_FROM_ASCII QT_NO_CAST_TO_ASCII QT_NO_KEYWORDS QT_NO_FOREACH DAYBOOK_SHORT_MACROS
  DAYBOOK_VERSION="${PROJECT_VERSION}")

# The remaining options use GCC and Clang syntax.
if(MSVC)
  return()
endif()

target_compile_options(daybook_options INTERFACE -Wall -Wextra -Wpedantic -Wconversion -Wnon-virtual-dtor)
if(CMAKE_CXX_COMPILER_ID STREQUAL Clang AND CMAKE_CXX_COMPILER_VERSION VERSION_GREATER_EQUAL 22)
  target_compile_options(daybook_options INTERFACE -Wno-c2y-extensions) # TRY needs __COUNTER__, which all compilers have.
endif()
if(NOT CMAKE_UNITY_BUILD)
  target_compile_options(daybook_options INTERFACE -Wshadow)
elseif(CMAKE_CXX_COMPILER_ID STREQUAL GNU)
  # In a unity build, local names shadow the file-scope names of other files, and GCC treats the included sources as
  # headers. It also reports false positives for std::optional. The nounity preset keeps these warnings.
  target_compile_options(daybook_options INTERFACE -Wshadow=local -Wno-subobject-linkage -Wno-maybe-uninitialized)
endif()

if(DAYBOOK_SANITIZE)
  target_compile_options(daybook_options INTERFACE
    -fsanitize=${DAYBOOK_SANITIZE} -fno-sanitize-recover=all -fno-omit-frame-pointer)
  target_link_options(daybook_options INTERFACE -fsanitize=${DAYBOOK_SANITIZE})
endif()

# Hardening, verified by resources/packaging/check-hardening. _FORTIFY_SOURCE requires optimization.
set(optimized $<CONFIG:Release,RelWithDebInfo,MinSizeRel>)
set(hardened $<OR:${optimized},$<CONFIG:Quick>>)
target_compile_options(daybook_options INTERFACE $<${hardened}:-fstack-protector-strong>)
if(NOT CMAKE_CXX_FLAGS MATCHES _FORTIFY_SOURCE) # Keep a level that the packager has chosen.
  target_compile_options(daybook_options INTERFACE "$<${optimized}:-U_FORTIFY_SOURCE;-D_FORTIFY_SOURCE=2>")
endif()
if(LINUX)
  target_link_options(daybook_options INTERFACE "$<${hardened}:LINKER:-z,relro,-z,now>")
endif()
