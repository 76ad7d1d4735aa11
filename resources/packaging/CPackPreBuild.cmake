# Adds the third-party licenses to CPack's staging folder, and makes the archive relocatable.
set(stage ${CPACK_TEMPORARY_DIRECTORY})

# Third-party code that is compiled into the programs, by component.
set(embedded_app /usr/include/boost/version.hpp)
set(embedded_cli /usr/include/boost/version.hpp libcli11-dev)
set(embedded_server ${embedded_cli})

function(collect_licenses)
  execute_process(COMMAND ${CMAKE_CURRENT_LIST_DIR}/collect-licenses ${ARGN} COMMAND_ERROR_IS_FATAL ANY)
endfunction()

if(CPACK_GENERATOR STREQUAL DEB)
  foreach(component IN LISTS CPACK_COMPONENTS_ALL)
    file(GLOB documents ${stage}/${component}/usr/share/doc/*)
    collect_licenses(${documents}/licenses ${embedded_${component}})
  endforeach()
elseif(EXISTS ${stage}/bin/qt.conf)
  file(GLOB libraries RELATIVE ${stage}/lib ${stage}/lib/*)
  file(GLOB plugins RELATIVE ${stage}/plugins ${stage}/plugins/*/*)
  list(TRANSFORM libraries PREPEND ${CPACK_DAYBOOK_LIBRARY_DIR}/)
  list(TRANSFORM plugins PREPEND ${CPACK_DAYBOOK_PLUGIN_DIR}/)
  collect_licenses(${stage}/licenses ${embedded_cli} qt6-translations-l10n ${libraries} ${plugins})

  # INSTALL_RPATH would also change the Debian packages, and CMake cannot add a search path to a copied library.
  file(GLOB files ${stage}/bin/daybook* ${stage}/lib/*)
  execute_process(COMMAND patchelf --set-rpath $ORIGIN/../lib ${files} COMMAND_ERROR_IS_FATAL ANY)
  file(GLOB files ${stage}/plugins/*/*)
  execute_process(COMMAND patchelf --set-rpath $ORIGIN/../../lib ${files} COMMAND_ERROR_IS_FATAL ANY)
endif()
