find_package(PkgConfig REQUIRED)
pkg_check_modules(SODIUM REQUIRED IMPORTED_TARGET libsodium)
find_package(CURL 7.87 REQUIRED)
pkg_check_modules(PROMETHEUS REQUIRED IMPORTED_TARGET prometheus-cpp-core)

# The server without sockets to listen on: handlers, storage, what goes out, and their threads.
add_library(daybook_server_core STATIC
  accountremoval.cpp accountremoval.h
  accountrequests.cpp accountrequests.h
  accounts.cpp accounts.h
  announcements.cpp announcements.h
  answer.h
  batch.cpp batch.h
  changefeed.cpp changefeed.h
  changepage.cpp changepage.h
  check.cpp check.h
  database.cpp database.h
  entryhandlers.cpp entryhandlers.h
  entrance.cpp entrance.h
  entrylog.cpp entrylog.h
  entryoperation.cpp entryoperation.h
  entryrequests.cpp entryrequests.h
  idempotencygate.cpp idempotencygate.h
  inbox.h
  lanes.h
  logs.cpp logs.h
  metrics.cpp metrics.h
  outbox.cpp outbox.h
  passwordqueue.cpp passwordqueue.h
  poster.cpp poster.h
  postgresdatabase.cpp postgresdatabase.h
  publicaddress.cpp publicaddress.h
  purge.cpp purge.h
  ratelimit.cpp ratelimit.h
  reply.cpp reply.h
  request.cpp request.h
  router.cpp router.h
  runningoperations.h
  schema.cpp schema.h
  secrets.cpp secrets.h
  service.cpp service.h
  sessions.cpp sessions.h
  sqlitedatabase.cpp sqlitedatabase.h
  storage.cpp storage.h
  timer.cpp timer.h
  storagetransaction.cpp storagetransaction.h
  webhookdelivery.cpp webhookdelivery.h
  webhooks.cpp webhooks.h
  work.cpp work.h)
target_link_libraries(daybook_server_core
  PUBLIC daybook_protocol daybook_domain Qt6::Core Qt6::Sql
  PRIVATE PkgConfig::SODIUM PkgConfig::PROMETHEUS CURL::libcurl)
qt_add_resources(daybook_server_core description PREFIX / FILES openapi.json)

# The sockets of the server: the only library that knows Boost.Beast.
find_package(OpenSSL REQUIRED)
find_package(Threads REQUIRED)
add_library(daybook_server_http STATIC
  httpclientaddress.cpp httpclientaddress.h
  connectionbook.cpp connectionbook.h
  framing.cpp framing.h
  http.cpp http.h
  httpconnection.cpp httpconnection.h sharedroom.h
  httpmessage.cpp httpmessage.h
  httpstream.h
  options.cpp options.h
  settings.cpp settings.h)
target_link_libraries(daybook_server_http
  PUBLIC daybook_domain Qt6::Core
  PRIVATE daybook_server_core Boost::headers OpenSSL::SSL Threads::Threads)
if(DAYBOOK_SANITIZE MATCHES thread AND CMAKE_CXX_COMPILER_ID STREQUAL GNU)
  # Asio's fences, which the sanitizer cannot follow, lie inside locks that it can.
  target_compile_options(daybook_server_http PRIVATE -Wno-tsan)
endif()

add_executable(daybook-server main.cpp passwordinput.cpp passwordinput.h)
target_link_libraries(daybook-server PRIVATE daybook_server_http daybook_server_core)
daybook_use_pch(core daybook_server_core daybook_server_http daybook-server)
