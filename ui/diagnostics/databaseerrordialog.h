#pragma once

#include <DaybookSync/Clock>
#include <DaybookSync/RecoveryReport>
#include <DaybookSync/Result>

#include <QMessageBox>

namespace daybook {

/// Explains why the database cannot be used and offers the possible actions.
///
/// Without a parent, the dialog replaces the main window at startup and offers to quit.
class DatabaseErrorDialog final : public QMessageBox
{
    Q_OBJECT

public:
    enum class Action { None, Retry, Recover };

    DatabaseErrorDialog(const Error &error, const QString &folder, QWidget *parent = nullptr);
    /// Returns the action that the user chose. Call this function after the dialog has closed.
    Action selectedAction() const;

private:
    Action m_fix; ///< the action of the button with AcceptRole
};

/// Returns a sentence such as "Restored 87 entries from January 2." for a snapshot or backup of \p copyTime.
QString restoredEntriesText(qint64 entryCount, Instant copyTime);
/// Summarizes a database recovery, including the location of the damaged file. \p restoredText is the result
/// of restoredEntriesText(), or empty if nothing was restored.
QString recoveryReportText(const RecoveryReport &report, const QString &restoredText);

} // namespace daybook
