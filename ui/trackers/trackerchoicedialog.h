#pragma once

#include "models/tracker/tracker.h"
#include "ui/editor/trackerdialog.h"

class QTreeWidget;

namespace daybook {

/// Lets the user choose a template or a tracker from a list.
class TrackerChoiceDialog final : public TrackerDialog
{
    Q_OBJECT

public:
    struct Choice
    {
        QString id;
        Tracker tracker;
        QString description;
    };

    /// Shows \p prompt above \p choices. The accept button is disabled if there are no choices.
    TrackerChoiceDialog(const QString &title, const QString &acceptText, const QString &prompt,
                        const QList<Choice> &choices, QWidget *parent);

    /// Returns the selected choice. The list must not be empty.
    const Choice &choice() const;

Q_SIGNALS:
    void choiceChanged();

protected:
    void showEvent(QShowEvent *event) override;

private:
    QList<Choice> m_choices;
    QTreeWidget *m_list;
};

} // namespace daybook
