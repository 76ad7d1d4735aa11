#include "ui/help/userguidewindow.h"

#include "sync/internal/widgets/inlinemessage.h"
#include "sync/internal/widgets/themedicon.h"
#include "ui/widgets/activationguard.h"

#include <QBoxLayout>
#include <QEvent>
#include <QFile>
#include <QLineEdit>
#include <QListWidget>
#include <QPushButton>
#include <QRegularExpression>
#include <QScreen>
#include <QScrollBar>
#include <QShortcut>
#include <QTextBlock>
#include <QTextBrowser>
#include <QTextTable>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Returns the guide without the parts that work only in the source repository.
QString embeddedGuide()
{
    QFile file(u":/daybook/docs/user-guide.md"_s);
    QString text = file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
    const auto pattern = [](const char *source) {
        return QRegularExpression(QString::fromLatin1(source), QRegularExpression::MultilineOption);
    };
    text.remove(pattern(R"(!\[[^\]]*\]\([^)]*\))"));                         // images
    text.remove(pattern(R"(^- \[[^\]]*\]\(#[^)]*\)\n)"));                    // the table of contents
    return text.replace(pattern(R"(\[([^\]]*)\]\([^#)][^)]*\))"), u"\\1"_s); // links to other documents
}

/// Returns the anchor that Markdown viewers derive from \p heading.
QString headingAnchor(const QString &heading)
{
    static const QRegularExpression punctuation(u"[^\\w -]"_s);
    return heading.toLower().remove(punctuation).replace(u' ', u'-');
}

/// Replaces the cramped table style of Qt's Markdown import.
void styleGuideTables(const QTextDocument &document, const QPalette &palette)
{
    for (QTextFrame *frame : document.rootFrame()->childFrames()) {
        auto *table = qobject_cast<QTextTable *>(frame);
        if (!table)
            continue;
        QTextTableFormat format = table->format();
        format.setBorder(1);
        format.setBorderBrush(palette.mid());
        format.setBorderStyle(QTextFrameFormat::BorderStyle_Solid);
        format.setBorderCollapse(true);
        format.setCellSpacing(0);
        format.setCellPadding(6);
        format.setTopMargin(6);
        format.setBottomMargin(10);
        table->setFormat(format);
    }
}

} // namespace

UserGuideWindow::UserGuideWindow(QWidget *parent)
    : QDialog(parent),
      m_contents(new QListWidget),
      m_search(new QLineEdit),
      m_searchMessage(new InlineMessage),
      m_browser(new QTextBrowser)
{
    setWindowTitle(tr("User Guide"));
    ActivationGuard::exempt(*this);
    m_contents->setObjectName(u"contentsList"_s);
    m_contents->setAccessibleName(tr("Contents"));
    m_contents->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_search->setObjectName(u"searchEdit"_s);
    m_search->setPlaceholderText(tr("Search the guide"));
    m_search->setAccessibleName(m_search->placeholderText());
    m_search->addAction(themedIcon("search"_L1, Severity::Muted), QLineEdit::LeadingPosition);
    m_search->setClearButtonEnabled(true);
    m_searchMessage->setObjectName(u"searchMessage"_s);
    m_browser->setObjectName(u"guideBrowser"_s);
    m_browser->setAccessibleName(windowTitle());
    m_browser->setOpenLinks(false);
    // Tab would otherwise stop at every link. The table of contents leads to the same sections.
    m_browser->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::LinksAccessibleByMouse);
    m_browser->setFocusPolicy(Qt::StrongFocus);
    auto *previousButton = new QPushButton(tr("&Previous"));
    auto *nextButton = new QPushButton(tr("&Next"));
    previousButton->setAutoDefault(false);
    nextButton->setAutoDefault(false);

    auto *searchRow = new QHBoxLayout;
    searchRow->addWidget(m_search, 1);
    searchRow->addWidget(previousButton);
    searchRow->addWidget(nextButton);
    auto *page = new QVBoxLayout;
    page->addLayout(searchRow);
    page->addWidget(m_searchMessage);
    page->addWidget(m_browser, 1);
    auto *layout = new QHBoxLayout(this);
    layout->addWidget(m_contents, 2);
    layout->addLayout(page, 5);

    const auto findNext = [this] { find({}); };
    const auto findPrevious = [this] { find(QTextDocument::FindBackward); };
    connect(m_search, &QLineEdit::textChanged, this, [this] {
        // Search from the start of the current match, so that typing extends it.
        QTextCursor cursor = m_browser->textCursor();
        cursor.setPosition(cursor.selectionStart());
        m_browser->setTextCursor(cursor);
        find({});
    });
    connect(m_search, &QLineEdit::returnPressed, this, findNext);
    connect(nextButton, &QPushButton::clicked, this, findNext);
    connect(previousButton, &QPushButton::clicked, this, findPrevious);
    new QShortcut(QKeySequence::FindNext, this, this, findNext);
    new QShortcut(QKeySequence::FindPrevious, this, this, findPrevious);
    new QShortcut(QKeySequence::Find, this, this, [this] {
        m_search->setFocus();
        m_search->selectAll();
    });
    const auto showItem = [this](const QListWidgetItem *item) {
        if (item)
            showSection(item->data(Qt::UserRole).toString());
    };
    connect(m_contents, &QListWidget::currentItemChanged, this, showItem);
    connect(m_contents, &QListWidget::itemClicked, this, showItem);
    connect(m_browser, &QTextBrowser::anchorClicked, this,
            [this](const QUrl &url) { showSection(url.fragment()); });

    loadGuide();
    resize(QSize(940, 680).boundedTo(screen()->availableSize() - QSize(0, 48)));
    m_search->setFocus();
}

