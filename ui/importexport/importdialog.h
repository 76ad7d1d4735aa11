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

class CsvRulesForm;
class EmptyText;
class MessageLine;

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
    void setProgress(qint64 added, double done);
    /// Has the file looked through by what is chosen; the answer may come late where it is large.
    void look();
    bool isImporting() const { return m_phase == Phase::Importing; }
    bool isDone() const { return m_phase == Phase::Done; }

public Q_SLOTS:
    void reject() override;

Q_SIGNALS:
    void importRequested(const daybook::ImportRequest &request);
    void stopRequested(); ///< what was added stays

private:
    enum class Phase { Looking, Ready, Importing, Done };

    void layOut();
    QTreeWidget *addList(const QString &name, const QStringList &columns);
    void import();
    void enter(Phase phase);
    void showRows();
    QString summary() const;
    QString problem() const;
    void copyBadRows() const;

    QString m_path;
    QByteArray m_text;
    std::pair<qint64, QDateTime> m_stateOfFile; ///< when it was looked through last
    Phase m_phase = Phase::Looking;
    ImportReport m_report;
    CsvRulesForm *m_rules;
    QTabWidget *m_tabs;
    QTreeWidget *m_first;
    QTreeWidget *m_bad;
    EmptyText *m_noneBad;
    QCheckBox *m_skipsKnown;
    QLabel *m_summary;
    QProgressBar *m_progress;
    MessageLine *m_problem;
    QPushButton *m_copy;
    QPushButton *m_import;
    QPushButton *m_close;
};

} // namespace daybook
