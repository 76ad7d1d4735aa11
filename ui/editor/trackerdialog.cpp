#include "ui/editor/trackerdialog.h"

#include "models/tracker/tracker.h"
#include "sync/internal/text.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "sync/internal/widgets/widgetutils.h"
#include "ui/presentation/errortext.h"
#include "ui/widgets/dialogsize.h"
#include "ui/widgets/painting.h"

#include <QBoxLayout>
#include <QDialogButtonBox>
#include <QLineEdit>
#include <QPainter>
#include <QPushButton>
#include <QScrollArea>

namespace daybook {

using namespace Qt::StringLiterals;

TrackerDialog::TrackerDialog(const QString &title, const QString &acceptText, QWidget *parent)
    : QDialog(parent),
      m_contents(new QVBoxLayout),
      m_message(new InlineMessage),
      m_buttonRow(new QHBoxLayout)
{
    setWindowTitle(title);
    // In Qt 6.4, Tab skips buttons that are added to a button box out of order.
    auto *buttonBox = new QDialogButtonBox(this);
    m_acceptButton = buttonBox->addButton(acceptText, QDialogButtonBox::AcceptRole);
    buttonBox->addButton(QDialogButtonBox::Cancel);
    m_message->setObjectName(u"errorMessage"_s);
    m_acceptButton->setObjectName(u"acceptButton"_s);
    auto *layout = new QVBoxLayout(this);
    layout->setSpacing(10);
    layout->addLayout(m_contents, 1);
    layout->addWidget(m_message);
    layout->addLayout(m_buttonRow);
    m_buttonRow->addWidget(buttonBox, 1);
    m_acceptButton->setDefault(true);

    connect(buttonBox, &QDialogButtonBox::accepted, this, [this] {
        m_message->clear();
        Q_EMIT submitted();
    });
    connect(buttonBox, &QDialogButtonBox::rejected, this, &QDialog::reject);
}

void TrackerDialog::addWidget(QWidget *widget, int stretch) { m_contents->addWidget(widget, stretch); }

void TrackerDialog::addExtraButton(QPushButton *button) { m_buttonRow->insertWidget(0, button); }

QHBoxLayout *TrackerDialog::addRows(QLayout *rows, QPushButton *addButton)
{
    auto *contents = new QWidget;
    auto *column = new QVBoxLayout(contents);
    column->setContentsMargins({});
    column->addLayout(rows);
    column->addStretch();
    addWidget(createScrollArea(contents), 1);

    auto *footer = new QWidget;
    auto *footerRow = new QHBoxLayout(footer);
    footerRow->setContentsMargins({});
    footerRow->addWidget(addButton);
    footerRow->addStretch();
    addWidget(footer);
    return footerRow;
}

void TrackerDialog::showMessage(const QString &text, QWidget *control)
{
    m_message->showError(text);
    growToFit(*this);
    if (control)
        control->setFocus();
}

void TrackerDialog::showError(const Error &error) { showMessage(describe(error)); }

QString TrackerDialog::describe(const Error &error)
{
    if (error.code == duplicateTrackerName)
        return tr("Another tracker has this name. Choose a different name, or merge the two trackers.");
    if (error.kind == ErrorKind::InvalidValue)
        return tr("A value does not fit the tracker (%1). Correct it and try again.").arg(error.detail);
    if (error.kind == ErrorKind::Stale || error.kind == ErrorKind::NotFound)
        return tr("The tracker has changed or has a conflict. Resolve any conflict, then try again.");
    return errorText(error);
}

QString TrackerDialog::cleanText(const QLineEdit &edit)
{
    return removeUnstorableCharacters(edit.text()).trimmed();
}

QString TrackerDialog::nameProblem(const QString &name)
{
    if (name.isEmpty())
        return tr("Enter a name.");
    if (name.toUcs4().size() > maximumTrackerNameCodePoints)
        return tr("The name is too long. Shorten it to %1 characters.").arg(maximumTrackerNameCodePoints);
    return {};
}

QIcon TrackerDialog::colorIcon(const QString &color) const
{
    QPixmap pixmap(64, 64);
    pixmap.fill(Qt::transparent);
    QPainter painter(&pixmap);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(QColor(255, 255, 255, 200), 5)); // Keeps the dot visible on a selected row.
    painter.setBrush(trackerColor(color, palette()));
    painter.drawEllipse(pixmap.rect().adjusted(8, 8, -8, -8));
    painter.end();
    QIcon icon(pixmap);
    icon.addPixmap(pixmap, QIcon::Selected);
    return icon;
}

} // namespace daybook
