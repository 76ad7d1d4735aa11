#include "ui/networklab/faultbanner.h"

#include "ui/networklab/faulttext.h"
#include "ui/widgets/elidedlabel.h"

#include <QToolButton>

namespace daybook {

FaultMark::FaultMark(QWidget *parent) : Banner(parent), m_text(new ElidedLabel)
{
    m_text->setTextFormat(Qt::PlainText);
    m_text->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);

    auto *end = new QToolButton;
    end->setText(tr("End all"));
    end->setToolTip(tr("End all network faults"));
    end->setAccessibleName(end->toolTip());
    end->setFocusPolicy(Qt::StrongFocus);
    connect(end, &QToolButton::clicked, this, &FaultMark::endRequested);

    setupUi(QLatin1StringView("faults"), m_text, end);
}

void FaultMark::setFaults(const QStringList &faults)
{
    QStringList words;
    for (const QString &fault : faults)
        words << faultWords(fault);
    const QString text = tr("Network faults are on: %1").arg(words.join(tr("; ")));
    if (!faults.isEmpty() && text != m_text->text()) {
        m_text->setText(text);
        m_text->setToolTip(text);
        setAccessibleName(text);
    }
    setVisible(!faults.isEmpty());
}

} // namespace daybook
