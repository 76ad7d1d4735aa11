#include "ui/entries/roweditor.h"

#include "models/subjects/sleep/clockchange.h"
#include "models/tracker/valuetext.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "ui/editor/entryvalidation.h"
#include "ui/editor/valueedit.h"
#include "ui/entries/entrytableview.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QScrollBar>
#include <QStyle>

#include <utility>

namespace daybook {

using namespace Qt::StringLiterals;

RowEditor::RowEditor(EntryTableView *table)
    : QObject(table),
      m_table(table),
      m_message(new InlineMessage(table))
{
    m_message->setObjectName(u"rowEditorMessage"_s);
    m_followTimer.setSingleShot(true);
    connect(&m_followTimer, &QTimer::timeout, this, &RowEditor::followEntry);
    connect(m_message, &InlineMessage::suggestionChosen, this, &RowEditor::handleChoice);
}

/// Returns the field of the only value that \p column has for \p shown, if a line of text can edit it.
std::optional<TrackerField> RowEditor::editableField(int column, const Entry &shown) const
{
    const EntryColumns &columns = m_table->entryModel()->columns();
    const EntryFields &fields = shown.fields;
    if (shown.deleted || shown.sync.state == SyncState::Conflict || !columns.appliesTo(fields))
        return {};
    QString key;
    if (const TrackerField *own = columns.trackerField(column))
        key = own->key;
    else if (column == EntryTableModel::Value && fields.values.size() == 1)
        key = fields.values.firstKey();
    const Tracker tracker = columns.trackers().forId(fields.trackerId);
    const TrackerField *field = tracker.field(key);
    if (!field || field->isHidden || field->type == FieldType::CheckMark ||
        !field->toDisplay(fields.value(key)) || fields.replacedReading(key))
        return {};
    return *field;
}

bool RowEditor::open(const QModelIndex &index)
{
    const EntryTableModel *model = m_table->entryModel();
    if (!model || !index.isValid() || m_table->isColumnHidden(index.column()))
        return false;
    const std::optional<Entry> shown = model->entry(index.row());
    const std::optional<TrackerField> field = shown ? editableField(index.column(), *shown) : std::nullopt;
    if (!field)
        return false;
    if (hasUnsavedText()) {
        if (!m_edit->isHidden()) // Otherwise the message already asks about the text.
            showError(tr("Press Enter to save this value, or Esc to discard it."));
        return true;
    }
    close();
    m_entry = *shown;
    m_trackers = model->columns().trackers();
    m_field = *field;
    m_initialText = formatValue(m_field, *m_entry.fields.value(m_field.key), m_table->locale());
    m_table->scrollTo(index);
    createEdit();
    followEntry();
    return true;
}

void RowEditor::createEdit()
{
    m_edit = new ValueEdit(m_table->viewport());
    m_edit->setObjectName(u"rowValueEdit"_s);
    m_edit->setAccessibleName(m_field.title());
    m_edit->setUnit(unitSymbol(m_field.unit, m_table->locale()));
    m_edit->setText(m_initialText);
    m_edit->selectAll();
    m_edit->show();
    m_edit->setFocus();
    m_edit->installEventFilter(this);
    connect(m_edit, &QLineEdit::textEdited, m_message, &InlineMessage::clear);

    // These connections end with the line edit.
    const auto follow = [this] { m_followTimer.start(); };
    const QAbstractItemModel *model = m_table->model();
    connect(model, &QAbstractItemModel::rowsInserted, m_edit, follow);
    connect(model, &QAbstractItemModel::rowsRemoved, m_edit, follow);
    connect(model, &QAbstractItemModel::rowsMoved, m_edit, follow);
    connect(model, &QAbstractItemModel::layoutChanged, m_edit, follow);
    connect(model, &QAbstractItemModel::headerDataChanged, m_edit, follow);
    connect(m_table->entryModel(), &EntryTableModel::loaded, m_edit, follow);
    connect(m_table->horizontalHeader(), &QHeaderView::sectionResized, m_edit, follow);
    connect(m_table->horizontalHeader(), &QHeaderView::sectionMoved, m_edit, follow);
    connect(m_table->horizontalScrollBar(), &QScrollBar::valueChanged, m_edit, follow);
    connect(m_table->verticalScrollBar(), &QScrollBar::valueChanged, m_edit, follow);
    // The model is reset only when the table leaves the account.
    connect(model, &QAbstractItemModel::modelReset, m_edit, [this] { close(); });
}

void RowEditor::close()
{
    if (!m_edit)
        return;
    // Hiding a widget that has the focus would pass it to an input field.
    if (const QWidget *focused = m_table->window()->focusWidget();
        focused == m_edit || m_message->isAncestorOf(focused))
        m_table->setFocus();
    m_message->clear();
    ValueEdit *edit = std::exchange(m_edit, nullptr);
    edit->hide();
    edit->deleteLater(); // It may be handling a key.
}

bool RowEditor::hasUnsavedText() const { return m_edit && m_edit->text() != m_initialText; }

QString RowEditor::text() const { return m_edit ? m_edit->text() : QString(); }

void RowEditor::showError(const QString &message)
{
    m_message->showError(message);
    m_table->scrollTo(findCell());
    if (m_edit)
        m_edit->setFocus();
}

/// Returns the cell that has the edited value now, or an invalid index.
QModelIndex RowEditor::findCell() const
{
    const EntryTableModel *model = m_table->entryModel();
    if (!model)
        return {};
    const EntryColumns &columns = model->columns();
    for (int column = 0; column < columns.count(); ++column) {
        const TrackerField *field = columns.trackerField(column);
        const bool hasValue = field ? field->key == m_field.key : column == EntryTableModel::Value;
        if (hasValue && !m_table->isColumnHidden(column))
            return m_table->model()->index(model->rowOf(m_entry.id), column);
    }
    return {};
}

/// Places the line edit on its cell. Closes an untouched edit that has lost the focus or its row.
void RowEditor::followEntry()
{
    if (!m_edit)
        return;
    const QModelIndex cell = findCell();
    const bool hasFocus = m_table->window()->focusWidget() == m_edit;
    if (!m_table->entryModel() || (!hasUnsavedText() && (!hasFocus || !cell.isValid()))) {
        close();
    } else if (cell.isValid()) {
        const QRect cellRect = m_table->visualRect(cell);
        QRect rect = QStyle::alignedRect(m_table->layoutDirection(), Qt::AlignLeft | Qt::AlignVCenter,
                                         m_edit->sizeHint().expandedTo(cellRect.size()), cellRect);
        rect.moveRight(std::min(rect.right(), std::max(cellRect.right(), m_table->viewport()->width() - 1)));
        m_edit->setGeometry(rect);
        if (m_edit->isHidden())
            m_message->clear();
        m_edit->show();
    } else if (!m_table->entryModel()->isLoading() && !m_edit->isHidden()) {
        if (hasFocus)
            m_table->setFocus();
        m_edit->hide();
        m_message->showQuestion(
            tr("The entry that you were editing is no longer in the list. “%1” has not been saved.")
                .arg(text().left(maxQuotedInputLength)),
            {tr("Continue Editing…"), tr("Discard")}, m_table);
    }
}

void RowEditor::save()
{
    EntryFields draft = m_entry.fields;
    if (text().trimmed().isEmpty()) {
        draft.setValue(m_field.key, std::nullopt);
    } else if (hasUnsavedText()) { // The initial text of a duration or a converted value is rounded.
        const auto value = validateValue(m_field, text(), m_table->locale());
        if (!value)
            return m_message->showSuggestions(value.error().text, value.error().suggestions, m_edit);
        draft.setValue(m_field.key, *value);
        applyClockChange(m_trackers.forId(draft.trackerId), {m_field}, text(), m_table->locale(), draft);
    }
    if (draft == m_entry.fields)
        close();
    else
        Q_EMIT saveRequested(draft);
}

void RowEditor::handleChoice(const QString &choice)
{
    if (!m_edit->isHidden()) { // The choice is a suggested value.
        m_edit->setText(choice);
        m_edit->setFocus();
        save();
    } else if (choice == tr("Discard")) {
        close();
    } else {
        Q_EMIT dialogRequested();
    }
}

bool RowEditor::eventFilter(QObject *watched, QEvent *event)
{
    if (watched != m_edit)
        return false;
    if (event->type() == QEvent::FocusOut)
        m_followTimer.start();
    if (event->type() != QEvent::KeyPress && event->type() != QEvent::ShortcutOverride)
        return false;
    // The table and the window have other meanings for these keys.
    const int key = static_cast<QKeyEvent *>(event)->key();
    const bool isEnter = key == Qt::Key_Return || key == Qt::Key_Enter;
    if (!isEnter && key != Qt::Key_Escape && key != Qt::Key_F2)
        return false;
    event->accept();
    if (event->type() == QEvent::KeyPress && isEnter)
        save();
    else if (event->type() == QEvent::KeyPress && key == Qt::Key_Escape)
        close();
    return true;
}

} // namespace daybook
