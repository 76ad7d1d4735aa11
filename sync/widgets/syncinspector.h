#pragma once

#include "ui/presentation/viewstate.h"

#include <QDockWidget>

class QMainWindow;
class QSplitter;
class QTabWidget;

namespace daybook {

class DiagnosticsView;
class FaultsView;
class QueueView;
class ScenariosView;
class TrafficView;

/// A dock in which testers watch the queue and the traffic, inject faults and run scenarios.
///
/// Like the main window, it only displays state and emits requests. It links the selections of its views: a
/// selected record, operation or request highlights the related ones.
class SyncInspector final : public QDockWidget
{
    Q_OBJECT

public:
    /// The tabs next to the queue, in order.
    enum class Tab { Traffic, Faults, Scenarios, Diagnostics };

    /// \p clock must outlive the widget. While the inspector is open, its shortcuts also work in \p parent.
    SyncInspector(const Clock &clock, QMainWindow *parent);

    QueueView &queue() { return *m_queue; }
    TrafficView &traffic() { return *m_traffic; }
    FaultsView &faults() { return *m_faults; }
    ScenariosView &scenarios() { return *m_scenarios; }
    DiagnosticsView &diagnostics() { return *m_diagnostics; }

    void showTab(Tab tab);
    void setViewState(const ViewState &viewState);
    /// Highlights the operations and requests of the record \p id, which the user has selected in the window.
    void setSelectedRecord(const std::optional<RecordId> &id);
    /// Removes all data of the previous account.
    void reset();

Q_SIGNALS:
    void singleSteppingRequested(bool enabled);
    void stepRequested();
    void secondDeviceRequested();
    /// Emitted when the user selects an operation or a request, which belongs to the records \p ids.
    void recordsSelected(const QList<daybook::RecordId> &ids);
    void shown();

protected:
    void showEvent(QShowEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void setupUi();
    QWidget *createToolBar();
    void setQueueTabbed(bool isTabbed);
    void claimHeight();
    void selectRecords(const QList<RecordId> &ids);

    QueueView *m_queue;
    TrafficView *m_traffic;
    FaultsView *m_faults;
    ScenariosView *m_scenarios;
    DiagnosticsView *m_diagnostics;
    QTabWidget *m_tabs;
    QSplitter *m_splitter;
    QWidget *m_queuePane = nullptr;
    QWidget *m_toolBar = nullptr;
    QAction *m_pauseAction = nullptr;
    QAction *m_stepAction = nullptr;
    QAction *m_secondDeviceAction = nullptr;
    bool m_isSelectingRecords = false; ///< recordsSelected() is being emitted
};

} // namespace daybook
