# Value types and pure functions. Depends only on Qt Core.
add_library(daybook_core STATIC
  core/account.h
  core/checkpoint.cpp core/checkpoint.h
  core/clock.cpp core/clock.h
  core/credential.cpp
  core/dateformat.cpp core/dateformat.h
  core/decimal.cpp core/decimal.h
  core/filesync.cpp core/filesync.h
  core/ids.cpp core/ids.h
  core/logging.cpp core/logging.h
  core/offsetdatetime.cpp core/offsetdatetime.h
  core/outputcheck.cpp core/outputcheck.h
  core/random.cpp
  core/result.h
  core/serveraddress.cpp


  core/text.cpp core/text.h
  core/textsearch.cpp core/textsearch.h
  inspection/fault.cpp
  inspection/har.cpp


  record/attempt.cpp
  record/collection.cpp record/collection.h
  record/conflict.cpp
  record/field.cpp
  record/fields.cpp
  inspection/inspection.h
  record/reports.h
  store/mutations/undohistory.cpp
  record/merge.cpp record/merge.h
  record/operation.cpp record/operation.h
  record/query.cpp record/query.h
  record/querydata.cpp record/querydata.h
  record/record.cpp record/record.h
  record/recorddetails.h




  record/syncstate.cpp
  testhooks/failpoint.cpp testhooks/failpoint.h)
target_link_libraries(daybook_core PUBLIC $<BUILD_INTERFACE:daybook_options> Qt6::Core)

# The messages that the client and the server exchange, and their JSON encoding.
add_library(daybook_protocol STATIC
  protocol/batchmessages.cpp protocol/batchmessages.h
  protocol/changemessages.cpp protocol/changemessages.h
  protocol/credentialmessages.cpp protocol/credentialmessages.h
  protocol/configmessages.cpp
  protocol/endpoints.h
  protocol/fieldcodec.cpp protocol/fieldcodec.h
  protocol/flatformat.cpp protocol/flatformat.h
  protocol/fingerprint.cpp protocol/fingerprint.h
  protocol/membernames.h
  protocol/messages.h
  protocol/problem.cpp protocol/problem.h
  protocol/recordcodec.cpp protocol/recordcodec.h
  protocol/recordmessages.cpp
  protocol/sessionmessages.cpp
  protocol/json/boostjson.cpp
  protocol/json/jsonreader.cpp protocol/json/jsonreader.h
  protocol/json/jsonwriter.cpp protocol/json/jsonwriter.h
  protocol/json/objectreader.cpp protocol/json/objectreader.h)
target_link_libraries(daybook_protocol PUBLIC daybook_core PRIVATE $<BUILD_INTERFACE:Boost::headers>)
set_source_files_properties(protocol/json/boostjson.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON)

# The client's SQLite database: records and the operation queue.
add_library(daybook_store STATIC
  sql/connection.cpp sql/connection.h
  sql/sqlerror.cpp sql/sqlerror.h
  sql/statement.cpp sql/statement.h
  sql/transaction.cpp sql/transaction.h
  sql/turnstile.cpp sql/turnstile.h
  queue/attemptlog.cpp queue/attemptlog.h
  queue/backoffstate.h
  queue/historyposition.h
  queue/lease.h
  queue/operationleases.cpp queue/operationleases.h
  queue/operationqueue.cpp queue/operationqueue.h
  queue/payload.cpp queue/payload.h
  queue/queuelisting.cpp queue/queuelisting.h
  queue/queuemetrics.cpp queue/queuemetrics.h
  queue/queuewatcher.cpp queue/queuewatcher.h
  queue/retention.cpp queue/retention.h
  queue/statesql.h
  store/abstractrecordmodel.cpp store/abstractrecordmodel.h
  store/accountrepository.cpp store/accountrepository.h
  store/accounttransfer.cpp store/accounttransfer.h
  store/collectionlayout.cpp store/collectionlayout.h
  store/opendatabase.cpp store/opendatabase.h
  store/databasehandle.h
  store/localownership.cpp store/localownership.h
  store/migrator.cpp store/migrator.h
  store/recordinventory.cpp store/recordinventory.h
  store/rotatingfolder.cpp store/rotatingfolder.h
  store/snapshotfolder.cpp store/snapshotfolder.h
  store/collectiontable.cpp store/collectiontable.h
  store/queryscan.cpp store/queryscan.h
  store/recordcursor.cpp
  store/recordreader.cpp store/recordreader.h
  store/recordstore.cpp store/recordstore.h
  store/recordtable.cpp store/recordtable.h
  store/revisionlog.cpp store/revisionlog.h
  store/rowupdate.cpp store/rowupdate.h
  store/storecontext.cpp store/storecontext.h
  store/pulltypes.h
  store/syncstore.cpp store/syncstore.h
  store/history/checkpointlog.cpp store/history/checkpointlog.h
  store/history/daysofuse.cpp store/history/daysofuse.h
  store/history/rollbackrepair.cpp store/history/rollbackrepair.h
  store/integrity/btreescanner.cpp store/integrity/btreescanner.h
  store/integrity/databaseinfo.cpp
  store/integrity/integritycheck.cpp store/integrity/integritycheck.h
  store/integrity/queuecheck.cpp store/integrity/queuecheck.h
  store/integrity/queuerepair.cpp store/integrity/queuerepair.h
  store/integrity/recovery.cpp
  store/maintenance/accountremoval.cpp store/maintenance/accountremoval.h
  store/maintenance/backup.cpp
  store/maintenance/lostrecords.cpp store/maintenance/lostrecords.h
  store/maintenance/housekeeping.cpp
  store/maintenance/maintenance.h
  store/maintenance/secureerase.cpp store/maintenance/secureerase.h
  store/maintenance/snapshots.cpp store/maintenance/snapshots.h
  store/mutations/changeapplier.cpp store/mutations/changeapplier.h
  store/mutations/coalescing.cpp store/mutations/coalescing.h
  store/mutations/failedoperations.cpp store/mutations/failedoperations.h
  store/mutations/mutationwriter.cpp store/mutations/mutationwriter.h
  store/mutations/reconciler.cpp store/mutations/reconciler.h
  
  store/mutations/undowriter.cpp store/mutations/undowriter.h)
