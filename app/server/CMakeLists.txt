# The command line is a library so that tests can link it.
add_library(daybook_server_options STATIC
  serveroptions.cpp serveroptions.h
  settings.cpp settings.h)
target_link_libraries(daybook_server_options PUBLIC daybook_server_http daybook_server_core)

add_executable(daybook-server
  main.cpp
  passwordinput.cpp passwordinput.h)
target_link_libraries(daybook-server PRIVATE daybook_server_options)
daybook_use_pch(core daybook_server_options daybook-server)
