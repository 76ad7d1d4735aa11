#include "ui/inspector/faultbanner.h"

#include "sync/internal/texts/faulttext.h"
#include "sync/internal/widgets/widgetutils.h"
#include "ui/presentation/viewstate.h"

#include <QLabel>
#include <QPushButton>

namespace daybook {

using namespace Qt::StringLiterals;

FaultBanner::FaultBanner(QWidget *parent)
    : Banner(parent),
      m_text(createElidedLabel(u"faultBannerLabel"_s)),
      m_button(new QPushButton)
{
    m_text->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_button->setObjectName(u"faultBannerButton"_s);
    connect(m_button, &QPushButton::clicked, this, &FaultBanner::resetRequested);
    setContents("faults"_L1, m_text, m_button);
}

void FaultBanner::setViewState(const ViewState &viewState)
{
    QStringList descriptions;
    for (const Fault &fault : viewState.faults)
        descriptions << faultDescription(fault);
    QStringList sentences;
    if (viewState.isSingleStepping)
        sentences << tr("Syncing is paused in the Sync Inspector.");
    if (!descriptions.isEmpty())
        sentences << tr("Active network faults: %1").arg(descriptions.join(tr("; ")));
    if (const QString text = sentences.join(u' '); text != m_text->text()) {
        m_text->setText(text);
        m_text->setToolTip(text);
        setAccessibleName(text);
        if (descriptions.isEmpty())
            m_button->setText(tr("Resume"));
        else if (viewState.isSingleStepping)
            m_button->setText(tr("Remove Faults and Resume"));
        else
            m_button->setText(tr("Remove Faults"));
    }
    setVisible(!sentences.isEmpty());
}

} // namespace daybook