target_link_libraries(daybook_store PUBLIC daybook_core Qt6::Sql PRIVATE daybook_protocol)
# Embeds schema.sql in the library.
file(READ store/schema.sql DAYBOOK_SCHEMA_SQL)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS store/schema.sql)
configure_file(store/schemasql.h.in generated/schemasql.h @ONLY)
target_include_directories(daybook_store PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/generated)

# The sync service, which sends queued operations and pulls changes on its own thread.
add_library(daybook_client STATIC
  client/accountmanager.cpp client/accountmanager.h client/accountmanager_p.h
  client/changefeedreader.cpp client/changefeedreader.h
  client/connectionmonitor.cpp client/connectionmonitor.h
  client/database.cpp client/database.h
  client/editedrecord.cpp client/editedrecord.h
  client/idlepurge.cpp client/idlepurge.h
  client/leaseowner.cpp client/leaseowner.h
  client/ownchanges.cpp client/ownchanges.h
  client/puller.cpp client/puller.h
  client/pusher.cpp client/pusher.h
  client/recordmodel.cpp client/recordmodel.h
  client/requestoutcome.h
  client/servercomparison.cpp client/servercomparison.h
  client/syncphase.cpp client/syncphase.h
  client/syncservice.cpp client/syncservice.h
  client/syncstatemachine.cpp client/syncstatemachine.h
  client/syncworker.cpp client/syncworker.h
  client/auth/accountclient.cpp client/auth/accountclient.h
  client/auth/authclient.cpp client/auth/authclient.h
  client/auth/credentialstore.cpp client/auth/credentialstore.h
  client/auth/replyerror.cpp client/auth/replyerror.h
  client/auth/tokenprovider.cpp client/auth/tokenprovider.h
  client/auth/tokenstore.h
  client/inspection/faultinjector.cpp client/inspection/faultinjector.h
  client/inspection/faultreply.cpp client/inspection/faultreply.h
  client/inspection/trafficlog.cpp client/inspection/trafficlog.h
  client/network/httpjob.cpp client/network/httpjob.h
  client/network/networktransport.cpp client/network/networktransport.h
  client/network/proxy.cpp client/network/proxy.h
  client/network/requestbuilder.cpp client/network/requestbuilder.h
  client/network/transport.cpp client/network/transport.h
  client/network/trustedcertificates.cpp client/network/trustedcertificates.h
  client/retry/abstracttimer.h
  client/retry/adaptivelimit.cpp client/retry/adaptivelimit.h
  client/retry/eventlooptimer.cpp client/retry/eventlooptimer.h
  client/retry/httpdate.cpp client/retry/httpdate.h
  client/retry/responseclassifier.cpp client/retry/responseclassifier.h
  client/retry/retryafter.cpp client/retry/retryafter.h
  client/retry/retrypolicy.cpp client/retry/retrypolicy.h
  client/auth/keychain.h)
target_link_libraries(daybook_client PUBLIC daybook_store daybook_protocol Qt6::Network)
if(DAYBOOK_KEYCHAIN)
  find_package(Qt6Keychain QUIET)
  if(NOT Qt6Keychain_FOUND)
    message(FATAL_ERROR "QtKeychain for Qt 6 was not found. Install it, or configure with -DDAYBOOK_KEYCHAIN=OFF.")
  endif()
  target_sources(daybook_client PRIVATE client/auth/keychain.cpp)
  target_link_libraries(daybook_client PRIVATE qt6keychain)
else()
  target_sources(daybook_client PRIVATE client/auth/keychain_none.cpp)
endif()

set_target_properties(daybook_store daybook_client PROPERTIES AUTOMOC ON)
daybook_use_pch(core daybook_core daybook_protocol daybook_store daybook_client)

if(TARGET Qt6::Widgets AND TARGET Qt6::Concurrent)
  add_subdirectory(widgets)
endif()

include(package/Install.cmake)

if(DAYBOOK_SERVER)
  add_subdirectory(server)
endif()
