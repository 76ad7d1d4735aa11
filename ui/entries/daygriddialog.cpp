#include "ui/entries/daygriddialog.h"

#include "models/calendar/datetimeformat.h"
#include "models/entry/fieldtext.h"
#include "models/items/entrycolumns.h"
#include "models/subjects/money/payment.h"
#include "models/subjects/sleep/clockchange.h"
#include "models/tracker/valuetext.h"
#include "ui/editor/datetimeedit.h"
#include "ui/editor/entryvalidation.h"
#include "ui/editor/suggestionedit.h"
#include "ui/editor/valueedit.h"
#include "ui/widgets/activationguard.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/prompts.h"
#include "ui/widgets/screenfitter.h"

#include <QBoxLayout>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>
#include <QPushButton>
#include <QStyledItemDelegate>
#include <QTableWidget>
#include <QTimer>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

bool isEnterKey(const QEvent &event)
{
    if (event.type() != QEvent::KeyPress)
        return false;
    const int key = static_cast<const QKeyEvent &>(event).key();
    return key == Qt::Key_Return || key == Qt::Key_Enter;
}

/// Commits a cell as soon as Enter is pressed. Qt queues that, which would lose the keys of a fast typist.
class DayCellDelegate final : public QStyledItemDelegate
{
public:
    DayCellDelegate(std::function<void()> onEnter, QObject *parent)
        : QStyledItemDelegate(parent),
          m_onEnter(std::move(onEnter))
    {
    }

    QWidget *createEditor(QWidget *parent, const QStyleOptionViewItem &,
                          const QModelIndex &index) const override
    {
        auto *edit = new ValueEdit(parent);
        edit->setAccessibleName(index.model()->headerData(index.column(), Qt::Horizontal).toString());
        return edit;
    }

protected:
    bool eventFilter(QObject *watched, QEvent *event) override
    {
        if (!isEnterKey(*event))
            return QStyledItemDelegate::eventFilter(watched, event);
        Q_EMIT commitData(static_cast<QWidget *>(watched));
        Q_EMIT closeEditor(static_cast<QWidget *>(watched));
        m_onEnter();
        return true;
    }

private:
    std::function<void()> m_onEnter;
};

} // namespace

DayGridDialog::DayGridDialog(const Tracker &tracker, const Calendar &calendar, QDate today,
                             EntryReader readEntries, QWidget *parent)
    : TrackerDialog(tr("Past Days of %1").arg(tracker.title()), tr("&Add Entries"), parent),
      m_tracker(tracker),
      m_fields(tracker.visibleFields()),
      m_calendar(calendar),
      m_today(today),
      m_readEntries(std::move(readEntries)),
      m_from(new DateTimeEdit(DateTimeEdit::Parts::Date, [today] { return today; })),
      m_time(new DateTimeEdit(DateTimeEdit::Parts::Time)),
      m_label(new SuggestionEdit),
      m_table(new QTableWidget)
{
    m_from->setObjectName(u"gridFromEdit"_s);
    constexpr int initialDays = 14;
    m_from->setDate(today.addDays(1 - initialDays));
    m_time->setObjectName(u"gridTimeEdit"_s);
    m_label->setObjectName(u"gridLabelEdit"_s);
    for (QLineEdit *edit : QList<QLineEdit *>{m_time, m_label})
        edit->setPlaceholderText(tr("None"));
    auto *options = new QWidget;
    auto *row = new QHBoxLayout(options);
    row->setContentsMargins({});
    for (const auto &[text, edit] : QList<std::pair<QString, QLineEdit *>>{
             {tr("&From:"), m_from}, {tr("&Time:"), m_time}, {tr("&Label:"), m_label}}) {
        row->addWidget(createBuddyLabel(text, edit));
        row->addWidget(edit, edit == m_label ? 1 : 0);
        edit->installEventFilter(this);
    }
    addWidget(options);

    QStringList titles;
    int columnWidth = fontMetrics().averageCharWidth() * 17;
    for (TrackerField &field : m_fields) {
        field.name = tracker.uniqueNameOf(field);
        titles += field.title();
        columnWidth = std::max(columnWidth, fontMetrics().horizontalAdvance(titles.last()) * 5 / 4 +
                                                12); // The current title is bold.
    }
    titles << fieldTitle(u"note"_s) << tr("Already Recorded");
    m_table->setObjectName(u"dayGrid"_s);
    m_table->setAccessibleName(tr("Days"));
    m_table->setColumnCount(static_cast<int>(titles.size()));
    m_table->setHorizontalHeaderLabels(titles);
    m_table->horizontalHeader()->setDefaultSectionSize(columnWidth);
    m_table->horizontalHeader()->setStretchLastSection(true);
    m_table->setSelectionMode(QAbstractItemView::SingleSelection);
    m_table->setCornerButtonEnabled(false);
    m_table->setTabKeyNavigation(false);
    m_table->setWordWrap(false);
    m_table->setEditTriggers(QAbstractItemView::AnyKeyPressed | QAbstractItemView::EditKeyPressed |
                             QAbstractItemView::DoubleClicked | QAbstractItemView::SelectedClicked);
    m_table->setItemDelegate(new DayCellDelegate([this] { advance(); }, this));
    m_table->installEventFilter(this);
    ActivationGuard::exempt(*m_table);
    addWidget(m_table, 1);
    setTabOrder(m_label, m_table);
    showDays();
    m_table->setFocus();
    resize(QSize(columnWidth * int(titles.size()) + fontMetrics().averageCharWidth() * 35,
                 m_table->rowHeight(0) * 15 + fontMetrics().height() * 8)
               .boundedTo(availableClientArea(*this).size()));

    connect(m_from, &QLineEdit::editingFinished, this, &DayGridDialog::showDays);
    connect(m_table, &QTableWidget::cellChanged, this, &DayGridDialog::storeCell);
    connect(this, &TrackerDialog::submitted, this, &DayGridDialog::save);
}

