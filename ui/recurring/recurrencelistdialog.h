#pragma once

#include "models/tracker/tracker.h"

#include <QDialog>

class QPushButton;
class QTreeWidget;

namespace daybook {

class InlineMessage;

/// Lists the recurrences of one tracker.
class RecurrenceListDialog final : public QDialog
{
    Q_OBJECT

public:
    explicit RecurrenceListDialog(QWidget *parent = nullptr);

    void setRules(const Tracker &tracker, const QList<Recurrence> &rules, QDate today);
    InlineMessage &message() { return *m_message; }

Q_SIGNALS:
    /// Requests to open the editor for \p rule, or for a new rule if it is empty.
    void editRequested(const std::optional<daybook::Recurrence> &rule);
    void endRequested(const daybook::Recurrence &rule);

private:
    QList<Recurrence> m_rules;
    QTreeWidget *m_list;
    InlineMessage *m_message;
    QPushButton *m_editButton;
    QPushButton *m_endButton;
};

} // namespace daybook
