# Builds daybooksync_LANGUAGE.qm from the library's strings in resources/translations/daybook_LANGUAGE.ts, and sets
# DaybookSync_TRANSLATIONS_DIR to the folder of these files. The variable is empty if they are not built.

if(NOT TARGET Qt6::lrelease)
  message(NOTICE "Building without the translations of DaybookSync (requires Qt Linguist Tools).")
  set(DaybookSync_TRANSLATIONS_DIR "" CACHE INTERNAL "")
  return()
endif()

set(DaybookSync_TRANSLATIONS_DIR ${CMAKE_CURRENT_BINARY_DIR}/translations CACHE INTERNAL "")
file(MAKE_DIRECTORY ${DaybookSync_TRANSLATIONS_DIR})
file(GLOB catalogs CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/resources/translations/daybook_*.ts)
set(translations "")
foreach(catalog IN LISTS catalogs)
  cmake_path(GET catalog STEM name)
  string(REPLACE daybook_ daybooksync_ name ${name})
  set(translation ${DaybookSync_TRANSLATIONS_DIR}/${name}.qm)
  # In a copy of the catalog, lupdate removes the strings that the library does not contain.
  add_custom_command(OUTPUT ${translation} DEPENDS ${catalog} BYPRODUCTS ${name}.ts VERBATIM
    COMMAND Qt6::lconvert -i ${catalog} -o ${name}.ts
    COMMAND Qt6::lupdate -silent -I ${PROJECT_SOURCE_DIR} -extensions cpp,h,ui -locations none -no-obsolete
      ${PROJECT_SOURCE_DIR}/sync -ts ${name}.ts
    COMMAND Qt6::lrelease -silent -nounfinished ${name}.ts -qm ${translation})
  list(APPEND translations ${translation})
endforeach()
add_custom_target(daybooksync_translations DEPENDS ${translations})
add_dependencies(DaybookSyncCore daybooksync_translations)

if(DAYBOOK_INSTALL_LIBRARY)
  install(FILES ${translations} DESTINATION ${translations_folder} COMPONENT library)
endif()
