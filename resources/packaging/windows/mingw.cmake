# CMake toolchain for 64-bit Windows with Debian's MinGW. The run script installs the dependencies in DAYBOOK_MINGW_PREFIX.
set(CMAKE_SYSTEM_NAME Windows)
set(CMAKE_SYSTEM_PROCESSOR x86_64)
set(CMAKE_C_COMPILER x86_64-w64-mingw32-gcc-posix)
set(CMAKE_CXX_COMPILER x86_64-w64-mingw32-g++-posix)
set(CMAKE_RC_COMPILER x86_64-w64-mingw32-windres)
# Unity builds exceed the section limit of ordinary object files.
set(CMAKE_CXX_FLAGS_INIT "-Wa,-mbig-obj -fno-keep-inline-dllexport")

cmake_path(SET DAYBOOK_MINGW_PREFIX NORMALIZE ${CMAKE_CURRENT_LIST_DIR}/../../../build/windows/prefix)
list(APPEND CMAKE_FIND_ROOT_PATH ${DAYBOOK_MINGW_PREFIX} /usr/x86_64-w64-mingw32)
set(CMAKE_FIND_ROOT_PATH_MODE_PROGRAM NEVER)
set(CMAKE_FIND_ROOT_PATH_MODE_LIBRARY ONLY)
set(CMAKE_FIND_ROOT_PATH_MODE_INCLUDE ONLY)
set(CMAKE_FIND_ROOT_PATH_MODE_PACKAGE ONLY)
set(ENV{PKG_CONFIG_LIBDIR} ${DAYBOOK_MINGW_PREFIX}/lib/pkgconfig:/usr/x86_64-w64-mingw32/lib/pkgconfig)

set(QT_HOST_PATH /usr CACHE PATH "Prefix of moc and the other Qt tools")
set(QT_HOST_PATH_CMAKE_DIR /usr/lib/${CMAKE_HOST_SYSTEM_PROCESSOR}-linux-gnu/cmake CACHE PATH "CMake files of the Qt tools")
