# Value types, pure functions and file locks. Depends only on Qt Core.
add_library(daybook_core STATIC
  core/clock.cpp core/clock.h
  core/decimal.cpp core/decimal.h
  core/error.h
  core/global.h
  core/ids.cpp core/ids.h
  core/offsetdatetime.cpp core/offsetdatetime.h
  core/progress.h
  core/random.cpp core/random.h
  core/result.h
  core/account/account.h
  core/account/accounterror.h
  core/account/invitation.cpp core/account/invitation.h
  core/account/queuesummary.h
  core/account/serveraddress.cpp core/account/serveraddress.h
  core/account/servercertificate.h
  core/account/servicestatus.h
  core/inspection/fault.cpp core/inspection/fault.h
  core/inspection/har.cpp core/inspection/har.h
  core/inspection/httpexchange.h
  core/inspection/requestpurpose.h
  internal/dateformat.cpp internal/dateformat.h
  internal/errordetail.cpp internal/errordetail.h
  internal/filesystem.cpp internal/filesystem.h
  internal/logging.cpp internal/logging.h
  internal/outputcheck.cpp internal/outputcheck.h
  internal/problemtext.cpp internal/problemtext.h
  internal/text.cpp internal/text.h
  internal/textsearch.cpp internal/textsearch.h
  internal/locks/databaselock.cpp internal/locks/databaselock.h
  internal/locks/filelock.cpp internal/locks/filelock.h
  internal/testhooks/failpoint.cpp internal/testhooks/failpoint.h
  internal/testhooks/inactivehooks.cpp
  internal/testhooks/passwordhashcost.h
  record/attempt.cpp record/attempt.h
  record/collection.cpp record/collection.h
  record/databasehandle.h
  record/field.cpp record/field.h
  record/fields.cpp record/fields.h
  record/fieldsjson.h
  record/merge.cpp record/merge.h
  record/operation.cpp record/operation.h
  record/query.cpp record/query.h
  record/querydata.cpp record/querydata.h
  record/record.cpp record/record.h
  record/recordchange.h
  record/recordsource.h
  record/reference.cpp record/reference.h
  record/schema.cpp record/schema.h
  record/syncstate.cpp record/syncstate.h
  record/history/conflict.cpp record/history/conflict.h
  record/history/recorddetails.h
  record/history/undohistory.cpp record/history/undohistory.h
  record/reports/integrityreport.cpp record/reports/integrityreport.h
  record/reports/queuemetrics.h
  record/reports/recordcounts.h
  record/reports/recorddifference.h
  record/reports/recoveryreport.h
  record/reports/restorereport.h
  record/reports/snapshot.h)
set_source_files_properties(internal/testhooks/failpoint.cpp internal/testhooks/inactivehooks.cpp # The linker selects these separately.
  PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON)
target_link_libraries(daybook_core PUBLIC daybook_options Qt6::Core)

# The messages that the client and the server exchange, and their JSON encoding.
add_library(daybook_protocol STATIC
  internal/protocol/batchmessages.cpp internal/protocol/batchmessages.h
  internal/protocol/boostjson.cpp
  internal/protocol/changemessages.cpp internal/protocol/changemessages.h
  internal/protocol/checkpoint.cpp internal/protocol/checkpoint.h
  internal/protocol/configmessages.cpp internal/protocol/configmessages.h
  internal/protocol/endpoints.h
  internal/protocol/fieldcodec.cpp internal/protocol/fieldcodec.h
  internal/protocol/fingerprint.cpp internal/protocol/fingerprint.h
  internal/protocol/jsonreader.cpp internal/protocol/jsonreader.h
  internal/protocol/jsonwriter.cpp internal/protocol/jsonwriter.h
  internal/protocol/membernames.h
  internal/protocol/objectreader.cpp internal/protocol/objectreader.h
  internal/protocol/problem.cpp internal/protocol/problem.h
  internal/protocol/recordcodec.cpp internal/protocol/recordcodec.h
  internal/protocol/recordmessages.cpp internal/protocol/recordmessages.h
  internal/protocol/rules.h
  internal/protocol/sessionmessages.cpp internal/protocol/sessionmessages.h)
target_link_libraries(daybook_protocol PUBLIC daybook_core PRIVATE Boost::headers)
set_source_files_properties(internal/protocol/boostjson.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON)

