# CPack reads this file once for each generator.
if(CPACK_GENERATOR STREQUAL TGZ AND CPACK_INSTALL_CMAKE_PROJECTS)
  list(TRANSFORM CPACK_INSTALL_CMAKE_PROJECTS REPLACE "^ALL$" archive) # The component; see Archive.cmake.
  set(CPACK_PACKAGING_INSTALL_PREFIX /)
endif()
