#pragma once

#include "models/subjects/medication/dosecommand.h"
#include "ui/actions/destination.h"
#include "ui/presentation/accountstate.h"
#include "ui/widgets/banner.h"

#include <QWidget>

namespace daybook {

/// Lists the due reminders, the notices of medications and the due recurring entries, each with its own
/// buttons. It is hidden while nothing is due.
///
/// In a SteadyArea under the pointer, a row that is no longer due keeps its place without buttons, and a new
/// row waits.
class DueItemList final : public QWidget
{
    Q_OBJECT

public:
    enum class Command { AddEntries, EditAndAdd, UseSimilar, SkipEntries };
    Q_ENUM(Command)

    /// \p clock and \p state must outlive the list. It is hidden until setDestination() is called.
    DueItemList(const Clock &clock, const AccountState &state, QWidget *parent = nullptr);

    /// Shows the items of one tracker, all items for Today, and no items for other pages.
    void setDestination(const Destination &destination);

    /// Returns the time of \p reminder, which belongs to \p tracker, and the time of the last entry.
    static QString reminderText(const DueReminder &reminder, const Tracker &tracker, QDate today,
                                const QLocale &locale);
    static QString noticeText(QStringList titles); ///< says that the trackers \p titles are due

Q_SIGNALS:
    /// \p items is not empty, and has one element for Command::EditAndAdd.
    void commandChosen(daybook::DueItemList::Command command, const QList<daybook::DueItem> &items);
    void reminderDone(const daybook::DueReminder &reminder);
    void reminderPostponed(const daybook::DueReminder &reminder);
    void reminderSkipped(const daybook::DueReminder &reminder);
    void doseCommandChosen(const daybook::DoseCommand &command);
    void refillRequested(const daybook::RecordId &trackerId);
    void emptied(); ///< Emitted if the last row is removed while it has the focus.
    void rowsChanged();

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    struct Row
    {
        std::optional<Tracker> tracker;
        QString text;
        QList<BannerButton> buttons;
        QString id = {}; ///< distinguishes the rows of a tracker that have the same first button
        bool isEnabled = true;
        bool inheritsFocus = false; ///< from the completed row that it replaces

        QString key() const; ///< stays the same while the row is due
    };

    bool shows(const RecordId &trackerId) const;
    void updateRows();
    void showRows();
    void passFocus(const QWidget &button, const QString &key, qsizetype index);
    Row reminderRow(const DueReminder &reminder, QDate today);
    std::function<void()> doseHandler(const DoseCommand &command);
    QList<Row> doseRows(const Tracker &tracker);
    Row itemRow(const DueItem &item, QDate today);
    Row allItemsRow(const QList<DueItem> &items);
    QWidget *createRow(const Row &row);

    const Clock &m_clock;
    const AccountState &m_state;
    Destination m_destination{Destination::Page::AllEntries};
    // The rows are created again only if one of these members changes.
    QList<DueReminder> m_reminders;
    QList<DueItem> m_items;
    QStringList m_texts;
    QList<Row> m_dueRows;
    // These lists describe the displayed rows, and have the same size.
    QList<Row> m_shownRows;
    QStringList m_shownKeys;
    QList<QWidget *> m_rows;
    QWidget *m_tabAnchor; ///< precedes the buttons in the tab order, and never has the focus
};

} // namespace daybook
