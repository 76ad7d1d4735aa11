# DaybookSync::Widgets: the delegates and the Sync Inspector.
add_library(daybook_widgets STATIC
  faultsview.cpp faultsview.h
  inspectormodel.cpp inspectormodel.h
  inspectortable.cpp inspectortable.h
  queuemodel.cpp queuemodel.h
  queueview.cpp queueview.h
  recorddelegate.cpp recorddelegate.h
  recordform.cpp recordform.h
  syncbadge.h
  syncbadgedelegate.cpp syncbadgedelegate.h
  syncinspector.cpp syncinspector.h
  trafficmodel.cpp trafficmodel.h
  trafficview.cpp trafficview.h
  widgetbinding.cpp widgetbinding.h
  ../internal/texts/attempttext.cpp ../internal/texts/attempttext.h
  ../internal/texts/faulttext.cpp ../internal/texts/faulttext.h
  ../internal/texts/timetext.cpp ../internal/texts/timetext.h
  ../internal/widgets/accessibility.cpp ../internal/widgets/accessibility.h
  ../internal/widgets/elidedlabel.cpp ../internal/widgets/elidedlabel.h
  ../internal/widgets/flowlayout.cpp ../internal/widgets/flowlayout.h
  ../internal/widgets/iconlabel.cpp ../internal/widgets/iconlabel.h
  ../internal/widgets/inlinemessage.cpp ../internal/widgets/inlinemessage.h
  ../internal/widgets/jobqueue.cpp ../internal/widgets/jobqueue.h
  ../internal/widgets/placeholderlabel.cpp ../internal/widgets/placeholderlabel.h
  ../internal/widgets/refreshscheduler.cpp ../internal/widgets/refreshscheduler.h
  ../internal/widgets/savefiledialog.cpp ../internal/widgets/savefiledialog.h
  ../internal/widgets/secondarytextdelegate.cpp ../internal/widgets/secondarytextdelegate.h
  ../internal/widgets/themedicon.cpp ../internal/widgets/themedicon.h
  ../internal/widgets/treerows.cpp ../internal/widgets/treerows.h
  ../internal/widgets/widgetutils.cpp ../internal/widgets/widgetutils.h)
target_link_libraries(daybook_widgets PUBLIC daybook_client Qt6::Concurrent Qt6::Widgets)
# With AUTORCC, CMake 3.25 can evaluate $<TARGET_OBJECTS> before it has added the generated source.
set(resources "")
qt_add_resources(resources daybooksyncwidgets.qrc)
target_sources(daybook_widgets PRIVATE ${resources})
set_source_files_properties(${resources} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
daybook_add_moc(daybook_widgets)
daybook_use_pch(widgets daybook_widgets)
