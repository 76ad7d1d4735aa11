# All that client and server share about the wire. Knows no socket and no store.
add_library(daybook_protocol STATIC
  batchmessages.cpp batchmessages.h
  changemessages.cpp changemessages.h
  configmessages.cpp
  endpoints.h
  entrymembers.cpp entrymembers.h
  entrymessages.cpp
  fingerprint.cpp fingerprint.h
  jsonreader.cpp jsonreader.h
  jsonwriter.cpp jsonwriter.h
  membernames.h
  memberreader.cpp memberreader.h
  messages.h
  problem.cpp problem.h
  sessionmessages.cpp)
target_link_libraries(daybook_protocol PUBLIC daybook_domain Qt6::Core PRIVATE Boost::json)
daybook_use_pch(core daybook_protocol)
