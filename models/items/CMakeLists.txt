# Item models over an EntrySource.
add_library(daybook_items STATIC
  attemptmodel.cpp attemptmodel.h
  datewatch.cpp datewatch.h
  entrychanges.cpp entrychanges.h
  entrycolumns.cpp entrycolumns.h
  entrycounter.cpp entrycounter.h
  entrytablemodel.cpp entrytablemodel.h
  entrywindow.cpp entrywindow.h
  recordedtext.cpp recordedtext.h)
target_link_libraries(daybook_items PUBLIC daybook_domain Qt6::Core)
set_target_properties(daybook_items PROPERTIES AUTOMOC ON)
daybook_use_pch(core daybook_items)