void UserGuideWindow::changeEvent(QEvent *event)
{
    QDialog::changeEvent(event);
    if (event->type() != QEvent::PaletteChange)
        return;
    // The document contains the colors of links and table borders.
    const int position = m_browser->verticalScrollBar()->value();
    loadGuide();
    m_browser->verticalScrollBar()->setValue(position);
}

void UserGuideWindow::loadGuide()
{
    m_contents->clear();
    m_browser->setMarkdown(embeddedGuide());
    QTextDocument &document = *m_browser->document();
    QTextCursor edit(&document);
    edit.beginEditBlock(); // Lays out the document only once.
    for (QTextBlock block = document.begin(); block.isValid(); block = block.next()) {
        QTextCursor cursor(block);
        QTextBlockFormat format = block.blockFormat();
        const int level = format.headingLevel();
        format.setLineHeight(112, QTextBlockFormat::ProportionalHeight);
        if (level > 1)
            format.setTopMargin(level == 2 ? 28 : 18);
        cursor.setBlockFormat(format);
        if (level == 0)
            continue;

        const QString anchor = headingAnchor(block.text());
        QTextCharFormat anchorFormat;
        anchorFormat.setAnchor(true);
        anchorFormat.setAnchorNames({anchor});
        cursor.movePosition(QTextCursor::EndOfBlock, QTextCursor::KeepAnchor);
        cursor.mergeCharFormat(anchorFormat);

        const bool isSubsection = level > 2;
        const QString indent = isSubsection ? u"    "_s : QString();
        auto *item = new QListWidgetItem(indent + block.text(), m_contents);
        QFont font = item->font();
        font.setBold(!isSubsection);
        item->setFont(font);
        item->setToolTip(block.text());
        item->setSizeHint({0, fontMetrics().height() + 8});
        item->setData(Qt::UserRole, anchor);
        item->setData(Qt::UserRole + 1, block.position());
    }
    styleGuideTables(document, palette());
    edit.endEditBlock();
    document.setDocumentMargin(18);
}

void UserGuideWindow::showSection(const QString &anchor)
{
    const QModelIndexList matches = m_contents->model()->match(m_contents->model()->index(0, 0), Qt::UserRole,
                                                               anchor, 1, Qt::MatchExactly);
    if (matches.isEmpty())
        return;
    m_contents->setCurrentIndex(matches.first());
    QTextCursor cursor(m_browser->document());
    cursor.setPosition(matches.first().data(Qt::UserRole + 1).toInt()); // A search continues from here.
    m_browser->setTextCursor(cursor);
    m_browser->scrollToAnchor(anchor);
}

/// Selects the next match in the direction of \p flags, and wraps around at the end of the guide.
void UserGuideWindow::find(QTextDocument::FindFlags flags)
{
    m_searchMessage->clear();
    const QString text = m_search->text();
    if (text.isEmpty())
        return;
    QTextDocument *document = m_browser->document();
    QTextCursor match = document->find(text, m_browser->textCursor(), flags);
    if (match.isNull()) {
        const int start = flags.testFlag(QTextDocument::FindBackward) ? document->characterCount() - 1 : 0;
        match = document->find(text, start, flags);
    }
    if (match.isNull()) {
        m_searchMessage->showError(tr("The guide does not contain this text. Try another word."));
        return;
    }
    m_browser->setTextCursor(match);
    // Show the lines around the match.
    QScrollBar *scrollBar = m_browser->verticalScrollBar();
    scrollBar->setValue(scrollBar->value() + m_browser->cursorRect().top() - m_browser->height() / 3);
}

} // namespace daybook
