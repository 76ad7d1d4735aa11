find_package(PkgConfig REQUIRED)
pkg_check_modules(SODIUM REQUIRED IMPORTED_TARGET libsodium)
pkg_check_modules(PROMETHEUS REQUIRED IMPORTED_TARGET prometheus-cpp-core)
pkg_check_modules(LIBPQ REQUIRED IMPORTED_TARGET libpq)
find_package(CURL 7.87 REQUIRED)
find_package(OpenSSL 3 REQUIRED)
find_package(Threads REQUIRED)

# Request handlers, storage and webhooks, for any collection. Tests call this library without opening a socket.
add_library(daybook_server_core STATIC
  api/accountcontroller.cpp api/accountcontroller.h
  api/batch.cpp api/batch.h
  api/changefeed.cpp api/changefeed.h
  api/inflightkeys.h
  api/readinessprobe.cpp api/readinessprobe.h
  api/recordcontroller.cpp api/recordcontroller.h
  api/requestlog.cpp api/requestlog.h
  api/router.cpp api/router.h
  api/service.cpp api/service.h
  auth/accounthistory.cpp auth/accounthistory.h
  auth/accountservice.cpp auth/accountservice.h
  auth/authenticator.cpp auth/authenticator.h
  auth/credentialrepository.cpp auth/credentialrepository.h
  auth/invitationrepository.cpp auth/invitationrepository.h
  auth/passwordworker.cpp auth/passwordworker.h
  auth/ratelimiter.cpp auth/ratelimiter.h
  auth/sessionrepository.cpp auth/sessionrepository.h
  auth/storedcredential.h
  common/compression.cpp common/compression.h
  common/crypto.cpp common/crypto.h
  common/metrics.cpp common/metrics.h
  common/onceresponder.h
  common/request.cpp common/request.h
  common/response.cpp common/response.h
  common/responsebudget.cpp common/responsebudget.h
  common/timerthread.cpp common/timerthread.h
  maintenance/databasecopy.cpp maintenance/databasecopy.h
  maintenance/distribution.cpp maintenance/distribution.h
  maintenance/integritycheck.cpp maintenance/integritycheck.h
  maintenance/managedcopies.cpp maintenance/managedcopies.h
  maintenance/retentionjob.cpp maintenance/retentionjob.h
  maintenance/sqlitefiles.cpp maintenance/sqlitefiles.h
  records/changecursor.cpp records/changecursor.h
  records/idempotencygate.cpp records/idempotencygate.h
  records/outbox.cpp records/outbox.h
  records/recordcommands.cpp records/recordcommands.h
  records/recorddraft.h
  records/recordoperation.cpp records/recordoperation.h
  records/recordrepository.cpp records/recordrepository.h
  records/seriesreader.cpp records/seriesreader.h
  storage/accountstate.cpp storage/accountstate.h
  storage/circuitbreaker.h
  storage/database.cpp storage/database.h
  storage/erasure.cpp storage/erasure.h
  storage/fairqueue.h
  storage/lostaccounts.cpp storage/lostaccounts.h
  storage/migrations.cpp storage/migrations.h
  storage/postgresdatabase.cpp storage/postgresdatabase.h
  storage/postgresnotifier.cpp storage/postgresnotifier.h
  storage/resultset.h
  storage/sqlitedatabase.cpp storage/sqlitedatabase.h
  storage/sqlvalue.h
  storage/storedids.cpp storage/storedids.h
  storage/transaction.cpp storage/transaction.h
  storage/transactionalhandler.cpp storage/transactionalhandler.h
  storage/transactionexecutor.cpp storage/transactionexecutor.h
  webhooks/httpclient.cpp webhooks/httpclient.h
  webhooks/ssrffilter.cpp webhooks/ssrffilter.h
  webhooks/webhookdispatcher.cpp webhooks/webhookdispatcher.h
  webhooks/webhookrepository.cpp webhooks/webhookrepository.h)
target_link_libraries(daybook_server_core
  PUBLIC daybook_credentials daybook_protocol
  PRIVATE PkgConfig::SODIUM PkgConfig::PROMETHEUS PkgConfig::LIBPQ SQLite3::SQLite3 CURL::libcurl OpenSSL::Crypto)
