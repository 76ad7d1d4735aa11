# Widgets. They see values and item models; what they want done they ask for by signals.
add_library(daybook_ui STATIC
  announcement.cpp announcement.h
  arrangement.cpp arrangement.h
  attemptreport.cpp attemptreport.h
  attempttext.cpp attempttext.h
  attemptview.cpp attemptview.h
  attemptwords.cpp attemptwords.h
  attentionview.cpp attentionview.h
  badgemodel.cpp badgemodel.h
  banner.cpp banner.h
  categoryedit.cpp categoryedit.h
  chip.cpp chip.h
  conflictdialog.cpp conflictdialog.h
  conflictgrid.cpp conflictgrid.h
  csvrulesform.cpp csvrulesform.h
  diagnosticsdialog.cpp diagnosticsdialog.h
  elidedlabel.cpp elidedlabel.h
  emptytext.cpp emptytext.h
  entrybrowser.cpp entrybrowser.h
  entrychoices.cpp entrychoices.h
  entrycommands.cpp entrycommands.h
  entrydelegate.cpp entrydelegate.h
  entryeditor.cpp entryeditor.h
  entrytable.cpp entrytable.h
  entrytext.cpp entrytext.h
  factsbar.cpp factsbar.h
  faultcomposer.cpp faultcomposer.h
  faultmark.cpp faultmark.h
  faulttext.cpp faulttext.h
  fieldreader.cpp fieldreader.h
  filedialogs.cpp filedialogs.h
  filterbar.cpp filterbar.h
  flowlayout.cpp flowlayout.h
  glyph.cpp glyph.h
  hitlog.cpp hitlog.h
  hitview.cpp hitview.h
  iconlabel.cpp iconlabel.h
  importdialog.cpp importdialog.h
  language.cpp language.h
  mainwindow.cpp mainwindow.h
  makeroom.cpp makeroom.h
  messageline.cpp messageline.h
  networklab.cpp networklab.h
  notices.cpp notices.h
  pastview.cpp pastview.h
  problemtext.cpp problemtext.h
  quickentry.cpp quickentry.h
  quietdelegate.cpp quietdelegate.h
  savefile.cpp savefile.h
  signindialog.cpp signindialog.h
  signoutdialog.cpp signoutdialog.h
  storeproblem.cpp storeproblem.h
  syncbadge.cpp syncbadge.h
  tablecolumns.cpp tablecolumns.h
  textchoice.cpp textchoice.h
  theme.cpp theme.h
  timeedit.cpp timeedit.h
  timetext.cpp timetext.h
  treerows.cpp treerows.h
  trayicon.cpp trayicon.h
  trendchart.cpp trendchart.h
  trendpanel.cpp trendpanel.h
  trendscale.cpp trendscale.h
  valueedit.cpp valueedit.h
  whypanel.cpp whypanel.h
  widgets.cpp widgets.h
  windowactions.cpp windowactions.h
  windowdialogs.cpp windowdialogs.h
  windowfacts.h
  windowleave.cpp
  windowparts.cpp windowparts.h
  ${CMAKE_SOURCE_DIR}/resources/daybook.qrc)
target_link_libraries(daybook_ui PUBLIC daybook_items daybook_domain Qt6::Widgets)
set_target_properties(daybook_ui PROPERTIES AUTOMOC ON AUTORCC ON)
daybook_use_pch(widgets daybook_ui)

# Its texts in other languages, with Qt's own.
qt_add_lrelease(daybook_ui
  TS_FILES ${CMAKE_SOURCE_DIR}/resources/translations/daybook_ko.ts
  QM_FILES_OUTPUT_VARIABLE translations)
list(APPEND translations ${QT6_INSTALL_PREFIX}/${QT6_INSTALL_TRANSLATIONS}/qtbase_ko.qm)
foreach(translation IN LISTS translations)
  get_filename_component(name ${translation} NAME)
  set_source_files_properties(${translation} PROPERTIES QT_RESOURCE_ALIAS ${name})
endforeach()
qt_add_resources(daybook_ui translations PREFIX /daybook/translations FILES ${translations})
