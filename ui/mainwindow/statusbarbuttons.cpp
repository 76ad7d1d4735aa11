#include "ui/mainwindow/statusbarbuttons.h"

#include "sync/internal/widgets/widgetutils.h"
#include "ui/actions/mainwindowactions.h"
#include "ui/mainwindow/syncstatusbar.h"

#include <QAction>
#include <QCheckBox>
#include <QHBoxLayout>
#include <QMenu>
#include <QToolButton>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

QToolButton *createStatusButton(QAction *action)
{
    auto *button = new QToolButton;
    button->setAutoRaise(true);
    button->setToolButtonStyle(Qt::ToolButtonTextOnly);
    if (action)
        button->setDefaultAction(action);
    return button;
}

QCheckBox *createStatusCheckBox(QAction *action)
{
    auto *checkBox = new QCheckBox(action->iconText());
    checkBox->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Preferred);
    checkBox->setToolTip(action->toolTip());
    QObject::connect(checkBox, &QCheckBox::clicked, action, &QAction::trigger);
    QObject::connect(action, &QAction::toggled, checkBox, &QCheckBox::setChecked);
    return checkBox;
}

} // namespace

StatusBarButtons::StatusBarButtons(const AccountState &state, const MainWindowActions &actions,
                                   QWidget *parent)
    : QWidget(parent),
      m_signInButton(createStatusButton(actions.signIn)),
      m_accountButton(createStatusButton(nullptr)),
      m_syncButtons{createStatusButton(actions.syncNow), createStatusCheckBox(actions.workOffline),
                    createStatusButton(actions.syncInspector)}
{
    m_accountButton->setObjectName(u"accountButton"_s);
    connect(m_accountButton, &QToolButton::clicked, this, [this, menu = actions.accountMenu] {
        const QSize menuSize = menu->sizeHint();
        menu->popup(mapToGlobal(QPoint(width() - menuSize.width(), -menuSize.height())));
    });
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 4, 0);
    row->addStretch(1);
    for (QAbstractButton *button :
         m_syncButtons + QList<QAbstractButton *>{m_signInButton, m_accountButton}) {
        button->setFocusPolicy(Qt::NoFocus);
        row->addWidget(button);
    }
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    setMinimumHeight(m_signInButton->sizeHint().height());
    connect(&state, &AccountState::statusChanged, this, &StatusBarButtons::updateStatus);
}

void StatusBarButtons::updateStatus(const ViewState &viewState)
{
    m_hasAccount = !viewState.account.isLocalOnly();
    constexpr int maxUsernameColumns = 24;
    QString username = fontMetrics().elidedText(viewState.account.username, Qt::ElideRight,
                                                fontMetrics().averageCharWidth() * maxUsernameColumns);
    m_accountButton->setText(username.replace(u'&', "&&"_L1) + u" ▾"_s);
    m_accountButton->setToolTip(plainToolTip(accountText(viewState.account)));
    m_accountButton->setAccessibleName(tr("Account: %1").arg(accountText(viewState.account)));
    updateVisibility();
}

void StatusBarButtons::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    updateVisibility();
}

void StatusBarButtons::updateVisibility()
{
    int remainingWidth = width();
    const auto showIfPossible = [&](QAbstractButton *button, bool applies) {
        if (applies)
            remainingWidth -= button->sizeHint().width() + layout()->spacing();
        button->setVisible(applies && remainingWidth >= 0);
    };
    showIfPossible(m_signInButton, !m_hasAccount);
    showIfPossible(m_accountButton, m_hasAccount);
    for (QAbstractButton *button : std::as_const(m_syncButtons))
        showIfPossible(button, m_hasAccount);
}

} // namespace daybook
