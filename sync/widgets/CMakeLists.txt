# DaybookSync::Widgets: the delegates and the Sync Inspector. The headers in the subfolders are private.
add_library(daybook_widgets STATIC
  recorddelegate.cpp recorddelegate.h
  syncbadgedelegate.cpp syncbadgedelegate.h
  syncinspector.cpp syncinspector.h
  faultsview.cpp faultsview.h
  inspectormodel.cpp inspectormodel.h
  inspectortable.cpp inspectortable.h
  queuemodel.cpp queuemodel.h
  queueview.cpp queueview.h
  trafficmodel.cpp trafficmodel.h
  trafficview.cpp trafficview.h
  support/accessibility.cpp support/accessibility.h
  support/elidedlabel.cpp support/elidedlabel.h
  support/flowlayout.cpp support/flowlayout.h
  support/iconlabel.cpp support/iconlabel.h
  support/inlinemessage.cpp support/inlinemessage.h
  support/jobqueue.cpp support/jobqueue.h
  support/placeholderlabel.cpp support/placeholderlabel.h
  support/refreshscheduler.cpp support/refreshscheduler.h
  support/savefiledialog.cpp support/savefiledialog.h
  support/secondarytextdelegate.cpp support/secondarytextdelegate.h
  support/themedicon.cpp support/themedicon.h
  support/treerows.cpp support/treerows.h
  support/widgetutils.cpp support/widgetutils.h
  support/text/attempttext.cpp support/text/attempttext.h
  support/text/faulttext.cpp support/text/faulttext.h
  support/text/problemtext.cpp support/text/problemtext.h
  support/text/timetext.cpp support/text/timetext.h
  daybooksyncwidgets.qrc)
target_link_libraries(daybook_widgets PUBLIC daybook_client Qt6::Concurrent Qt6::Widgets)
set_target_properties(daybook_widgets PROPERTIES AUTORCC ON)
daybook_add_moc(daybook_widgets)
daybook_use_pch(widgets daybook_widgets)
