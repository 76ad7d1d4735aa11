# The entry type and its file formats. Depends only on Qt Core.
add_library(daybook_entry STATIC
  entry/entry.cpp entry/entry.h
  entry/entryfilter.cpp entry/entryfilter.h
  entry/entryorder.cpp entry/entryorder.h
  entry/entrysource.h
  entry/textsearch.cpp entry/textsearch.h
  entry/fieldtext.cpp entry/fieldtext.h
  entry/trend.cpp entry/trend.h
  io/csvformat.cpp io/csvformat.h
  io/csvreader.cpp io/csvreader.h
  io/csvsniffer.cpp io/csvsniffer.h
  io/datetimeparser.cpp io/datetimeparser.h
  io/importtypes.h
  io/jsonarraysplitter.cpp io/jsonarraysplitter.h
  io/textencoding.cpp io/textencoding.h)
target_link_libraries(daybook_entry PUBLIC daybook_core)

# Entry queries and commands on the SQLite database.
add_library(daybook_entrystore STATIC
  store/daybookschema.cpp store/daybookschema.h
  store/entrycursor.cpp store/entrycursor.h
  store/entryquery.cpp store/entryquery.h
  store/entrystore.cpp store/entrystore.h
  store/importwriter.cpp store/importwriter.h
  store/legacyschema.cpp store/legacyschema.h
  store/trendquery.cpp store/trendquery.h)
target_link_libraries(daybook_entrystore PUBLIC daybook_entry daybook_store PRIVATE daybook_protocol)

# Item models. They read through the EntrySource interface and do not depend on SQL.
add_library(daybook_items STATIC
  items/attemptmodel.cpp items/attemptmodel.h
  items/datetimeformat.cpp items/datetimeformat.h
  items/datewatcher.cpp items/datewatcher.h
  items/entrycolumns.cpp items/entrycolumns.h
  items/entrytablemodel.cpp items/entrytablemodel.h
  items/rowupdate.cpp items/rowupdate.h)
target_link_libraries(daybook_items PRIVATE Qt6::Concurrent PUBLIC daybook_entry)

set_target_properties(daybook_entrystore daybook_items PROPERTIES AUTOMOC ON)
daybook_use_pch(core daybook_entry daybook_entrystore daybook_items)
