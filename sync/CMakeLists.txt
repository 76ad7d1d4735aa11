# Value types and pure functions. Depends only on Qt Core.
add_library(daybook_core STATIC
  core/account.h
  core/checkpoint.cpp core/checkpoint.h
  core/clock.cpp core/clock.h
  core/credential.cpp
  core/dateformat.cpp core/dateformat.h
  core/decimal.cpp core/decimal.h
  core/errordetail.cpp core/errordetail.h
  core/filesystem.cpp core/filesystem.h
  core/global.h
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
  inspection/inspection.h
  record/attempt.cpp
  record/collection.cpp record/collection.h
  record/conflict.cpp
  record/field.cpp
  record/fields.cpp
  record/merge.cpp record/merge.h
  record/operation.cpp record/operation.h
  record/query.cpp record/query.h
  record/querydata.cpp record/querydata.h
  record/record.cpp record/record.h
  record/recorddetails.h
  record/reports.h
  record/syncstate.cpp
  record/undohistory.cpp
  testhooks/failpoint.cpp testhooks/failpoint.h
  testhooks/inactivehooks.cpp
  testhooks/passwordhashcost.h)
set_source_files_properties(testhooks/failpoint.cpp testhooks/inactivehooks.cpp # The linker selects these separately.
  PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON)
target_link_libraries(daybook_core PUBLIC daybook_options Qt6::Core)

# The messages that the client and the server exchange, and their JSON encoding.
add_library(daybook_protocol STATIC
  protocol/batchmessages.cpp protocol/batchmessages.h
  protocol/boostjson.cpp
  protocol/changemessages.cpp protocol/changemessages.h
  protocol/configmessages.cpp
  protocol/credentialmessages.cpp protocol/credentialmessages.h
  protocol/endpoints.h
  protocol/fieldcodec.cpp protocol/fieldcodec.h
  protocol/fingerprint.cpp protocol/fingerprint.h
  protocol/jsonreader.cpp protocol/jsonreader.h
  protocol/jsonwriter.cpp protocol/jsonwriter.h
  protocol/membernames.h
  protocol/messages.h
  protocol/objectreader.cpp protocol/objectreader.h
  protocol/problem.cpp protocol/problem.h
  protocol/recordcodec.cpp protocol/recordcodec.h
  protocol/recordmessages.cpp
  protocol/sessionmessages.cpp)
target_link_libraries(daybook_protocol PUBLIC daybook_core PRIVATE Boost::headers)
set_source_files_properties(protocol/boostjson.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON)

# The client's SQLite database: records and the operation queue.
add_library(daybook_store STATIC
  maintenance/accountremoval.cpp maintenance/accountremoval.h
  maintenance/accounttransfer.cpp maintenance/accounttransfer.h
  maintenance/backup.cpp
  maintenance/btreescanner.cpp maintenance/btreescanner.h
  maintenance/carriedrecords.cpp
  maintenance/databaseinfo.cpp
  maintenance/housekeeping.cpp
  maintenance/integritycheck.cpp maintenance/integritycheck.h
  maintenance/lostrecords.cpp maintenance/lostrecords.h
  maintenance/maintenance.h
  maintenance/queuecheck.cpp maintenance/queuecheck.h
  maintenance/queuerepair.cpp maintenance/queuerepair.h
  maintenance/recovery.cpp
  maintenance/secureerase.cpp maintenance/secureerase.h
  maintenance/snapshots.cpp maintenance/snapshots.h
  mutations/changeapplier.cpp mutations/changeapplier.h
  mutations/failedoperations.cpp mutations/failedoperations.h
  mutations/mutationwriter.cpp mutations/mutationwriter.h
  mutations/operationleases.cpp mutations/operationleases.h
  mutations/reconciler.cpp mutations/reconciler.h
  mutations/rollbackrepair.cpp mutations/rollbackrepair.h
  mutations/undowriter.cpp mutations/undowriter.h
  queue/attemptlog.cpp queue/attemptlog.h
  queue/backoffstate.h
  queue/coalescing.cpp queue/coalescing.h
  queue/historyposition.h
  queue/lease.h
  queue/operationqueue.cpp queue/operationqueue.h
  queue/payload.cpp queue/payload.h
  queue/queuelisting.cpp queue/queuelisting.h
  queue/queuemetrics.cpp queue/queuemetrics.h
  queue/queuewatcher.cpp queue/queuewatcher.h
  queue/statesql.h
  record/databasehandle.h
  schema/collectionlayout.cpp schema/collectionlayout.h
  schema/collectiontable.cpp schema/collectiontable.h
  schema/migrator.cpp schema/migrator.h
  schema/opendatabase.cpp schema/opendatabase.h
  schema/recordinventory.cpp schema/recordinventory.h
  schema/rotatingfolder.cpp schema/rotatingfolder.h
  schema/snapshotfolder.cpp schema/snapshotfolder.h
  sql/connection.cpp sql/connection.h
  sql/insertbuffer.cpp sql/insertbuffer.h
  sql/sqlerror.cpp sql/sqlerror.h
  sql/statement.cpp sql/statement.h
  sql/transaction.cpp sql/transaction.h
  sql/turnstile.cpp sql/turnstile.h
  store/abstractrecordmodel.cpp store/abstractrecordmodel.h
  store/queryscan.cpp store/queryscan.h
  store/recordcursor.cpp
  store/recordreader.cpp store/recordreader.h
  store/recordstore.cpp store/recordstore.h
  store/retention.cpp store/retention.h
  store/rowupdate.cpp store/rowupdate.h
  store/syncstore.cpp store/syncstore.h
  tables/accountrepository.cpp tables/accountrepository.h
  tables/checkpointlog.cpp tables/checkpointlog.h
  tables/daysofuse.cpp tables/daysofuse.h
  tables/localownership.cpp tables/localownership.h
  tables/pulltypes.h
  tables/recordtable.cpp tables/recordtable.h
  tables/revisionlog.cpp tables/revisionlog.h
  tables/storecontext.cpp tables/storecontext.h)
