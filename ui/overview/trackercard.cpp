#include "ui/overview/trackercard.h"

#include "models/statistics/figuretext.h"
#include "models/tracker/trackerview.h"
#include "models/tracker/valuetext.h"
#include "sync/internal/widgets/iconlabel.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "sync/internal/widgets/themedicon.h"
#include "sync/internal/widgets/widgetutils.h"
#include "ui/editor/entryvalidation.h"
#include "ui/editor/valueedit.h"
#include "ui/presentation/theme.h"
#include "ui/widgets/painting.h"

#include <DaybookSync/SyncBadgeDelegate>

#include <QBoxLayout>
#include <QLabel>
#include <QMouseEvent>
#include <QPainter>
#include <QPushButton>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Returns the names of the visible fields in the order in which the user types their values.
QString fieldNamesOf(const Tracker &tracker)
{
    QStringList names;
    for (const TrackerField &field : tracker.visibleFields())
        names += field.name.isEmpty() ? TrackerCard::tr("Value") : tracker.uniqueNameOf(field);
    return names.join(u" / "_s);
}

} // namespace

TrackerCard::TrackerCard(QWidget *parent)
    : QWidget(parent),
      m_dotArea(new QWidget),
      m_sparklineArea(new QWidget),
      m_progressArea(new QWidget),
      m_name(createElidedLabel(u"cardName"_s)),
      m_syncIcon(new IconLabel),
      m_value(createElidedLabel(u"cardValue"_s)),
      m_age(createElidedLabel(u"cardAge"_s, QPalette::PlaceholderText)),
      m_target(createElidedLabel(u"cardTarget"_s, QPalette::PlaceholderText)),
      m_streak(createElidedLabel(u"cardStreak"_s)),
      m_input(new ValueEdit),
      m_addButton(new QPushButton),
      m_message(new InlineMessage)
{
    setupUi();
    connect(m_input, &QLineEdit::returnPressed, this, &TrackerCard::submit);
    connect(m_addButton, &QPushButton::clicked, this, &TrackerCard::submit);
    connect(m_input, &QLineEdit::textChanged, this, [this] {
        m_message->clear();
        updateInput();
    });
}

void TrackerCard::setupUi()
{
    setAttribute(Qt::WA_Hover);
    setCursor(Qt::PointingHandCursor);
    m_dotArea->setFixedWidth(12);
    m_sparklineArea->setFixedWidth(fontInfo().pixelSize() * 6);
    m_progressArea->setFixedHeight(14);
    m_name->setFont(scaledFont(font(), 1, QFont::Bold));
    m_value->setFont(scaledFont(font(), 1.7, QFont::Bold));
    m_input->setObjectName(u"cardInput"_s);
    m_addButton->setObjectName(u"cardAddButton"_s);
    m_addButton->setCursor(Qt::ArrowCursor);
    m_addButton->setAutoDefault(true); // Enter triggers the focused button.

    const auto createRow = [](QWidget *stretched, QWidget *last) {
        auto *row = new QHBoxLayout;
        row->setSpacing(8);
        row->addWidget(stretched, 1);
        row->addWidget(last);
        return row;
    };
    QHBoxLayout *titleRow = createRow(m_name, m_syncIcon);
    titleRow->insertWidget(0, m_dotArea);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(14, 12, 14, 14);
    column->setSpacing(2);
    column->addLayout(titleRow);
    column->addSpacing(4);
    column->addLayout(createRow(m_value, m_sparklineArea));
    column->addWidget(m_age);
    column->addWidget(m_progressArea);
    column->addLayout(createRow(m_target, m_streak));
    column->addSpacing(8);
    column->addStretch();
    column->addLayout(createRow(m_input, m_addButton));
    column->addWidget(m_message);
}

void TrackerCard::setTracker(const Tracker &tracker, const std::optional<TrackerSummary> &summary)
{
    m_tracker = tracker;
    m_summary = summary.value_or(TrackerSummary());
    const SummaryText texts = summary ? summaryText(tracker, *summary, locale()) : SummaryText();
    setAccessibleName(tracker.title());
    m_name->setText(tracker.title());
    m_name->setToolTip(plainToolTip(tracker.title()));
    const SyncState syncState =
        tracker.stored.record ? tracker.stored.record->sync.state : SyncState::LocalOnly;
    m_syncIcon->setIcon(badgeIcon(syncState));
    m_syncIcon->setToolTip(tr("The changes to this tracker are not synced."));
    m_syncIcon->setVisible(isUnsynced(syncState));
    m_value->setText(texts.value);
    m_value->setToolTip(plainToolTip(texts.value));
    const bool namesLastEntry = !texts.lastEntry.isEmpty() && texts.lastEntry != texts.when;
    //: %1 is a period such as "this month", and %2 is a day such as "yesterday".
    m_age->setText(namesLastEntry ? tr("%1 · last entry %2").arg(texts.when, texts.lastEntry) : texts.when);
    m_target->setText(texts.target);
    m_target->setToolTip(plainToolTip(texts.target));
    m_streak->setText(texts.streak);
    m_sparklineArea->setVisible(m_summary.sparkline.size() > 1);
    const TrackerView view(tracker);
    const bool hasGoal = isAveraged(view.kind) && view.visibleFields().constFirst().goal();
    const bool hasTarget = targetFieldIndex(view) || hasGoal;
    m_target->setVisible(hasTarget);
    m_streak->setVisible(hasTarget && !texts.streak.isEmpty());
    m_progressArea->setVisible(hasGoal || (hasTarget && !isAveraged(view.kind)));
    updateInput();
    update();
}

