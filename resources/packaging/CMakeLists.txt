# Install rules, Debian packages and the relocatable archive. To build the packages, run resources/packaging/run.
include(GNUInstallDirs)

# Adds <target>, which compresses <source> to <output> in the build folder.
function(add_compressed_file target source output)
  add_custom_command(OUTPUT ${output} VERBATIM
    COMMAND gzip -9nc ${source} > ${output}
    DEPENDS ${source})
  add_custom_target(${target} ALL DEPENDS ${output})
endfunction()

add_compressed_file(daybook_news ${CMAKE_CURRENT_SOURCE_DIR}/../docs/changelog.md NEWS.gz)

function(install_program program component section)
  install(TARGETS ${program} DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT ${component})
  set(page ${program}.${section}.gz)
  set(source ${CMAKE_CURRENT_SOURCE_DIR}/${program}.${section})
  if(EXISTS ${source}.in) # The program completes the template; see app/platform/manualpage.h.
    set(template ${source}.in)
    set(source ${CMAKE_CURRENT_BINARY_DIR}/${program}.${section})
    add_custom_command(OUTPUT ${source} VERBATIM
      COMMAND ${program} --generate-manual ${template} > ${source}
      DEPENDS ${program} ${template})
  endif()
  add_compressed_file(${program}_manual ${source} ${page})
  add_dependencies(${program}_manual daybook_news) # The release preset builds only the listed targets.
  install(FILES ${CMAKE_CURRENT_BINARY_DIR}/${page} DESTINATION ${CMAKE_INSTALL_MANDIR}/man${section} COMPONENT ${component})
  install(FILES copyright ${CMAKE_CURRENT_BINARY_DIR}/NEWS.gz
    DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/${program} COMPONENT ${component})
  string(TOUPPER ${component} key)
  set(CPACK_DEBIAN_${key}_PACKAGE_NAME ${program} PARENT_SCOPE)
endfunction()

install_program(daybook app 1)
install(FILES org.daybook.Daybook.desktop DESTINATION ${CMAKE_INSTALL_DATADIR}/applications COMPONENT app)
install(FILES org.daybook.Daybook.metainfo.xml DESTINATION ${CMAKE_INSTALL_DATADIR}/metainfo COMPONENT app)
install(FILES ../icons/daybook.svg RENAME org.daybook.Daybook.svg
  DESTINATION ${CMAKE_INSTALL_DATADIR}/icons/hicolor/scalable/apps COMPONENT app)

install_program(daybook-cli cli 1)
install(FILES ${PROJECT_SOURCE_DIR}/app/cli/completion.bash RENAME daybook-cli
  DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions COMPONENT cli)
install(FILES ${PROJECT_SOURCE_DIR}/app/cli/completion.zsh RENAME _daybook-cli
  DESTINATION ${CMAKE_INSTALL_DATADIR}/zsh/vendor-completions COMPONENT cli)

set(CPACK_COMPONENTS_ALL app cli)
if(DAYBOOK_SERVER)
  list(APPEND CPACK_COMPONENTS_ALL server)
  install_program(daybook-server server 8)
  install(FILES daybook-server.service DESTINATION lib/systemd/system COMPONENT server)
  install(FILES daybook-server.conf DESTINATION /etc COMPONENT server)
  install(DIRECTORY examples DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/daybook-server COMPONENT server)
endif()

if(NOT CMAKE_CROSSCOMPILING) # CMake finds runtime dependencies only in native builds.
  include(Archive.cmake)
endif()

# Library packages have other names in each release of a distribution, so a package is specific to its release.
cmake_host_system_information(RESULT system QUERY DISTRIB_INFO)
string(REGEX REPLACE "[^a-z0-9.]" "" CPACK_DEBIAN_PACKAGE_RELEASE "${system_ID}${system_VERSION_ID}")

set(CPACK_GENERATOR DEB TGZ)
set(CPACK_PROJECT_CONFIG_FILE ${CMAKE_CURRENT_SOURCE_DIR}/CPackOptions.cmake)
set(CPACK_PRE_BUILD_SCRIPTS ${CMAKE_CURRENT_SOURCE_DIR}/CPackPreBuild.cmake)
set(CPACK_PACKAGE_FILE_NAME daybook-${PROJECT_VERSION}-linux-${CMAKE_SYSTEM_PROCESSOR})
set(CPACK_PACKAGE_CHECKSUM SHA256)
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_STRIP_FILES ON)
set(CPACK_PACKAGE_CONTACT "The Daybook authors <daybook@localhost>")
set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)

# On Debian 12, Qt reads the proxy settings of GNOME and KDE, and runs PAC scripts, only if these plugins are installed.
set(client_depends
  "libproxy1-plugin-gsettings, libproxy1-plugin-kconfig, libproxy1-plugin-webkit, libqt6sql6-sqlite, tzdata")

set(CPACK_COMPONENT_APP_DESCRIPTION "offline-first tracker for measurements and expenses
Daybook records timestamped values such as weight, blood glucose, meter
readings and expenses. Entries are saved locally and synced between devices
when a network is available. This package contains the desktop application.")
set(CPACK_DEBIAN_APP_PACKAGE_SECTION utils)
set(CPACK_DEBIAN_APP_PACKAGE_DEPENDS "${client_depends}, qt6-svg-plugins | libqt6svg6 (<< 6.5)")
set(CPACK_DEBIAN_APP_PACKAGE_RECOMMENDS "ca-certificates, daybook-cli, qt6-translations-l10n, qt6-wayland")
set(CPACK_DEBIAN_APP_PACKAGE_SUGGESTS daybook-server) # Runs the scenarios of the Sync Inspector.

set(CPACK_COMPONENT_CLI_DESCRIPTION "command-line client for Daybook
Adds, edits, imports, exports and syncs Daybook entries. It can run alongside
the desktop application, and prints JSON and Prometheus metrics for scripts.")
set(CPACK_DEBIAN_CLI_PACKAGE_SECTION utils)
set(CPACK_DEBIAN_CLI_PACKAGE_DEPENDS "${client_depends}")
set(CPACK_DEBIAN_CLI_PACKAGE_RECOMMENDS ca-certificates)
set(CPACK_DEBIAN_CLI_PACKAGE_SUGGESTS daybook) # Draws PDF reports.

set(CPACK_COMPONENT_SERVER_DESCRIPTION "sync server for Daybook
Syncs the entries of each user between their devices. The server stores its
data in an SQLite file, or in a PostgreSQL database that several server
processes can share.")
set(CPACK_DEBIAN_SERVER_PACKAGE_SECTION net)
set(CPACK_DEBIAN_SERVER_PACKAGE_DEPENDS "adduser, tzdata")
set(CPACK_DEBIAN_SERVER_PACKAGE_SUGGESTS postgresql)
set(CPACK_DEBIAN_SERVER_PACKAGE_CONTROL_EXTRA
  ${CMAKE_CURRENT_SOURCE_DIR}/conffiles
  ${CMAKE_CURRENT_SOURCE_DIR}/postinst
  ${CMAKE_CURRENT_SOURCE_DIR}/prerm
  ${CMAKE_CURRENT_SOURCE_DIR}/postrm)
include(CPack)