# The client's SQLite database: records and the operation queue.
add_library(daybook_store STATIC
  itemmodels/abstractrecordmodel.cpp itemmodels/abstractrecordmodel.h
  itemmodels/rowupdate.cpp itemmodels/rowupdate.h
  storage/queryscan.cpp storage/queryscan.h
  storage/recordcursor.cpp storage/recordcursor.h
  storage/recordreader.cpp storage/recordreader.h
  storage/recordstore.cpp storage/recordstore.h
  storage/retention.cpp storage/retention.h
  storage/syncstore.cpp storage/syncstore.h
  storage/integrity/btreescanner.cpp storage/integrity/btreescanner.h
  storage/integrity/integritycheck.cpp storage/integrity/integritycheck.h storage/integrity/integritycheck_p.h
  storage/integrity/queuecheck.cpp storage/integrity/queuecheck.h
  storage/integrity/queuerepair.cpp storage/integrity/queuerepair.h
  storage/maintenance/accountremoval.cpp storage/maintenance/accountremoval.h
  storage/maintenance/accounttransfer.cpp storage/maintenance/accounttransfer.h
  storage/maintenance/backup.cpp storage/maintenance/backup.h
  storage/maintenance/carriedrecords.cpp storage/maintenance/carriedrecords.h
  storage/maintenance/dailysnapshot.cpp storage/maintenance/dailysnapshot.h storage/maintenance/dailysnapshot_p.h
  storage/maintenance/databaseinfo.cpp storage/maintenance/databaseinfo.h
  storage/maintenance/housekeeping.cpp storage/maintenance/housekeeping.h
  storage/maintenance/lostrecords.cpp storage/maintenance/lostrecords.h storage/maintenance/lostrecords_p.h
  storage/maintenance/recovery.cpp storage/maintenance/recovery.h
  storage/maintenance/secureerase.cpp storage/maintenance/secureerase.h
  storage/mutations/changeapplier.cpp storage/mutations/changeapplier.h
  storage/mutations/failedoperations.cpp storage/mutations/failedoperations.h
  storage/mutations/mutationwriter.cpp storage/mutations/mutationwriter.h
  storage/mutations/operationleases.cpp storage/mutations/operationleases.h
  storage/mutations/reconciler.cpp storage/mutations/reconciler.h
  storage/mutations/referencecheck.cpp storage/mutations/referencecheck.h
  storage/mutations/relatedrejections.cpp storage/mutations/relatedrejections.h
  storage/mutations/rollbackrepair.cpp storage/mutations/rollbackrepair.h
  storage/mutations/sendorder.cpp storage/mutations/sendorder.h
  storage/mutations/undowriter.cpp storage/mutations/undowriter.h
  storage/queue/acknowledgmentgroup.cpp storage/queue/acknowledgmentgroup.h
  storage/queue/attemptlog.cpp storage/queue/attemptlog.h
  storage/queue/backoffstate.h
  storage/queue/coalescing.cpp storage/queue/coalescing.h
  storage/queue/finishedoperations.cpp storage/queue/finishedoperations.h
  storage/queue/historyposition.h
  storage/queue/lease.h
  storage/queue/operationqueue.cpp storage/queue/operationqueue.h
  storage/queue/operationrow.cpp storage/queue/operationrow.h
  storage/queue/payload.cpp storage/queue/payload.h
  storage/queue/queuelisting.cpp storage/queue/queuelisting.h
  storage/queue/queuemetrics.cpp storage/queue/queuemetrics.h
  storage/queue/queuewatcher.cpp storage/queue/queuewatcher.h
  storage/queue/statesql.h
  storage/queue/waitingoperations.cpp storage/queue/waitingoperations.h
  storage/schema/collectionlayout.cpp storage/schema/collectionlayout.h
  storage/schema/collectiontable.cpp storage/schema/collectiontable.h
  storage/schema/descriptorchanges.cpp storage/schema/descriptorchanges.h
  storage/schema/migrator.cpp storage/schema/migrator.h
  storage/snapshots/recordinventory.cpp storage/snapshots/recordinventory.h
  storage/snapshots/rotatingfolder.cpp storage/snapshots/rotatingfolder.h
  storage/snapshots/snapshotfolder.cpp storage/snapshots/snapshotfolder.h storage/snapshots/snapshotfolder_p.h
  storage/sql/connection.cpp storage/sql/connection.h
  storage/sql/insertbuffer.cpp storage/sql/insertbuffer.h
  storage/sql/sqlerror.cpp storage/sql/sqlerror.h
  storage/sql/statement.cpp storage/sql/statement.h
  storage/sql/transaction.cpp storage/sql/transaction.h
  storage/sql/turnstile.cpp storage/sql/turnstile.h
  storage/tables/accountrepository.cpp storage/tables/accountrepository.h
  storage/tables/checkpointlog.cpp storage/tables/checkpointlog.h
  storage/tables/daysofuse.cpp storage/tables/daysofuse.h
  storage/tables/downloadstate.cpp storage/tables/downloadstate.h
  storage/tables/localownership.cpp storage/tables/localownership.h
  storage/tables/opendatabase.cpp storage/tables/opendatabase.h
  storage/tables/pulltypes.h
  storage/tables/recordtable.cpp storage/tables/recordtable.h
  storage/tables/referencereader.cpp storage/tables/referencereader.h
  storage/tables/revisionlog.cpp storage/tables/revisionlog.h
  storage/tables/storecontext.cpp storage/tables/storecontext.h)