target_link_libraries(daybook_store PUBLIC daybook_core Qt6::Sql PRIVATE daybook_protocol)
# Embeds schema.sql in the library.
file(READ schema/schema.sql DAYBOOK_SCHEMA_SQL)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS schema/schema.sql)
configure_file(schema/schemasql.h.in generated/schemasql.h @ONLY)
target_include_directories(daybook_store PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/generated)

# The sync service, which sends queued operations and pulls changes on its own thread.
add_library(daybook_client STATIC
  account/accountclient.cpp account/accountclient.h
  account/accountmanager.cpp account/accountmanager.h account/accountmanager_p.h
  account/authclient.cpp account/authclient.h
  account/changefeedreader.cpp account/changefeedreader.h
  account/credentialstore.cpp account/credentialstore.h
  account/keychain.h
  account/replyerror.cpp account/replyerror.h
  account/servercomparison.cpp account/servercomparison.h
  account/tokenprovider.cpp account/tokenprovider.h
  account/tokenstore.h
  client/adaptivelimit.cpp client/adaptivelimit.h
  client/connectionmonitor.cpp client/connectionmonitor.h
  client/database.cpp client/database.h
  client/idlepurge.cpp client/idlepurge.h
  client/leaseowner.cpp client/leaseowner.h
  client/ownchanges.cpp client/ownchanges.h
  client/puller.cpp client/puller.h
  client/pusher.cpp client/pusher.h
  client/requestoutcome.h
  client/syncphase.cpp client/syncphase.h
  client/syncservice.cpp client/syncservice.h
  client/syncstatemachine.cpp client/syncstatemachine.h
  client/syncworker.cpp client/syncworker.h
  model/editedrecord.cpp model/editedrecord.h
  model/edittoken.h
  model/mappedforms.cpp model/mappedforms.h
  model/recordmodel.cpp model/recordmodel.h
  network/abstracttimer.h
  network/eventlooptimer.cpp network/eventlooptimer.h
  network/faultinjector.cpp network/faultinjector.h
  network/faultreply.cpp network/faultreply.h
  network/httpdate.cpp network/httpdate.h
  network/httpjob.cpp network/httpjob.h
  network/networktransport.cpp network/networktransport.h
  network/proxy.cpp network/proxy.h
  network/requestbuilder.cpp network/requestbuilder.h
  network/responseclassifier.cpp network/responseclassifier.h
  network/retryafter.cpp network/retryafter.h
  network/retrypolicy.cpp network/retrypolicy.h
  network/trafficlog.cpp network/trafficlog.h
  network/transport.cpp network/transport.h
  network/trustedcertificates.cpp network/trustedcertificates.h)
target_link_libraries(daybook_client PUBLIC daybook_store daybook_protocol Qt6::Network)
if(DAYBOOK_KEYCHAIN)
  target_sources(daybook_client PRIVATE account/keychain.cpp account/keychainrelay.h)
  target_link_libraries(daybook_client PRIVATE qt6keychain)
else()
  target_sources(daybook_client PRIVATE account/keychain_none.cpp)
endif()

daybook_add_moc(daybook_store daybook_client)
daybook_isolate_windows_sources(core/filesystem.cpp sql/turnstile.cpp)
daybook_use_pch(core daybook_core daybook_protocol daybook_store daybook_client)

if(TARGET Qt6::Widgets AND TARGET Qt6::Concurrent)
  add_subdirectory(widgets)
endif()

include(package/Package.cmake)