void DayGridDialog::setLabelSuggestions(const QStringList &labels) { m_label->setSuggestions(labels); }

DayGridDialog::~DayGridDialog()
{
    m_from->disconnect(this); // It emits editingFinished() when ~QDialog() hides the window.
}

void DayGridDialog::showDays()
{
    if (!m_from->value())
        return showMessage(m_from->errorText());
    // No typed day may be out of sight.
    QDate first = std::min(m_from->date(), m_today);
    if (!m_texts.isEmpty()) {
        first = std::min(m_from->date(), m_texts.firstKey());
        first = std::max(first, m_texts.lastKey().addDays(1 - maxDays));
    }
    m_from->setDate(first);
    if (std::exchange(m_firstDay, first) == first)
        return;
    const DateRange days{first, std::min(m_today, first.addDays(maxDays - 1))};
    const QSignalBlocker blocker(m_table);
    m_table->setRowCount(static_cast<int>(days.dayCount()));
    for (int row = 0; row < m_table->rowCount(); ++row) {
        const QDate day = first.addDays(row);
        m_table->setVerticalHeaderItem(row, new QTableWidgetItem(dayText(day, m_today, locale())));
        for (int column = 0; column <= m_fields.size(); ++column)
            m_table->setItem(row, column, new QTableWidgetItem(m_texts.value(day).value(column)));
        auto *existing = new QTableWidgetItem;
        existing->setFlags(Qt::ItemIsEnabled);
        existing->setForeground(palette().placeholderText());
        m_table->setItem(row, m_table->columnCount() - 1, existing);
    }
    m_table->setCurrentCell(0, firstInputColumn());
    showRecorded(0);
}

/// Returns the column of the note for a journal, and otherwise that of the first value.
int DayGridDialog::firstInputColumn() const
{
    return traitsOf(m_tracker).isMainlyNote ? int(m_fields.size()) : 0;
}

