#pragma once

#include "models/io/importtypes.h"

#include <QDateTime>
#include <QDialog>

class QCheckBox;
class QLabel;
class QProgressBar;
class QPushButton;
class QTabWidget;
class QTreeWidget;

namespace daybook {

class CsvOptionsForm;
class PlaceholderLabel;
class InlineMessage;

/// A file on its way in: by which rules it is read, what its first entries will be, which rows cannot be read
/// and why. Not modal: the window can be used while entries are added. Stays until it is closed or
/// the next file comes, with what came of it.
class ImportDialog final : public QDialog
{
    Q_OBJECT

public:
    ImportDialog(const QString &path, const QStringList &categories, QWidget *parent = nullptr);

    /// Rows that were copied, in place of a file.
    void setText(const QString &text);
    /// The answer to importRequested().
    void setReport(const ImportReport &report);
    void setProgress(qint64 added, double fraction);
    /// Has the file looked through by what is chosen; the answer may come late where it is large.
    void requestPreview();
    bool isImporting() const { return m_state == State::Importing; }
    bool isFinished() const { return m_state == State::Finished; }

public Q_SLOTS:
    void reject() override;

Q_SIGNALS:
    void importRequested(const daybook::ImportRequest &request);
    void stopRequested(); ///< what was added stays

private:
    enum class State { Scanning, Ready, Importing, Finished };

    void setupUi();
    QTreeWidget *addTreeTab(const QString &name, const QStringList &columns);
    void startImport();
    void setState(State state);
    void updatePreview();
    QString summaryText() const;
    QString errorMessage() const;
    void copyInvalidRows() const;

    QString m_path;
    QByteArray m_text;
    std::pair<qint64, QDateTime> m_fileStamp; ///< when it was looked through last
    State m_state = State::Scanning;
    ImportReport m_report;
    CsvOptionsForm *m_optionsForm;
    QTabWidget *m_tabs;
    QTreeWidget *m_previewTree;
    QTreeWidget *m_invalidRowsTree;
    PlaceholderLabel *m_invalidRowsPlaceholder;
    QCheckBox *m_skipDuplicates;
    QLabel *m_summary;
    QProgressBar *m_progress;
    InlineMessage *m_error;
    QPushButton *m_copyButton;
    QPushButton *m_importButton;
    QPushButton *m_closeButton;
};

} // namespace daybook
