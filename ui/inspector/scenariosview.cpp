#include "ui/inspector/scenariosview.h"

#include "sync/internal/widgets/themedicon.h"

#include <QBoxLayout>
#include <QHeaderView>
#include <QPlainTextEdit>
#include <QShortcut>
#include <QToolButton>
#include <QTreeWidget>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

enum ScenarioColumn { ScenarioTitleColumn, ScenarioStatusColumn, ScenarioButtonColumn, ScenarioColumnCount };
enum ScenarioRole { ScenarioNameRole = Qt::UserRole, ScenarioTextRole };

} // namespace

ScenariosView::ScenariosView(QWidget *parent)
    : QWidget(parent),
      m_list(new QTreeWidget),
      m_text(new QPlainTextEdit)
{
    m_list->setObjectName(u"scenarioList"_s);
    m_list->setAccessibleName(tr("Scenarios"));
    m_list->setColumnCount(ScenarioColumnCount);
    m_list->setHeaderHidden(true);
    m_list->setRootIsDecorated(false);
    m_list->header()->setStretchLastSection(false);
    m_list->header()->setMinimumSectionSize(0);
    m_list->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_list->header()->setSectionResizeMode(ScenarioTitleColumn, QHeaderView::Stretch);
    m_text->setObjectName(u"scenarioText"_s);
    m_text->setAccessibleName(tr("Expectation and output"));
    m_text->setReadOnly(true);
    m_text->setPlaceholderText(tr("Each scenario opens its own window, on a throwaway profile and server. "
                                  "Your data is not touched. Select a scenario to see its expected result."));
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(0, 4, 0, 0);
    row->addWidget(m_list, 1);
    row->addWidget(m_text, 1);
    connect(m_list, &QTreeWidget::currentItemChanged, this, &ScenariosView::updateText);
    // Some styles emit itemActivated() for a single click, which must only select a scenario.
    for (const Qt::Key key : {Qt::Key_Return, Qt::Key_Enter}) {
        connect(new QShortcut(key, m_list, nullptr, nullptr, Qt::WidgetShortcut), &QShortcut::activated, this,
                [this] {
                    if (const QTreeWidgetItem *item = m_list->currentItem())
                        Q_EMIT runRequested(item->data(ScenarioTitleColumn, ScenarioNameRole).toString());
                });
    }
}

void ScenariosView::setScenarios(const QList<ScenarioInfo> &scenarios)
{
    m_list->clear();
    for (const ScenarioInfo &scenario : scenarios) {
        auto *item = new QTreeWidgetItem(m_list, {scenario.title});
        item->setToolTip(ScenarioTitleColumn, u"<p>%1</p>"_s.arg(scenario.expectation.toHtmlEscaped()));
        item->setData(ScenarioTitleColumn, ScenarioNameRole, scenario.name);
        item->setData(ScenarioTitleColumn, ScenarioTextRole, scenario.expectation);
        auto *button = new QToolButton;
        button->setObjectName(scenario.name + "ScenarioButton"_L1);
        button->setText(tr("Run"));
        button->setAccessibleName(tr("Run “%1”").arg(scenario.title));
        button->setFocusPolicy(Qt::NoFocus); // Enter runs the current scenario.
        connect(button, &QToolButton::clicked, this, [this, item, name = scenario.name] {
            m_list->setCurrentItem(item);
            Q_EMIT runRequested(name);
        });
        m_list->setItemWidget(item, ScenarioButtonColumn, button);
    }
}

void ScenariosView::setUnavailable(const QString &reason)
{
    m_list->hide();
    m_text->setPlainText(reason);
}

void ScenariosView::setRun(const QString &name, Status status, const QString &output)
{
    // Indexed by Status.
    const std::array<std::pair<QString, QIcon>, 4> labels = {
        {{tr("Running"), themedIcon("waiting"_L1, Severity::Information)},
         {tr("Passed"), themedIcon("synced"_L1, Severity::Information)},
         {tr("Failed"), themedIcon("needs-attention"_L1, Severity::Error)},
         {tr("Stopped"), themedIcon("interrupted"_L1, Severity::Muted)}}};
    for (QTreeWidgetItemIterator it(m_list); *it; ++it) {
        QTreeWidgetItem *item = *it;
        if (item->data(ScenarioTitleColumn, ScenarioNameRole) != name)
            continue;
        item->setText(ScenarioStatusColumn, labels.at(static_cast<size_t>(status)).first);
        item->setIcon(ScenarioStatusColumn, labels.at(static_cast<size_t>(status)).second);
        if (!output.isEmpty())
            item->setData(ScenarioTitleColumn, ScenarioTextRole, output);
        if (item == m_list->currentItem()) {
            updateText();
            m_text->moveCursor(QTextCursor::End);
        }
    }
}

void ScenariosView::updateText()
{
    const QTreeWidgetItem *item = m_list->currentItem();
    m_text->setPlainText(item ? item->data(ScenarioTitleColumn, ScenarioTextRole).toString() : QString());
}

} // namespace daybook