/// Fills the last column from \p row on. Returns to the event loop after each day.
void DayGridDialog::showRecorded(int row)
{
    constexpr int maxTextsPerDay = 12; // A sensor has hundreds, which do not fit the cell.
    const QDate day = m_firstDay.addDays(row);
    QStringList texts;
    for (const Entry &entry : m_readEntries({day, day}, maxTextsPerDay + 1))
        texts += (readingsText(m_tracker, entry.fields, locale()) + u' ' +
                  noteExcerpt(entry.fields.note).simplified())
                     .trimmed();
    if (texts.size() > maxTextsPerDay)
        texts.first() = u"…"_s;
    const QSignalBlocker blocker(m_table);
    m_table->item(row, m_table->columnCount() - 1)->setText(texts.join(u"; "_s));
    QTimer::singleShot(1, this, [this, next = row + 1] {
        if (isVisible() && next < m_table->rowCount()) // The reader of a dismissed dialog may be invalid.
            showRecorded(next);
    });
}

void DayGridDialog::storeCell(int row, int column)
{
    QStringList &texts = m_texts[m_firstDay.addDays(row)];
    texts.resize(m_fields.size() + 1);
    texts[column] = m_table->item(row, column)->text().trimmed();
    // Several values fill the following cells if they are empty.
    const QStringList meanings = possibleMeanings(texts[column], m_fields.mid(column), locale());
    const QStringList parts = splitValues(meanings.first(), m_fields.mid(column));
    if (meanings.size() == 1 && parts.size() > 1 && column + parts.size() <= m_fields.size() &&
        texts.mid(column + 1, parts.size() - 1).join(QString()).isEmpty()) {
        const QSignalBlocker blocker(m_table);
        for (int i = 0; i < parts.size(); ++i)
            m_table->item(row, column + i)->setText(texts[column + i] = parts[i]);
    }
    if (texts.join(QString()).isEmpty())
        m_texts.remove(m_firstDay.addDays(row));
}

void DayGridDialog::advance()
{
    if (m_table->currentRow() + 1 == m_table->rowCount())
        acceptButton().setFocus();
    else
        m_table->setCurrentCell(m_table->currentRow() + 1, firstInputColumn());
}

bool DayGridDialog::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() != QEvent::KeyPress)
        return TrackerDialog::eventFilter(watched, event);
    const int key = static_cast<QKeyEvent *>(event)->key();
    if (isEnterKey(*event) && watched == m_table)
        advance();
    else if (isEnterKey(*event))
        m_table->setFocus();
    else if (watched == m_table && (key == Qt::Key_Delete || key == Qt::Key_Backspace) &&
             m_table->currentColumn() <= m_fields.size())
        m_table->currentItem()->setText({});
    else
        return false;
    return true;
}

/// Shows \p text and focuses the cell. Returns std::nullopt, which the caller can pass on.
std::nullopt_t DayGridDialog::showCellError(QDate day, int column, const QString &text)
{
    showMessage(tr("%1: %2").arg(dayText(day, m_today, locale()), text));
    m_table->setCurrentCell(static_cast<int>(m_firstDay.daysTo(day)), column);
    m_table->setFocus();
    return std::nullopt;
}

/// Returns the entry that the row of \p day describes, or shows an error.
std::optional<EntryFields> DayGridDialog::readDay(QDate day)
{
    const QStringList texts = m_texts.value(day);
    EntryFields entry{m_tracker.id, day};
    if (const auto typed = m_time->value()) {
        // A time before the day start hour belongs to the end of the day.
        const bool isAfterMidnight = typed->time.hour() < m_calendar.dayStartHour();
        const QDate date = isAfterMidnight ? day.addDays(1) : day;
        const QList<OffsetDateTime> times = resolveLocalTime(QDateTime(date, typed->time, utcZone));
        if (times.isEmpty())
            return showCellError(
                day, 0, tr("This time does not exist because the clocks move forward. Choose another time."));
        entry.recordedAt = times.first();
    }
    for (int column = 0; column < m_fields.size(); ++column) {
        if (texts[column].isEmpty())
            continue;
        const QStringList meanings = possibleMeanings(texts[column], m_fields.mid(column), locale());
        if (meanings.size() > 1)
            return showCellError(day, column, ambiguousValueError(texts[column], meanings).text);
        const auto value = validateValue(m_fields[column], texts[column], locale(), m_fields.mid(column + 1));
        if (!value)
            return showCellError(day, column, value.error().text);
        const QString key = m_fields.at(column).key;
        entry.setValue(key, withTypedSign(m_tracker, key, *value));
        applyClockChange(m_tracker, {m_fields.at(column)}, texts[column], locale(), entry);
    }
    const auto result = validateTexts(
        entry, {{u"note"_s, texts.last()}, {u"label"_s, m_label->text().trimmed()}}, locale(), m_tracker);
    if (!result)
        return showCellError(day, int(m_fields.size()), result.error().text);
    return *result;
}

