# The ground: Qt Core only, pure values and functions.
add_library(daybook_domain STATIC
  attempt.cpp attempt.h
  account.h
  clock.cpp clock.h
  conflict.cpp conflict.h
  crashpoint.cpp crashpoint.h
  csvguess.cpp csvguess.h
  csvreader.cpp csvreader.h
  csvrules.cpp csvrules.h
  decimalvalue.cpp decimalvalue.h
  entry.h
  entrydetails.h
  entrysource.h
  fileimport.h
  ids.cpp ids.h
  logging.cpp logging.h
  merge.cpp merge.h
  mutant.cpp mutant.h
  operation.cpp operation.h
  outputcheck.cpp outputcheck.h
  random.cpp random.h
  recordedat.cpp recordedat.h
  rescued.h
  result.h
  serveraddress.cpp serveraddress.h
  servercertificate.h
  syncstate.cpp syncstate.h
  text.cpp text.h
  textencoding.cpp textencoding.h
  trend.cpp trend.h
  writtentime.cpp writtentime.h)
target_link_libraries(daybook_domain PUBLIC daybook_options Qt6::Core)
daybook_use_pch(core daybook_domain)
