# Installs the client libraries and their headers as the CMake package DaybookSync:
#   cmake --install BUILD-FOLDER --component library [--prefix PREFIX]
include(CMakePackageConfigHelpers)
include(GNUInstallDirs)

set(include_folder ${CMAKE_INSTALL_INCLUDEDIR}/DaybookSync)
set(package_folder ${CMAKE_INSTALL_LIBDIR}/cmake/DaybookSync)

target_compile_features(daybook_core PUBLIC cxx_std_20)
set(libraries Core Protocol Store Client)
if(TARGET daybook_widgets)
  list(APPEND libraries Widgets)
  install(FILES widgets/syncbadgedelegate.h widgets/syncinspector.h DESTINATION ${include_folder}/sync/widgets COMPONENT library)
endif()
foreach(name IN LISTS libraries)
  string(TOLOWER daybook_${name} target)
  add_library(DaybookSync::${name} ALIAS ${target})
  set_target_properties(${target} PROPERTIES EXPORT_NAME ${name})
  install(TARGETS ${target} EXPORT DaybookSync COMPONENT library INCLUDES DESTINATION ${include_folder})
endforeach()
install(DIRECTORY client core inspection protocol queue record sql store DESTINATION ${include_folder}/sync COMPONENT library
  FILES_MATCHING PATTERN *.h)

configure_file(package/DaybookSyncConfig.cmake.in DaybookSyncConfig.cmake @ONLY)
write_basic_package_version_file(DaybookSyncConfigVersion.cmake COMPATIBILITY SameMajorVersion)
install(FILES
  ${CMAKE_CURRENT_BINARY_DIR}/DaybookSyncConfig.cmake
  ${CMAKE_CURRENT_BINARY_DIR}/DaybookSyncConfigVersion.cmake
  DESTINATION ${package_folder} COMPONENT library)
install(EXPORT DaybookSync NAMESPACE DaybookSync:: FILE DaybookSyncTargets.cmake
  DESTINATION ${package_folder} COMPONENT library)
