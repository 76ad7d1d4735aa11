#include "ui/widgets/prompts.h"

#include "sync/internal/widgets/widgetutils.h"
#include "ui/widgets/dialogpointer.h"

#include <QMessageBox>
#include <QPushButton>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr char promptProperty[] = "isPrompt";

} // namespace

void openPrompt(QMessageBox *box)
{
    const QWidget *window = box;
    while (window->parentWidget())
        window = window->parentWidget();
    dismissPrompt(*window);
    box->setProperty(promptProperty, true);
    box->setAttribute(Qt::WA_DeleteOnClose);
    disableRichText(*box);
    box->open();
}

QMessageBox *openConfirmation(QWidget *window, const QString &question, const QString &details,
                              const QString &acceptText, const std::function<void()> &onAccepted)
{
    // Use one text, because QMessageBox wraps informative text even if there is enough space.
    const QString text = details.isEmpty() ? question : question + u"\n\n"_s + details;
    auto *box = new QMessageBox(QMessageBox::Question, window->windowTitle(), text, {}, window);
    QObject::connect(box->addButton(acceptText, QMessageBox::AcceptRole), &QPushButton::clicked, box,
                     onAccepted);
    box->setDefaultButton(box->addButton(QMessageBox::Cancel));
    openPrompt(box);
    return box;
}

void dismissPrompt(const QWidget &window)
{
    for (QMessageBox *box : window.findChildren<QMessageBox *>()) {
        if (!box->property(promptProperty).toBool())
            continue;
        for (QAbstractButton *button : box->buttons()) // A mnemonic clicks its button after a delay.
            button->blockSignals(true);
        dismissDialog(*box);
    }
}

} // namespace daybook
