# The widgets. They display values and item models, and report user actions through signals.
file(GLOB subject_sources CONFIGURE_DEPENDS subjects/*/*.cpp subjects/*/*.h)
add_library(daybook_ui STATIC ${subject_sources}
  account/accountprompts.cpp account/accountprompts.h
  account/addcomputerdialog.cpp account/addcomputerdialog.h
  account/addphonedialog.cpp account/addphonedialog.h
  account/authoritypage.cpp account/authoritypage.h
  account/changepassworddialog.cpp account/changepassworddialog.h
  account/credentialsdialog.cpp account/credentialsdialog.h
  account/deleteaccountdialog.cpp account/deleteaccountdialog.h
  account/downloaddialog.cpp account/downloaddialog.h
  account/formutils.cpp account/formutils.h
  account/newtokendialog.cpp account/newtokendialog.h
  account/qrcode.cpp account/qrcode.h
  account/removedatadialog.cpp account/removedatadialog.h
  account/signindialog.cpp account/signindialog.h account/signindialog.ui
  account/signoutdialog.cpp account/signoutdialog.h account/signoutdialog.ui
  account/tokensecretdialog.cpp account/tokensecretdialog.h
  actions/availableactions.cpp actions/availableactions.h
  actions/destination.h
  actions/mainwindowactions.cpp actions/mainwindowactions.h
  backup/backupbanners.cpp backup/backupbanners.h
  backup/backupfolderedit.cpp backup/backupfolderedit.h
  backup/restoredialog.cpp backup/restoredialog.h
  backup/restoremodel.cpp backup/restoremodel.h
  chart/chartaxis.cpp chart/chartaxis.h
  chart/chartdata.cpp chart/chartdata.h
  chart/chartrenderer.cpp chart/chartrenderer.h
  chart/chartview.cpp chart/chartview.h
  chart/fieldcomparisonrenderer.cpp chart/fieldcomparisonrenderer.h
  chart/labelbreakdown.cpp chart/labelbreakdown.h
  chart/trackerchart.cpp chart/trackerchart.h
  conflict/conflictdialog.cpp conflict/conflictdialog.h conflict/conflictdialog.ui
  conflict/conflictgrid.cpp conflict/conflictgrid.h
  conflict/conflictpart.cpp conflict/conflictpart.h
  conflict/wrappingradiobutton.cpp conflict/wrappingradiobutton.h
  details/attemptproxymodel.cpp details/attemptproxymodel.h
  details/attemptreport.cpp details/attemptreport.h
  details/historyview.cpp details/historyview.h
  details/syncdetailspanel.cpp details/syncdetailspanel.h
  diagnostics/comparisondialog.cpp diagnostics/comparisondialog.h diagnostics/comparisondialog.ui
  diagnostics/databaseerrordialog.cpp diagnostics/databaseerrordialog.h
  editor/changedateedit.cpp editor/changedateedit.h
  editor/datetimeedit.cpp editor/datetimeedit.h
  editor/entryeditdialog.cpp editor/entryeditdialog.h
  editor/entryform.cpp editor/entryform.h
  editor/entryinputs.cpp editor/entryinputs.h
  editor/entrylookup.h
  editor/entryvalidation.cpp editor/entryvalidation.h
  editor/paymentinputs.cpp editor/paymentinputs.h
  editor/splitedit.cpp editor/splitedit.h
  editor/suggestionedit.cpp editor/suggestionedit.h
  editor/timestampedit.cpp editor/timestampedit.h
  editor/trackerdialog.cpp editor/trackerdialog.h
  editor/unitinput.cpp editor/unitinput.h
  editor/valueedit.cpp editor/valueedit.h
  editor/valueinput.cpp editor/valueinput.h
  entries/columnlayout.cpp entries/columnlayout.h
  entries/daygriddialog.cpp entries/daygriddialog.h
  entries/deletedentrymodel.cpp entries/deletedentrymodel.h
  entries/entryactions.cpp entries/entryactions.h
  entries/entrybrowser.cpp entries/entrybrowser.h
  entries/entrydelegate.cpp entries/entrydelegate.h
  entries/entrytableview.cpp entries/entrytableview.h
  entries/failuresummary.cpp entries/failuresummary.h
  entries/recentlydeleteddialog.cpp entries/recentlydeleteddialog.h
  entries/roweditor.cpp entries/roweditor.h
  entries/searchfield.cpp entries/searchfield.h
  entries/selectionsummary.cpp entries/selectionsummary.h
  entries/syncbadgeproxymodel.cpp entries/syncbadgeproxymodel.h
  entries/unsyncedrecordlist.cpp entries/unsyncedrecordlist.h
  help/aboutdialog.cpp help/aboutdialog.h
  help/userguidewindow.cpp help/userguidewindow.h
  importexport/columnroleheader.cpp importexport/columnroleheader.h
  importexport/csvmappingview.cpp importexport/csvmappingview.h
  importexport/exportscopedialog.cpp importexport/exportscopedialog.h
  importexport/fieldmappingview.cpp importexport/fieldmappingview.h
  importexport/importdialog.cpp importexport/importdialog.h
  importexport/importresultview.cpp importexport/importresultview.h
  importexport/rowchoicebar.cpp importexport/rowchoicebar.h
  inspector/diagnosticsview.cpp inspector/diagnosticsview.h inspector/diagnosticsview.ui
  inspector/faultbanner.cpp inspector/faultbanner.h
  inspector/inspectordock.cpp inspector/inspectordock.h
  inspector/scenariosview.cpp inspector/scenariosview.h
  mainwindow/bannerarea.cpp mainwindow/bannerarea.h
  mainwindow/desktopintegration.cpp mainwindow/desktopintegration.h
  mainwindow/leaveconfirmation.cpp mainwindow/leaveconfirmation.h
  mainwindow/mainwindow.cpp mainwindow/mainwindow.h
  mainwindow/noticebutton.cpp mainwindow/noticebutton.h
  mainwindow/notificationpolicy.cpp mainwindow/notificationpolicy.h
  mainwindow/resultmessage.cpp mainwindow/resultmessage.h
  mainwindow/statusbarbuttons.cpp mainwindow/statusbarbuttons.h
  mainwindow/syncstatusbar.cpp mainwindow/syncstatusbar.h
  mainwindow/toast.cpp mainwindow/toast.h
  mainwindow/trayicon.cpp mainwindow/trayicon.h
  today/figuretiles.cpp today/figuretiles.h
  today/todaypage.cpp today/todaypage.h
  today/tilelayout.cpp today/tilelayout.h
  today/trackercard.cpp today/trackercard.h
  today/welcomepage.cpp today/welcomepage.h
  pages/entrypage.cpp pages/entrypage.h
  pages/fieldcomparisondialog.cpp pages/fieldcomparisondialog.h
  pages/labelfilterbox.cpp pages/labelfilterbox.h
  pages/omissionnotice.cpp pages/omissionnotice.h
  pages/pagearea.cpp pages/pagearea.h
  pages/periodselector.cpp pages/periodselector.h
  pages/settingbuttons.cpp pages/settingbuttons.h
  pages/setuppanel.cpp pages/setuppanel.h
  pages/sidebardrawer.cpp pages/sidebardrawer.h
  pages/trackernotice.cpp pages/trackernotice.h
  pages/unlikelyentriesdialog.cpp pages/unlikelyentriesdialog.h
  presentation/accountstate.cpp presentation/accountstate.h
  presentation/entrytext.cpp presentation/entrytext.h
  presentation/errortext.cpp presentation/errortext.h
  presentation/flatstyle.cpp presentation/flatstyle.h
  presentation/largelist.h
  presentation/syncblocker.cpp presentation/syncblocker.h
  presentation/theme.cpp presentation/theme.h
  presentation/trackerrecordtext.cpp presentation/trackerrecordtext.h
  presentation/translations.cpp presentation/translations.h
  presentation/viewstate.h
  recurring/dueitemdialog.cpp recurring/dueitemdialog.h
  recurring/dueitemlist.cpp recurring/dueitemlist.h
  recurring/recurrenceeditdialog.cpp recurring/recurrenceeditdialog.h
  recurring/recurrencelistdialog.cpp recurring/recurrencelistdialog.h
  report/appointmentpages.cpp report/appointmentpages.h
  report/report.h
  report/reportblocks.cpp report/reportblocks.h
  report/reportdialog.cpp report/reportdialog.h
  report/reportdocument.cpp report/reportdocument.h
  report/reportpreview.cpp report/reportpreview.h
  report/reporttables.cpp report/reporttables.h
  settings/settingsdialog.cpp settings/settingsdialog.h
  sidebar/sidebar.cpp sidebar/sidebar.h
  sidebar/sidebardelegate.cpp sidebar/sidebardelegate.h
  sidebar/sidebarmodel.cpp sidebar/sidebarmodel.h
  trackers/currencydialog.cpp trackers/currencydialog.h
  trackers/formulaeditor.cpp trackers/formulaeditor.h
  trackers/labelrenamedialog.cpp trackers/labelrenamedialog.h
  trackers/mappingeditor.cpp trackers/mappingeditor.h
  trackers/mergequestionlist.cpp trackers/mergequestionlist.h
  trackers/scheduleedit.cpp trackers/scheduleedit.h
  trackers/trackeractions.cpp trackers/trackeractions.h
  trackers/trackerchoicedialog.cpp trackers/trackerchoicedialog.h
  trackers/trackereditdialog.cpp trackers/trackereditdialog.h
  trackers/trackerfieldseditor.cpp trackers/trackerfieldseditor.h
  trackers/unitcorrectiondialog.cpp trackers/unitcorrectiondialog.h
  widgets/activationguard.cpp widgets/activationguard.h
  widgets/banner.cpp widgets/banner.h
  widgets/choicebuttons.cpp widgets/choicebuttons.h
  widgets/controls.cpp widgets/controls.h
  widgets/dialogpointer.h
  widgets/dialogsize.cpp widgets/dialogsize.h
  widgets/pagelayout.cpp widgets/pagelayout.h
  widgets/painting.cpp widgets/painting.h
  widgets/printabletext.cpp widgets/printabletext.h
  widgets/progressdialog.cpp widgets/progressdialog.h
  widgets/prompts.cpp widgets/prompts.h
  widgets/screenfitter.cpp widgets/screenfitter.h
  widgets/searchmarks.cpp widgets/searchmarks.h
  widgets/steadyarea.cpp widgets/steadyarea.h
  widgets/undokeyrouter.cpp widgets/undokeyrouter.h
  widgets/wrappingtreeview.cpp widgets/wrappingtreeview.h)
