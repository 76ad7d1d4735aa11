#pragma once

#include <DaybookSync/Record>
#include <DaybookSync/Result>

#include <QWidget>

#include <functional>
#include <memory>

namespace daybook {

class Database;

/// A widget in which testers watch the queue and the traffic of a Database, pause syncing and inject faults.
///
/// It follows the current account, and reads the queue in the background, only while it is visible. A
/// selected operation or request highlights the related ones. QWidget::actions() returns the actions of its
/// shortcuts.
class DAYBOOKSYNC_WIDGETS_EXPORT SyncInspector final : public QWidget
{
    Q_OBJECT

public:
    using RecordDescriber = std::function<QString(const Collection &, const Fields &)>;

    enum class Task { ReadQueue, ChangeRecord, ExportTraffic };

    /// Replaces parts of the default behavior. Each function may be empty.
    struct Hooks
    {
        /// Returns one line for the Record column. The default lists the text fields.
        RecordDescriber describeRecord = {};
        /// Asks the user, and discards the record's changes. The default uses a message box.
        std::function<void(const RecordId &)> confirmDiscard = {};
        /// By default, the inspector shows errors and confirmations at its top.
        std::function<void(Task, const Error &)> showError = {};
        std::function<void(const QString &)> showSuccess = {};
    };

    /// Creates an inspector that is empty until \p database is open. \p database may be null, and may be
    /// destroyed first.
    explicit SyncInspector(Database *database, QWidget *parent = nullptr);
    ~SyncInspector() override;

    void setHooks(const Hooks &hooks);
    /// Adds \p page after the previous tabs, and takes ownership of it. Call this before showing the
    /// inspector.
    void addTab(QWidget *page, const QString &title);
    /// Shows the tab at \p index. Traffic is 0, Faults is 1, and the added tabs follow.
    void showTab(int index);
    /// Adds a button for \p action opposite Pause and Step. Call this before showing the inspector.
    void addToolBarAction(QAction *action);

public Q_SLOTS:
    /// Highlights the operations and requests of the record \p id, and offers it as the target of a fault.
    void setSelectedRecord(const std::optional<daybook::RecordId> &id);
    /// Reads the queue again soon. This is only necessary after a change that the Database does not signal.
    void refresh();

Q_SIGNALS:
    /// Emitted when the user selects an operation or a request, which belongs to the records \p ids.
    void recordsSelected(const QList<daybook::RecordId> &ids);

protected:
    void showEvent(QShowEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    class Private;
    std::unique_ptr<Private> d;
};

} // namespace daybook
