#include "ui/importexport/columnroleheader.h"

#include <QComboBox>
#include <QEvent>

using namespace Qt::StringLiterals;

namespace daybook {

ColumnRoleHeader::ColumnRoleHeader(QWidget *parent) : QHeaderView(Qt::Horizontal, parent)
{
    setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    connect(this, &QHeaderView::sectionResized, this, &ColumnRoleHeader::placeComboBoxes,
            Qt::QueuedConnection);
}

/// Reuses the combo boxes, so that the focus stays where it is.
void ColumnRoleHeader::setRoles(const QList<ColumnRole> &roles)
{
    while (m_comboBoxes.size() > roles.size())
        delete m_comboBoxes.takeLast();
    for (auto column = static_cast<int>(m_comboBoxes.size()); column < roles.size(); ++column) {
        auto *comboBox = new QComboBox(viewport());
        comboBox->setObjectName(u"roleCombo%1"_s.arg(column));
        comboBox->setAccessibleName(tr("Role of column %1").arg(column + 1));
        comboBox->setMaxVisibleItems(static_cast<int>(allColumnRoles().size()));
        // Scrolling the table with the wheel must not change a role.
        comboBox->setFocusPolicy(Qt::StrongFocus);
        for (const ColumnRole role : allColumnRoles())
            comboBox->addItem(columnRoleTitle(role));
        comboBox->installEventFilter(this);
        connect(comboBox, &QComboBox::activated, this,
                [this, column](int index) { Q_EMIT roleChosen(column, allColumnRoles().at(index)); });
        QWidget *previous = m_comboBoxes.isEmpty() ? parentWidget() : m_comboBoxes.last();
        setTabOrder(previous, comboBox);
        m_comboBoxes += comboBox;
        comboBox->show();
    }
    for (qsizetype column = 0; column < roles.size(); ++column)
        m_comboBoxes[column]->setCurrentIndex(static_cast<int>(allColumnRoles().indexOf(roles[column])));
    headerDataChanged(Qt::Horizontal, 0, count() - 1); // Discards the cached size hint.
    resizeSections(ResizeToContents);
    Q_EMIT geometriesChanged();
    viewport()->update();
    placeComboBoxes();
}

QSize ColumnRoleHeader::comboBoxSize() const
{
    return m_comboBoxes.isEmpty() ? QSize(0, 0) : m_comboBoxes.first()->sizeHint();
}

QSize ColumnRoleHeader::sectionSizeFromContents(int logicalIndex) const
{
    const QSize name = QHeaderView::sectionSizeFromContents(logicalIndex);
    return {std::max(name.width(), comboBoxSize().width()), name.height() + comboBoxSize().height()};
}

void ColumnRoleHeader::paintSection(QPainter *painter, const QRect &rect, int logicalIndex) const
{
    QHeaderView::paintSection(painter, rect.adjusted(0, comboBoxSize().height(), 0, 0), logicalIndex);
}

void ColumnRoleHeader::updateGeometries()
{
    QHeaderView::updateGeometries();
    placeComboBoxes();
}

void ColumnRoleHeader::placeComboBoxes()
{
    for (int column = 0; column < m_comboBoxes.size(); ++column)
        m_comboBoxes[column]->setGeometry(sectionViewportPosition(column), 0, sectionSize(column),
                                          comboBoxSize().height());
}

bool ColumnRoleHeader::eventFilter(QObject *watched, QEvent *event)
{
    const qsizetype column = m_comboBoxes.indexOf(watched);
    if (column < 0)
        return QHeaderView::eventFilter(watched, event);
    if (event->type() == QEvent::FocusIn)
        Q_EMIT columnFocused(static_cast<int>(column));
    return event->type() == QEvent::Wheel;
}

} // namespace daybook