target_link_libraries(daybook_ui PUBLIC daybook_credentials daybook_formats daybook_items daybook_widgets
  PRIVATE daybook_diagnostics Qt6::PrintSupport)
if(DAYBOOK_QR_CODES)
  target_link_libraries(daybook_ui PRIVATE PkgConfig::qrcodegencpp)
  target_compile_definitions(daybook_ui PRIVATE DAYBOOK_QR_CODES)
endif()
set_target_properties(daybook_ui PROPERTIES AUTOUIC ON)
daybook_add_moc(daybook_ui)
daybook_use_pch(widgets daybook_ui)

file(GLOB icons CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/resources/icons/*.svg)
set_source_files_properties(${PROJECT_SOURCE_DIR}/LICENSE PROPERTIES QT_RESOURCE_ALIAS LICENSE)
qt_add_resources(daybook_ui daybook PREFIX /daybook BASE ${PROJECT_SOURCE_DIR}/resources
  FILES ${icons} ${PROJECT_SOURCE_DIR}/resources/docs/user-guide.md ${PROJECT_SOURCE_DIR}/LICENSE)
daybook_add_subject_icons(daybook_ui /daybook/icons)

# Embeds every translation of Daybook. Qt's own translations have another license, and stay separate files.
file(GLOB ts_files CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/translations/daybook_*.ts)
qt_add_lrelease(daybook_ui TS_FILES ${ts_files} QM_FILES_OUTPUT_VARIABLE translations)
foreach(translation IN LISTS translations)
  get_filename_component(name ${translation} NAME)
  set_source_files_properties(${translation} PROPERTIES QT_RESOURCE_ALIAS ${name})
endforeach()
qt_add_resources(daybook_ui translations PREFIX /daybook/translations FILES ${translations})
