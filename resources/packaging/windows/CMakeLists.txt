# The resources and install rules of the Windows programs. The run script adds the libraries and builds the installer.
enable_language(RC)

foreach(program daybook daybook-cli)
  configure_file(program.rc.in ${program}.rc @ONLY)
  add_library(${program}_resources OBJECT ${CMAKE_CURRENT_BINARY_DIR}/${program}.rc)
  target_link_libraries(${program} PRIVATE ${program}_resources)
  target_link_options(${program} PRIVATE $<$<BOOL:${MSVC}>:/MANIFEST:NO>) # The resources contain the manifest.
  install(TARGETS ${program} DESTINATION . COMPONENT programs)
endforeach()
install(FILES ${PROJECT_SOURCE_DIR}/LICENSE DESTINATION . RENAME LICENSE.txt COMPONENT programs)
