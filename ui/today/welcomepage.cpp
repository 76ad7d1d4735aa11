#include "ui/today/welcomepage.h"

#include "models/subjects/subject.h"
#include "sync/internal/widgets/flowlayout.h"
#include "sync/internal/widgets/iconlabel.h"
#include "ui/presentation/syncblocker.h"
#include "ui/presentation/theme.h"
#include "ui/today/tilelayout.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/painting.h"

#include <DaybookSync/SyncBadge>

#include <QAbstractButton>
#include <QBoxLayout>
#include <QGridLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QPainter>
#include <QPushButton>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// A card-shaped button that shows the name, icon and description of a tracker template.
class TemplateButton final : public QAbstractButton
{
public:
    /// The object name is the id of \p trackerTemplate followed by `Template`.
    explicit TemplateButton(const TrackerTemplate &trackerTemplate, QWidget *parent = nullptr);

protected:
    void paintEvent(QPaintEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
};

TemplateButton::TemplateButton(const TrackerTemplate &trackerTemplate, QWidget *parent)
    : QAbstractButton(parent)
{
    setObjectName(trackerTemplate.id + u"Template"_s);
    setAccessibleName(trackerTemplate.tracker.name);
    setAccessibleDescription(trackerTemplate.description);
    setAttribute(Qt::WA_Hover);
    setCursor(Qt::PointingHandCursor);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Preferred);

    QLabel *name = createElidedLabel({}, QPalette::WindowText);
    name->setFont(scaledFont(font(), 1, QFont::Bold));
    name->setText(trackerTemplate.tracker.name);
    QLabel *description = createHintLabel(trackerTemplate.description);
    description->setAlignment(Qt::AlignTop);
    auto *grid = new QGridLayout(this);
    grid->setContentsMargins(12, 8, 8, 8);
    grid->setHorizontalSpacing(8);
    grid->setVerticalSpacing(2);
    grid->addWidget(new IconLabel(trackerIcon(trackerTemplate.tracker, palette())), 0, 0);
    grid->addWidget(name, 0, 1);
    grid->addWidget(description, 1, 0, 1, 2);
    grid->setColumnStretch(1, 1);
    grid->setRowStretch(1, 1);
}

void TemplateButton::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    drawCard(painter, rect(), palette(), underMouse() || hasFocus());
    if (hasFocus() && window()->testAttribute(Qt::WA_KeyboardFocusChange))
        drawCard(painter, rect().adjusted(1, 1, -1, -1), palette(), true);
}

void TemplateButton::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
        click();
    else
        QAbstractButton::keyPressEvent(event);
}

} // namespace

WelcomePage::WelcomePage(QWidget *parent)
    : QWidget(parent),
      m_text(createWrappingLabel()),
      m_choices(new QWidget)
{
    QLabel *title = createWrappingLabel(tr("Welcome to Daybook"));
    title->setFont(scaledFont(font(), 1.6, QFont::Bold));
    m_text->setObjectName(u"welcomeText"_s);

    auto *choices = new QVBoxLayout(m_choices);
    choices->setContentsMargins(0, 8, 0, 0);
    choices->setSpacing(6);
    QString group;
    TileLayout *templates = nullptr;
    for (const TrackerTemplate &trackerTemplate : trackerTemplates(locale())) {
        if (!templates || trackerTemplate.group != group) {
            group = trackerTemplate.group;
            auto *heading = new QLabel(group);
            heading->setFont(scaledFont(font(), 1, QFont::Bold));
            heading->setForegroundRole(QPalette::PlaceholderText);
            heading->setContentsMargins(0, 8, 0, 0);
            choices->addWidget(heading);
            templates = new TileLayout(TileLayout::Columns::Fixed, fontInfo().pixelSize() * 25 / 2);
            choices->addLayout(templates);
        }
        auto *button = new TemplateButton(trackerTemplate);
        templates->addWidget(button);
        connect(button, &QAbstractButton::clicked, this,
                [this, id = trackerTemplate.id] { Q_EMIT templateChosen(id); });
        if (!focusProxy())
            setFocusProxy(button);
    }

    choices->addSpacing(14);
    auto *buttonRow = new FlowLayout;
    buttonRow->setSpacing(8);
    choices->addLayout(buttonRow);

    const auto addButton = [&](const QString &text, const QString &name, void (WelcomePage::*signal)()) {
        auto *button = new QPushButton(text);
        button->setObjectName(name);
        button->setAutoDefault(true); // Enter triggers the focused button.
        connect(button, &QPushButton::clicked, this, signal);
        buttonRow->addWidget(button);
        return button;
    };
    addButton(tr("Try the Sample &Data"), u"welcomeSampleButton"_s, &WelcomePage::sampleDataRequested);
    addButton(tr("&Import…"), u"welcomeImportButton"_s, &WelcomePage::importRequested);
    m_signInButton = addButton(tr("&Sign In…"), u"welcomeSignInButton"_s, &WelcomePage::signInRequested);

    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(title);
    column->addWidget(m_text);
    column->addWidget(m_choices);
    setViewState({});
}

void WelcomePage::setViewState(const ViewState &viewState)
{
    const bool hasAccount = !viewState.account.isLocalOnly();
    const bool isIncomplete = hasAccount && (!viewState.hasPulled || viewState.service.receivedCount > 0);
    const SyncBlocker blocker = syncBlockerFor(viewState);
    QString text;
    if (!hasAccount)
        text = tr("Choose a topic to track. Daybook works offline and needs no account.");
    else if (!isIncomplete)
        text = tr("Choose a topic to track.");
    else if (blocker.reason.isEmpty())
        text = tr("Downloading your trackers and entries…");
    else
        text = tr("The entries of this account have not been downloaded yet.") + u'\n' + blocker.advice;
    if (viewState.localEntryCount > 0)
        text += u'\n' +
                tr("This device has %Ln local entry(s) outside this account. To sync local entries, choose "
                   "Account > Move Local Entries to Account.",
                   nullptr, static_cast<int>(viewState.localEntryCount));
    m_text->setText(text.trimmed());
    m_choices->setVisible(!isIncomplete);
    m_signInButton->setVisible(!hasAccount);
}

} // namespace daybook
