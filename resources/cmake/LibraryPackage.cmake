# Defines the libraries that other projects link, DaybookSync::Core, ::Management and ::Widgets, and installs them:
#   cmake --install BUILD-FOLDER --component library [--prefix PREFIX]
# They consist of the object files of the internal libraries, but have none of Daybook's compiler options.

set(package_version 3.0.0)

# <DaybookSync/Name> forwards to the header: in the source folder during a build, and next to it when installed.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS publicheaders.txt internalheaders.txt)
file(STRINGS publicheaders.txt lines REGEX "^[a-z]")
foreach(line IN LISTS lines)
  separate_arguments(names UNIX_COMMAND ${line})
  list(POP_FRONT names header)
  cmake_path(GET header FILENAME file_name)
  if(header MATCHES ^widgets/ AND NOT TARGET daybook_widgets)
    continue()
  endif()
  list(APPEND installed_headers ${header})
  foreach(name IN LISTS names)
    file(CONFIGURE OUTPUT include/DaybookSync/${name} CONTENT "#include \"${CMAKE_CURRENT_SOURCE_DIR}/${header}\"\n")
    file(CONFIGURE OUTPUT forwarders/${name} CONTENT "#include \"${file_name}\"\n")
    list(APPEND installed_headers ${CMAKE_CURRENT_BINARY_DIR}/forwarders/${name})
  endforeach()
endforeach()
file(STRINGS internalheaders.txt lines REGEX "^[a-z]")
foreach(line IN LISTS lines)
  separate_arguments(names UNIX_COMMAND ${line})
  list(POP_FRONT names header)
  file(CONFIGURE OUTPUT internal/DaybookSync/${names} CONTENT "#include \"${CMAKE_CURRENT_SOURCE_DIR}/${header}\"\n")
endforeach()
target_include_directories(daybook_options INTERFACE ${CMAKE_CURRENT_BINARY_DIR}/internal ${CMAKE_CURRENT_BINARY_DIR}/include)

# daybook_add_module(<name> <internal library>...)
function(daybook_add_module name)
  set(target DaybookSync${name})
  list(TRANSFORM ARGN REPLACE "(.+)" "$<TARGET_OBJECTS:\\1>" OUTPUT_VARIABLE objects)
  add_library(${target} ${objects})
  add_library(DaybookSync::${name} ALIAS ${target})
  add_dependencies(${target} ${ARGN})
  set_target_properties(${target} PROPERTIES
    EXPORT_NAME ${name} LINKER_LANGUAGE CXX SOVERSION 3 VERSION ${package_version})
  target_compile_features(${target} PUBLIC cxx_std_20)
  target_include_directories(${target} INTERFACE $<BUILD_INTERFACE:${CMAKE_CURRENT_BINARY_DIR}/include>)
  if(DAYBOOK_SANITIZE)
    target_link_options(${target} PUBLIC -fsanitize=${DAYBOOK_SANITIZE})
  endif()
  if(BUILD_SHARED_LIBS)
    string(TOUPPER ${name} macro)
    target_compile_definitions(${target} INTERFACE DAYBOOKSYNC_SHARED)
    foreach(part IN LISTS ARGN)
      target_compile_definitions(${part} PRIVATE DAYBOOKSYNC_SHARED DAYBOOKSYNC_BUILDING_${macro})
    endforeach()
    set_target_properties(${ARGN} PROPERTIES CXX_VISIBILITY_PRESET hidden POSITION_INDEPENDENT_CODE ON)
    if(LINUX)
      set_target_properties(${target} PROPERTIES INSTALL_RPATH $ORIGIN)
      target_link_options(${target} PRIVATE LINKER:--no-undefined)
    endif()
  endif()
  if(DAYBOOK_INSTALL_LIBRARY)
    install(TARGETS ${target} EXPORT ${target} COMPONENT library INCLUDES DESTINATION ${CMAKE_INSTALL_INCLUDEDIR})
    install(EXPORT ${target} NAMESPACE DaybookSync:: DESTINATION ${package_folder} COMPONENT library)
  endif()
endfunction()

if(DAYBOOK_INSTALL_LIBRARY)
  include(CMakePackageConfigHelpers)
  include(GNUInstallDirs)
  set(package_folder ${CMAKE_INSTALL_LIBDIR}/cmake/DaybookSync)
  set(translations_folder ${CMAKE_INSTALL_DATADIR}/daybooksync/translations)
  configure_package_config_file(${CMAKE_CURRENT_LIST_DIR}/DaybookSyncConfig.cmake.in DaybookSyncConfig.cmake
    INSTALL_DESTINATION ${package_folder} PATH_VARS translations_folder NO_CHECK_REQUIRED_COMPONENTS_MACRO NO_SET_AND_CHECK_MACRO)
  write_basic_package_version_file(DaybookSyncConfigVersion.cmake
    VERSION ${package_version} COMPATIBILITY SameMajorVersion)
  install(FILES ${installed_headers} DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/DaybookSync COMPONENT library)
  install(FILES
    ${CMAKE_CURRENT_BINARY_DIR}/DaybookSyncConfig.cmake
    ${CMAKE_CURRENT_BINARY_DIR}/DaybookSyncConfigVersion.cmake
    DESTINATION ${package_folder} COMPONENT library)
endif()

daybook_add_module(Core daybook_core daybook_protocol daybook_store daybook_client)
set_target_properties(DaybookSyncCore PROPERTIES DAYBOOK_INSTALLED_HEADERS "${installed_headers}") # For the reference.
target_link_libraries(DaybookSyncCore PUBLIC Qt6::Core Qt6::Network PRIVATE Qt6::Sql)
if(DAYBOOK_KEYCHAIN)
  target_link_libraries(DaybookSyncCore PRIVATE qt6keychain)
endif()

daybook_add_module(Management daybook_credentials daybook_management)
target_link_libraries(DaybookSyncManagement PUBLIC DaybookSyncCore)

if(TARGET daybook_widgets)
  daybook_add_module(Widgets daybook_widgets)
  target_link_libraries(DaybookSyncWidgets PUBLIC DaybookSyncCore Qt6::Widgets PRIVATE Qt6::Concurrent)
endif()

include(${CMAKE_CURRENT_LIST_DIR}/LibraryTranslations.cmake)