qt_add_resources(daybook_server_core description PREFIX / BASE api FILES api/openapi.json)

# The HTTP listener. This is the only library that uses Boost.Beast.
add_library(daybook_server_http STATIC
  http/addressrange.cpp http/addressrange.h
  http/beastconversion.cpp http/beastconversion.h
  http/bufferquota.h
  http/clientaddress.cpp http/clientaddress.h
  http/connectionregistry.cpp http/connectionregistry.h
  http/httpconnection.cpp http/httpconnection.h
  http/httpserver.cpp http/httpserver.h
  http/httpstream.h
  http/requestframing.cpp http/requestframing.h)
target_link_libraries(daybook_server_http
  PUBLIC daybook_core
  PRIVATE daybook_server_core Boost::headers OpenSSL::SSL Threads::Threads)
if(DAYBOOK_SANITIZE MATCHES thread AND CMAKE_CXX_COMPILER_ID STREQUAL GNU)
  # ThreadSanitizer does not support Asio's memory fences. They are inside locks, which it does support.
  target_compile_options(daybook_server_http PRIVATE -Wno-tsan)
endif()

# The endpoints that know trackers, the phone page, backups and the command line. This is a library so that tests can
# link it.
add_library(daybook_server_options STATIC
  backup.cpp backup.h
  carryover.cpp carryover.h
  dailysnapshots.cpp dailysnapshots.h
  daybookendpoints.cpp daybookendpoints.h
  serveroptions.cpp serveroptions.h
  ../platform/compacthelpformatter.h
  ../platform/manualpage.h
  home/certificates.cpp home/certificates.h
  home/homeauthority.cpp home/homeauthority.h
  home/homeserver.cpp home/homeserver.h
  phone/grantedtrackers.cpp phone/grantedtrackers.h
  phone/phonecard.cpp phone/phonecard.h
  phone/phonedefinitions.cpp phone/phonedefinitions.h
  phone/phoneentry.cpp phone/phoneentry.h
  phone/phonefigures.cpp phone/phonefigures.h
  phone/phoneoverview.cpp phone/phoneoverview.h
  phone/phonevalue.cpp phone/phonevalue.h
  phone/phoneview.cpp phone/phoneview.h
  phone/recententries.cpp phone/recententries.h
  phone/serverentries.cpp phone/serverentries.h
  phone/storedmembers.cpp phone/storedmembers.h
  phone/threadlanguage.cpp phone/threadlanguage.h
  trackers/entrydraft.cpp trackers/entrydraft.h
  trackers/entryrequest.cpp trackers/entryrequest.h
  trackers/readingbuilder.cpp trackers/readingbuilder.h
  trackers/readingrequest.cpp trackers/readingrequest.h
  upgrade/oldrecords.cpp upgrade/oldrecords.h
  upgrade/oldtables.cpp upgrade/oldtables.h)
target_link_libraries(daybook_server_options
  PUBLIC daybook_tracker daybook_server_http daybook_server_core
  PRIVATE daybook_conversion CLI11::CLI11 OpenSSL::Crypto)
file(GLOB web_files CONFIGURE_DEPENDS web/*.css web/*.html web/*.js web/*.png web/*.webmanifest)
qt_add_resources(daybook_server_options web PREFIX /web BASE web FILES ${web_files})
daybook_add_subject_icons(daybook_server_options /web)
qt_add_resources(daybook_server_options start_page PREFIX / FILES start.html)
# The figures for phones are translated on the server.
file(GLOB ts_files CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/resources/translations/daybook_*.ts)
qt_add_lrelease(daybook_server_options TS_FILES ${ts_files} QM_FILES_OUTPUT_VARIABLE translations)
qt_add_resources(daybook_server_options server_translations PREFIX /server/translations BASE ${CMAKE_CURRENT_BINARY_DIR}
  FILES ${translations})

add_library(daybook-server_objects OBJECT main.cpp accounttables.cpp accounttables.h
  ../platform/terminal.cpp ../platform/terminal.h)
target_link_libraries(daybook-server_objects PUBLIC daybook_server_options)
daybook_use_pch(core daybook_server_core daybook_server_http daybook_server_options daybook-server_objects)

add_executable(daybook-server)
target_link_libraries(daybook-server PRIVATE daybook-server_objects)
