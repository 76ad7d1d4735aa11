# Install rules of the relocatable archive. Only CPack installs this component, so other builds do not need the plugins.
set(archive COMPONENT archive EXCLUDE_FROM_ALL)

install(TARGETS daybook daybook-cli RUNTIME_DEPENDENCY_SET bundled DESTINATION bin ${archive})
if(DAYBOOK_SERVER)
  install(TARGETS daybook-server RUNTIME_DEPENDENCY_SET bundled DESTINATION bin ${archive})
endif()
install(FILES qt.conf DESTINATION bin ${archive})
install(FILES ../../LICENSE DESTINATION . ${archive})
install(FILES org.daybook.Daybook.desktop DESTINATION share/applications ${archive})
install(FILES ../icons/daybook.svg RENAME org.daybook.Daybook.svg DESTINATION share/icons/hicolor/scalable/apps ${archive})
install(DIRECTORY ${QT6_INSTALL_PREFIX}/${QT6_INSTALL_TRANSLATIONS}/ DESTINATION translations ${archive} FILES_MATCHING PATTERN qtbase_*)

# Qt deploys plugins on Linux only since version 6.5.
set(CPACK_DAYBOOK_PLUGIN_DIR ${QT6_INSTALL_PREFIX}/${QT6_INSTALL_PLUGINS})
set(CPACK_DAYBOOK_LIBRARY_DIR ${QT6_INSTALL_PREFIX}/${QT6_INSTALL_LIBS})
foreach(plugin
    iconengines/libqsvgicon
    imageformats/libqsvg
    networkinformation/libqglib
    networkinformation/libqnetworkmanager
    platforminputcontexts/libcomposeplatforminputcontextplugin
    platforminputcontexts/libibusplatforminputcontextplugin
    platforms/libqoffscreen
    platforms/libqwayland-generic
    platforms/libqxcb
    platformthemes/libqxdgdesktopportal
    printsupport/libcupsprintersupport
    sqldrivers/libqsqlite
    tls/libqopensslbackend
    wayland-decoration-client/libbradient
    wayland-graphics-integration-client/libqt-plugin-wayland-egl # Qt draws no title bars without it.
    wayland-shell-integration/libxdg-shell)
  cmake_path(GET plugin PARENT_PATH folder)
  string(MAKE_C_IDENTIFIER ${plugin} target)
  add_library(${target} MODULE IMPORTED)
  set_target_properties(${target} PROPERTIES IMPORTED_LOCATION ${CPACK_DAYBOOK_PLUGIN_DIR}/${plugin}.so)
  install(IMPORTED_RUNTIME_ARTIFACTS ${target} RUNTIME_DEPENDENCY_SET bundled DESTINATION plugins/${folder} ${archive})
endforeach()

# The excluded libraries come from the user's system. tests/deployment/packages lists their Debian packages.
install(RUNTIME_DEPENDENCY_SET bundled DESTINATION lib ${archive} PRE_EXCLUDE_REGEXES
  # Other libraries of the system may need later versions of these libraries.
  "^ld-linux"
  "^lib(c|m|resolv|gcc_s|gomp|stdc[+][+]|brotlidec|png16|z|zstd)[.]so"
  # These libraries must match the graphics drivers, keyboard layouts and fonts.
  "^lib(EGL|GLX|GLdispatch|ICE|SM|X11|X11-xcb|wayland-.*|xkbcommon.*|fontconfig|freetype|harfbuzz)[.]so"
  "^libxcb(-(randr|render|shm|sync|xfixes|xkb))?[.]so"
  # These libraries contain the distribution's paths of certificates, modules or sockets.
  "^lib(crypto|ssl|curl|gnutls|gssapi_krb5|cups|dbus-1|proxy|secret-1|g(io|lib|object)-2.0)[.]so")
