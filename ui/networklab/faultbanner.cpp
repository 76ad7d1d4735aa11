#include "ui/networklab/faultbanner.h"

#include "ui/networklab/faulttext.h"
#include "ui/widgets/elidedlabel.h"

#include <QToolButton>

namespace daybook {

FaultBanner::FaultBanner(QWidget *parent) : Banner(parent), m_text(new ElidedLabel)
{
    m_text->setTextFormat(Qt::PlainText);
    m_text->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);

    auto *removeAllButton = new QToolButton;
    removeAllButton->setText(tr("Remove All"));
    removeAllButton->setToolTip(tr("Remove all network faults"));
    removeAllButton->setAccessibleName(removeAllButton->toolTip());
    removeAllButton->setFocusPolicy(Qt::StrongFocus);
    connect(removeAllButton, &QToolButton::clicked, this, &FaultBanner::removeAllRequested);

    setContents(QLatin1StringView("faults"), m_text, removeAllButton);
}

void FaultBanner::setFaults(const QStringList &faults)
{
    QStringList descriptions;
    for (const QString &fault : faults)
        descriptions << faultDescription(fault);
    const QString text = tr("Active network faults: %1").arg(descriptions.join(tr("; ")));
    if (!faults.isEmpty() && text != m_text->text()) {
        m_text->setText(text);
        m_text->setToolTip(text);
        setAccessibleName(text);
    }
    setVisible(!faults.isEmpty());
}

} // namespace daybook