target_link_libraries(daybook_store PUBLIC daybook_core Qt6::Sql PRIVATE daybook_protocol)
# Embeds schema.sql in the library.
file(READ storage/schema/schema.sql DAYBOOK_SCHEMA_SQL)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS storage/schema/schema.sql)
configure_file(storage/schema/schemasql.h.in generated/schemasql.h @ONLY)
target_include_directories(daybook_store PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/generated)

# The sync service, which sends queued operations and pulls changes on its own thread.
add_library(daybook_client STATIC
  database.cpp database.h
  databaseinternals.cpp databaseinternals.h
  maintenancethread.cpp maintenancethread.h
  account/accountmanager.cpp account/accountmanager.h account/accountmanager_p.h
  account/accountoptions.h
  account/authclient.cpp account/authclient.h
  account/changefeedreader.cpp account/changefeedreader.h
  account/credentialstore.cpp account/credentialstore.h
  account/keychain.h
  account/owntokens.cpp account/owntokens.h
  account/pendingcall.h
  account/replyerror.cpp account/replyerror.h
  account/servercomparison.cpp account/servercomparison.h
  account/tokenprovider.cpp account/tokenprovider.h
  account/tokenrequest.h
  account/tokensource.h
  account/tokenstore.h
  internal/probe/serverprobe.cpp internal/probe/serverprobe.h
  itemmodels/inputtext.cpp itemmodels/inputtext.h
  itemmodels/recordeditor.cpp itemmodels/recordeditor.h
  itemmodels/recordmodel.cpp itemmodels/recordmodel.h
  network/abstracttimer.h
  network/errorreason.cpp network/errorreason.h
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
  network/trafficlog.cpp network/trafficlog.h
  network/transport.cpp network/transport.h
  network/trustedcertificates.cpp network/trustedcertificates.h
  worker/adaptivelimit.cpp worker/adaptivelimit.h
  worker/connectionmonitor.cpp worker/connectionmonitor.h
  worker/idlepurge.cpp worker/idlepurge.h
  worker/leaseowner.cpp worker/leaseowner.h
  worker/ownchanges.cpp worker/ownchanges.h
  worker/puller.cpp worker/puller.h
  worker/pusher.cpp worker/pusher.h
  worker/requestoutcome.h
  worker/retrypolicy.cpp worker/retrypolicy.h
  worker/syncphase.cpp worker/syncphase.h
  worker/syncservice.cpp worker/syncservice.h
  worker/syncstatemachine.cpp worker/syncstatemachine.h
  worker/syncworker.cpp worker/syncworker.h)
target_link_libraries(daybook_client PUBLIC daybook_store daybook_protocol Qt6::Network)
if(DAYBOOK_KEYCHAIN)
  target_sources(daybook_client PRIVATE account/keychain.cpp account/keychainrelay.h)
  target_link_libraries(daybook_client PRIVATE qt6keychain)
else()
  target_sources(daybook_client PRIVATE account/keychain_none.cpp)
endif()

daybook_add_moc(daybook_core daybook_store daybook_client)
daybook_isolate_windows_sources(internal/filesystem.cpp internal/locks/filelock.cpp storage/sql/turnstile.cpp)
daybook_use_pch(core daybook_core daybook_protocol daybook_store daybook_client)

add_subdirectory(management)
if(TARGET Qt6::Widgets AND TARGET Qt6::Concurrent)
  add_subdirectory(widgets)
endif()

include(../resources/cmake/LibraryPackage.cmake)
