# Finds the optional dependencies, and names each part that the build omits.

# daybook_optional_part(<option> <dependency> <is found> <part>)
#
# Defines an option that is on by default if the dependency is found. Fails if the option is on without it.
function(daybook_optional_part name dependency is_found part)
  option(${name} "Enables ${part} (requires ${dependency})" "${is_found}")
  if(NOT ${name})
    message(NOTICE "Building without ${part} (requires ${dependency}, and -D${name}=ON).")
  elseif(NOT is_found)
    message(FATAL_ERROR "${dependency} was not found. Install it, or configure with -D${name}=OFF.")
  endif()
endfunction()

if(DAYBOOK_KEYCHAIN OR NOT DEFINED DAYBOOK_KEYCHAIN)
  find_package(Qt6Keychain QUIET)
endif()
daybook_optional_part(DAYBOOK_KEYCHAIN "QtKeychain for Qt 6" "${Qt6Keychain_FOUND}" "the system keychain")

if(NOT DAYBOOK_LIBRARY_ONLY)
  find_package(PkgConfig REQUIRED)
  pkg_check_modules(qrcodegencpp QUIET IMPORTED_TARGET qrcodegencpp)
  daybook_optional_part(DAYBOOK_QR_CODES qrcodegen "${qrcodegencpp_FOUND}" "the QR code in Add Phone")

  get_target_property(network_features Qt6::Network QT_ENABLED_PRIVATE_FEATURES)
  if(LINUX AND NOT libproxy IN_LIST network_features)
    message(NOTICE "Building without the desktop's proxy settings (requires Qt with libproxy). Set https_proxy instead.")
  endif()
endif()
