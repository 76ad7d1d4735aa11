#include "ui/importexport/rowchoicebar.h"

#include "ui/editor/suggestionedit.h"
#include "ui/widgets/controls.h"

#include <QCheckBox>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>

using namespace Qt::StringLiterals;

namespace daybook {

RowChoiceBar::RowChoiceBar(QWidget *parent)
    : QWidget(parent),
      m_label(new SuggestionEdit),
      m_transfer(new QCheckBox(tr("&Transfer"))),
      m_leaveOut(new QCheckBox(tr("Leave o&ut")))
{
    m_label->setObjectName(u"rowLabelEdit"_s);
    m_label->setInlineCompletionEnabled(true);
    m_label->setMaxLength(maximumLabelCodePoints);
    m_transfer->setObjectName(u"rowTransferCheckBox"_s);
    m_transfer->setToolTip(tr("Money between your own accounts counts neither as spending nor as income"));
    m_leaveOut->setObjectName(u"rowLeaveOutCheckBox"_s);
    m_leaveOut->setToolTip(tr("Skip the selected rows, also in later files"));
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->addWidget(createBuddyLabel(tr("La&bel of the selected rows:"), m_label));
    row->addWidget(m_label);
    row->addWidget(m_transfer);
    row->addWidget(m_leaveOut);
    connect(m_label, &QLineEdit::editingFinished, this, [this] {
        if (std::exchange(m_shownLabel, m_label->text()) != m_label->text())
            choose({.label = m_shownLabel.simplified()});
    });
    connect(m_transfer, &QCheckBox::clicked, this,
            [this](bool isChecked) { choose({.isTransfer = isChecked}); });
    connect(m_leaveOut, &QCheckBox::clicked, this,
            [this](bool isChecked) { choose({.isLeftOut = isChecked}); });
    setRows({});
}

void RowChoiceBar::setRows(const QList<Row> &rows)
{
    m_rows = rows;
    const auto isTrueForAll = [&rows](const auto &test) {
        return !rows.isEmpty() && std::ranges::all_of(rows, test);
    };
    const QString first = rows.value(0).entry.label;
    const bool isTyping = m_label->hasFocus() && m_label->text() != m_shownLabel;
    m_shownLabel =
        isTrueForAll([&first](const Row &row) { return row.entry.label == first; }) ? first : QString();
    if (!isTyping) // A preview can arrive at any time.
        m_label->setText(m_shownLabel);
    m_transfer->setChecked(
        isTrueForAll([](const Row &row) { return row.entry.values.contains(transferKey); }));
    m_leaveOut->setChecked(isTrueForAll([](const Row &row) { return row.source.isLeftOut; }));
    const auto isImported = [](const Row &row) { return !row.source.isLeftOut; };
    m_label->setEnabled(isTrueForAll(isImported));
    m_transfer->setEnabled(isTrueForAll(isImported) && std::ranges::any_of(rows, &Row::isPayment));
    m_leaveOut->setEnabled(!rows.isEmpty());
}

void RowChoiceBar::setLabels(const QStringList &labels) { m_label->setSuggestions(labels); }

void RowChoiceBar::choose(const RowChoice &choice)
{
    ImportOptions change;
    for (const Row &row : std::as_const(m_rows)) {
        if (row.isPayment || !choice.isTransfer.has_value())
            change.rows.insert(row.source.number, choice);
    }
    Q_EMIT changeChosen(change);
}

/// Enter ends a label, and must not also start the import.
void RowChoiceBar::keyPressEvent(QKeyEvent *event)
{
    event->setAccepted(m_label->hasFocus() &&
                       (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter));
}

} // namespace daybook
