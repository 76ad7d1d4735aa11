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
class FileDialogs final : public QObject
{
    Q_OBJECT

public:
    explicit FileDialogs(QWidget *window);

    void setCategories(const QStringList &categories) { m_categories = categories; }
    void askForImport();
    void importFrom(const QString &path);
    void importRows(const QString &text);
    /// \p username stands in the name that is suggested; it may be empty.
    void askForExport(const QString &username);
    /// What becomes of the file that is on its way, in words; empty where none is.
    QString leftHalfDone() const;
    /// All of it was about another account.
    void dismiss();

    // The answers to importRequested and exportRequested.
    void setImportProgress(qint64 added, double done);
    void setImportReport(const ImportReport &report);
    void setExportProgress(qint64 count);
    void exported(qint64 count, const QString &path);
    void exportFailed(const Error &error);

Q_SIGNALS:
    void importRequested(const daybook::ImportRequest &request);
    void exportRequested(const QString &path);
    void stopRequested();
    void done(const QString &text);
    void failed(const QString &text);
    void idle(); ///< no file is on its way, or none any more

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    bool isBusy();
    void openImport(const QString &path, const QString &text);
    void endImport();
    void endExport();
    void tellIfIdle();

    QWidget *m_window;
    QStringList m_categories;
    QPointer<ImportDialog> m_import;
    QPointer<QProgressDialog> m_export;
};

} // namespace daybook