/// Returns \p draft as a checked entry, or shows an error or a question. A draft is confirmed if the user
/// submits it again after its question.
std::optional<CheckedEntry> DayGridDialog::checkDay(const EntryFields &draft, const AdjacentEntries &adjacent)
{
    const QDate day = m_calendar.dayOf(draft.recordedAt);
    const auto checked = checkEntry(draft, m_tracker, adjacent);
    if (!checked)
        return showCellError(day, 0, entryErrorText(checked.error()));
    // When copying a paper log, the user may type a day that is already recorded.
    const bool isRecorded = std::ranges::any_of(adjacent.earlier + adjacent.later, [&](const Entry &other) {
        return m_calendar.dayOf(other.fields.recordedAt) == day &&
               readingsText(m_tracker, other.fields, locale()) == readingsText(m_tracker, draft, locale());
    });
    const std::optional<UnusualValue> &question = checked->question();
    if ((!question && !isRecorded) || m_questioned.contains(draft))
        return checked->confirmed();
    m_questioned += draft;
    qsizetype column = 0;
    QString text = tr("This day already has such an entry.");
    if (question) {
        column = std::ranges::find(m_fields, question->field.key, &TrackerField::key) - m_fields.begin();
        text = question->question(locale());
    }
    return showCellError(day, int(column), text + u' ' + tr("To keep the value, choose Add Entries again."));
}

/// Calls checkDay() for each of \p drafts, with its stored and its typed neighbors.
std::optional<QList<CheckedEntry>> DayGridDialog::checkDays(const QList<EntryFields> &drafts)
{
    constexpr int neighborCount = 32;
    constexpr int laterDays = 60;
    constexpr int maxEntries = 2000;
    // The previous reading of a meter can be a year old.
    QList<Entry> all = m_readEntries({{}, m_texts.firstKey().addDays(-1)}, neighborCount);
    all += m_readEntries({m_texts.firstKey(), m_texts.lastKey().addDays(laterDays)}, maxEntries);
    for (const EntryFields &draft : drafts)
        all.append({{}, draft});
    std::ranges::stable_sort(all, {}, [](const Entry &entry) { return entry.fields.recordedAt.sortKey(); });
    QList<CheckedEntry> entries;
    for (qsizetype i = 0; i < all.size(); ++i) {
        if (!all[i].id.isNull())
            continue;
        AdjacentEntries adjacent{all.mid(i - neighborCount, neighborCount), all.mid(i + 1, neighborCount)};
        std::ranges::reverse(adjacent.earlier);
        const auto entry = checkDay(all[i].fields, adjacent);
        if (!entry)
            return {};
        all[i].fields = entry->fields(); // The next days are compared with a confirmed value.
        entries += *entry;
    }
    return entries;
}

void DayGridDialog::save()
{
    if (!m_time->text().isEmpty() && !m_time->value()) {
        m_time->setFocus();
        return showMessage(m_time->errorText());
    }
    if (m_texts.isEmpty()) {
        showCellError(m_firstDay, 0, tr("Type a value for at least one day."));
        return;
    }
    QList<EntryFields> entries;
    for (auto day = m_texts.keyBegin(); day != m_texts.keyEnd(); ++day) {
        const auto entry = readDay(*day);
        if (!entry)
            return;
        entries += *entry;
    }
    if (const auto checked = checkDays(entries))
        Q_EMIT saveRequested(*checked);
}

void DayGridDialog::reject()
{
    if (m_texts.isEmpty())
        return TrackerDialog::reject();
    openConfirmation(this, tr("Discard the typed values?"),
                     tr("%Ln day(s) have not been saved.", nullptr, static_cast<int>(m_texts.size())),
                     tr("&Discard"), [this] { TrackerDialog::reject(); });
}

} // namespace daybook
