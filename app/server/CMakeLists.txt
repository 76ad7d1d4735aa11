# The command line is a library so that tests can link it.
add_library(daybook_server_options STATIC serveroptions.cpp serveroptions.h readingrequest.cpp readingrequest.h
  daybookendpoints.cpp daybookendpoints.h phonerequests.cpp phonerequests.h entrydraft.cpp entrydraft.h
  entryrequest.cpp entryrequest.h readingbuilder.cpp readingbuilder.h
  ../platform/compacthelpformatter.h ../platform/manualpage.h)
target_link_libraries(daybook_server_options
  PUBLIC daybook_tracker daybook_server_http daybook_server_core
  PRIVATE CLI11::CLI11)
set(web_files app.js dom.js form.js icon.png index.html manifest.webmanifest serviceworker.js store.js style.css sync.js
  text.js values.js)
list(TRANSFORM web_files PREPEND ../web/)
qt_add_resources(daybook_server_options web PREFIX /web BASE ../web FILES ${web_files})
qt_add_resources(daybook_server_options start_page PREFIX / FILES start.html)

add_library(daybook-server_objects OBJECT main.cpp accounttables.cpp accounttables.h backup.cpp backup.h
  ../platform/terminal.cpp ../platform/terminal.h)
target_link_libraries(daybook-server_objects PUBLIC daybook_server_options)
daybook_use_pch(core daybook_server_options daybook-server_objects)

add_executable(daybook-server)
target_link_libraries(daybook-server PRIVATE daybook-server_objects)
