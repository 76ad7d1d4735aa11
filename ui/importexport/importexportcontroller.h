#pragma once

#include "models/io/importtypes.h"

#include <QObject>
#include <QPointer>
#include <QStringList>

class QProgressDialog;

namespace daybook {

class ImportDialog;

/// Files with entries on their way in and out, as the main window shows them. A file dropped on the window is
/// imported. **Owner:** the window, which is their parent.
class ImportExportController final : public QObject
{
    Q_OBJECT

public:
    explicit ImportExportController(QWidget *window);

    void setCategories(const QStringList &categories) { m_categories = categories; }
    void chooseImportFile();
    void importFile(const QString &path);
    void importText(const QString &text);
    /// \p username stands in the name that is suggested; it may be empty.
    void chooseExportFile(const QString &username);
    /// What becomes of the file that is on its way, in words; empty where none is.
    QString pendingWorkWarning() const;
    /// All of it was about another account.
    void closeDialogs();

    // The answers to importRequested and exportRequested.
    void setImportProgress(qint64 added, double fraction);
    void setImportReport(const ImportReport &report);
    void setExportProgress(qint64 count);
    void handleExportFinished(qint64 count, const QString &path);
    void handleExportFailed(const Error &error);

Q_SIGNALS:
    void importRequested(const daybook::ImportRequest &request);
    void exportRequested(const QString &path);
    void stopRequested();
    void succeeded(const QString &text);
    void failed(const QString &text);
    void idle(); ///< no file is on its way, or none any more

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    bool activateBusyDialog();
    void openImportDialog(const QString &path, const QString &text);
    void closeImportDialog();
    void closeExportDialog();
    void emitIdleIfDone();

    QWidget *m_window;
    QStringList m_categories;
    QPointer<ImportDialog> m_importDialog;
    QPointer<QProgressDialog> m_exportDialog;
};

} // namespace daybook
