# The sync service: leases operations, sends them, writes down what came of it.
add_library(daybook_client STATIC
  attemptrecord.cpp attemptrecord.h
  credentials.h
  dispatcher.cpp dispatcher.h
  fault.cpp fault.h
  faultinjection.cpp faultinjection.h
  faultreply.cpp faultreply.h
  httpdate.cpp httpdate.h
  idlepurge.cpp idlepurge.h
  leaseowner.cpp leaseowner.h
  networkrequest.cpp networkrequest.h
  networktransport.cpp networktransport.h
  operationbatch.cpp operationbatch.h
  outagedetector.cpp outagedetector.h
  pull.cpp pull.h
  push.cpp push.h
  requestbuilder.cpp requestbuilder.h
  resultclassifier.cpp resultclassifier.h
  retryafter.cpp retryafter.h
  retrypolicy.cpp retrypolicy.h
  servercontact.cpp servercontact.h
  session.cpp session.h
  sharedwaits.cpp sharedwaits.h
  signin.cpp signin.h
  syncfacts.h
  syncpass.cpp syncpass.h
  syncphase.cpp syncphase.h
  syncservice.cpp syncservice.h
  syncworker.cpp syncworker.h
  timerwakeup.cpp timerwakeup.h
  transport.cpp transport.h
  trustedcertificates.cpp trustedcertificates.h
  wakeup.h)
target_link_libraries(daybook_client PUBLIC daybook_domain Qt6::Core PRIVATE daybook_store daybook_protocol Qt6::Network)
set_target_properties(daybook_client PROPERTIES AUTOMOC ON)
daybook_use_pch(core daybook_client)
