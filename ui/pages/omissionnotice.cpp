#include "ui/pages/omissionnotice.h"

#include "models/figures/omissiontext.h"

namespace daybook {

using namespace Qt::StringLiterals;

OmissionNotice::OmissionNotice(QWidget *parent) : InlineMessage(parent)
{
    connect(this, &InlineMessage::suggestionChosen, this,
            [this] { Q_EMIT correctionRequested(m_corrections); });
}

void OmissionNotice::setOmissions(const Tracker &tracker, const QList<Omission> &omissions)
{
    constexpr qsizetype maxSentences = 4;
    QStringList sentences;
    m_corrections.clear();
    for (const Omission &omission : omissions.mid(0, maxSentences)) {
        sentences += omissionText(tracker, omission);
        const TrackerField *field = tracker.field(omission.fieldKey);
        const bool isUnitOfField = omission.kind == Omission::Kind::Values ||
                                   omission.kind == Omission::Kind::Target ||
                                   omission.kind == Omission::Kind::Price;
        if (!field || !isUnitOfField)
            continue;
        if (const UnitCorrection correction{field->key, omission.unit, field->displayUnit()};
            !m_corrections.contains(correction))
            m_corrections += correction;
    }
    if (omissions.size() > maxSentences)
        sentences += u"…"_s;
    QStringList choices;
    if (!m_corrections.isEmpty())
        choices += tr("Correct the Unit…");
    if (sentences.isEmpty())
        clear();
    else if (const QString joined = sentences.join(u' '); joined != text())
        showQuestion(joined, choices, this);
}

} // namespace daybook
