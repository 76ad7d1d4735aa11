#include "ui/subjects/journal/journaledit.h"

#include "models/entry/entry.h"
#include "models/entry/fieldtext.h"
#include "sync/internal/widgets/themedicon.h"

#include <QAbstractTextDocumentLayout>
#include <QLabel>

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

JournalEdit::JournalEdit(QWidget *parent) : QPlainTextEdit(parent), m_lengthLabel(new QLabel(this))
{
    setAccessibleName(fieldTitle(u"note"_s));
    setPlaceholderText(tr("Write about your day. Ctrl+Enter saves the entry."));
    setTabChangesFocus(true);
    document()->setDocumentMargin(8);
    m_lengthLabel->setObjectName(u"journalLength"_s);
    m_lengthLabel->setAlignment(Qt::AlignTrailing | Qt::AlignVCenter);
    m_lengthLabel->setIndent(8);
    m_lengthLabel->hide();
    updateHeight();
    connect(document(), &QTextDocument::contentsChanged, this, &JournalEdit::updateLength);
    // The layout emits this signal while it runs, and must not be resized then.
    connect(document()->documentLayout(), &QAbstractTextDocumentLayout::documentSizeChanged, this,
            &JournalEdit::updateHeight, Qt::QueuedConnection);
}

QString JournalEdit::text() const
{
    return document()
        ->toRawText()
        .replace(QChar::ParagraphSeparator, u'\n')
        .replace(QChar::LineSeparator, u'\n');
}

void JournalEdit::resizeEvent(QResizeEvent *event)
{
    QPlainTextEdit::resizeEvent(event);
    placeLengthLabel();
}

void JournalEdit::updateLength()
{
    const auto length = static_cast<int>(text().toUcs4().size());
    const bool isNearLimit = length > maximumJournalCodePoints * 3 / 4;
    m_lengthLabel->setText(tr("%L1 of at most %L2 characters").arg(length).arg(maximumJournalCodePoints));
    QPalette colors;
    colors.setColor(
        m_lengthLabel->foregroundRole(),
        severityColor(length > maximumJournalCodePoints ? Severity::Error : Severity::Normal, palette()));
    m_lengthLabel->setPalette(colors);
    if (isNearLimit != m_lengthLabel->isHidden())
        return;
    m_lengthLabel->setVisible(isNearLimit);
    setViewportMargins(0, 0, 0, isNearLimit ? fontMetrics().height() : 0);
    placeLengthLabel();
}

void JournalEdit::updateHeight()
{
    constexpr int minLines = 4;
    constexpr int maxLines = 12;
    // In a plain text document, the height is a number of lines. A spare line avoids a scroll bar while
    // typing.
    const int lines = std::clamp(qRound(document()->size().height()) + 1, minLines, maxLines);
    const int margin = frameWidth() + qRound(document()->documentMargin());
    setFixedHeight(lines * fontMetrics().lineSpacing() + 2 * margin);
}

void JournalEdit::placeLengthLabel()
{
    const QRect area = viewport()->geometry();
    m_lengthLabel->setGeometry(area.left(), area.bottom() + 1, area.width(), fontMetrics().height());
}

} // namespace daybook
