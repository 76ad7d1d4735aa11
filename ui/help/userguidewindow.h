#pragma once

#include <QDialog>
#include <QTextDocument>

class QLineEdit;
class QListWidget;
class QTextBrowser;

namespace daybook {

class InlineMessage;

/// Shows the embedded user guide with a table of contents and a search field. Open it with show(), so that
/// the main window stays usable.
class UserGuideWindow final : public QDialog
{
    Q_OBJECT

public:
    explicit UserGuideWindow(QWidget *parent = nullptr);

protected:
    void changeEvent(QEvent *event) override;

private:
    void loadGuide();
    void showSection(const QString &anchor);
    void find(QTextDocument::FindFlags flags);

    QListWidget *m_contents;
    QLineEdit *m_search;
    InlineMessage *m_searchMessage;
    QTextBrowser *m_browser;
};

} // namespace daybook