void TrackerCard::updateInput()
{
    if (text().isEmpty() || m_typedFor.id != m_tracker.id)
        m_typedFor = m_tracker;
    const QList<TrackerField> fields = m_tracker.visibleFields();
    const TrackerField &primary = fields.first();
    const QString names = fieldNamesOf(m_tracker);
    if (m_tracker.isJournal())
        m_input->setPlaceholderText(tr("Note"));
    else if (fields.size() > 1 || primary.unit.isEmpty())
        m_input->setPlaceholderText(names);
    else
        m_input->setPlaceholderText(u"%1 (%2)"_s.arg(names, unitSymbol(primary.unit)));
    m_input->setAccessibleName(tr("New entry for %1").arg(m_tracker.title()));
    m_input->setAccessibleDescription(
        QStringList{m_value->text(), m_age->text(), m_target->text(), m_streak->text()}
            .join(u'\n')
            .trimmed());
    if (m_tracker.defaultValue && text().isEmpty())
        m_addButton->setText(tr("Add %1").arg(formatValue(primary, *m_tracker.defaultValue, locale())));
    else
        m_addButton->setText(tr("Add"));
    m_addButton->setAccessibleDescription(m_tracker.title());
}

QString TrackerCard::text() const { return m_input->text().trimmed(); }

void TrackerCard::clear()
{
    m_input->setText({}); // Unlike clear(), this erases the undo history, which holds the saved input.
    m_message->clear();
}

void TrackerCard::showError(const QString &text)
{
    m_message->showError(text);
    m_input->setFocus();
}

// With a focus proxy instead, Tab would return from the last card to the first.
void TrackerCard::focusInput() { m_input->setFocus(); }

QWidget *TrackerCard::appendToTabOrder(QWidget *previous)
{
    setTabOrder(previous, m_input);
    setTabOrder(m_input, m_addButton);
    return m_addButton;
}

void TrackerCard::submit()
{
    EntryFields fields{};
    fields.trackerId = m_tracker.id;
    const bool addsDefault = text().isEmpty() && m_tracker.defaultValue;
    if (m_tracker.isJournal() && !text().isEmpty()) {
        const auto entry = validateTexts(fields, {{u"note"_s, text()}}, locale());
        if (const auto *error = std::get_if<FieldError>(&entry))
            return showError(error->text);
        fields = std::get<EntryFields>(entry);
    } else if (addsDefault) {
        fields.setValue(m_tracker.visibleFields().constFirst().key, m_tracker.defaultValue);
    } else if (!parseValues(m_typedFor, text(), fields, locale())) {
        return showError(invalidInputText());
    }
    Q_EMIT addRequested(fields);
}

QString TrackerCard::invalidInputText() const
{
    const QList<TrackerField> fields = m_tracker.visibleFields();
    if (const QStringList meanings = possibleMeanings(text(), fields.size(), locale()); meanings.size() > 1)
        return ambiguousValueError(text(), meanings).text;
    if (fields.size() == 1 || text().isEmpty()) {
        const auto value = validateValue(fields.first(), text(), locale());
        if (const auto *error = std::get_if<FieldError>(&value))
            return error->text;
    }
    return tr("“%1” is not valid. Enter numbers in this order: %2.")
        .arg(text().left(maxQuotedInputLength), fieldNamesOf(m_tracker));
}

void TrackerCard::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    const QColor color = trackerColor(m_tracker.color, palette());
    drawCard(painter, rect(), palette(), underMouse());
    drawColorDot(painter, m_dotArea->geometry(), color);
    drawSparkline(painter, m_sparklineArea->geometry().adjusted(0, 2, 0, -2), m_summary.sparkline, color);
    if (m_progressArea->isHidden())
        return;
    QRectF bar = m_progressArea->geometry().adjusted(0, 6, 0, -2);
    painter.setPen(Qt::NoPen);
    painter.setBrush(separatorColor(palette()));
    painter.drawRoundedRect(bar, 3, 3);
    double progress = m_summary.progress.value_or(0);
    if (m_summary.goal)
        progress = m_summary.goal->percentage() / 100.0;
    bar.setWidth(bar.width() * std::clamp(progress, 0.0, 1.0));
    painter.setBrush(m_summary.targetComparison > 0 ? severityColor(Severity::Error, palette()) : color);
    painter.drawRoundedRect(bar, 3, 3);
}

void TrackerCard::mousePressEvent(QMouseEvent *event) { event->accept(); }

void TrackerCard::mouseReleaseEvent(QMouseEvent *event)
{
    if (event->button() == Qt::LeftButton && rect().contains(event->pos()))
        Q_EMIT clicked();
}

} // namespace daybook
