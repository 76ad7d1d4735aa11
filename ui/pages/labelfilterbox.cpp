#include "ui/pages/labelfilterbox.h"

#include "sync/internal/textsearch.h"

#include <QMap>

namespace daybook {

LabelFilterBox::LabelFilterBox(QWidget *parent) : QComboBox(parent)
{
    setAccessibleName(tr("Label of the entries to show"));
    setToolTip(accessibleName());
    setSizeAdjustPolicy(AdjustToMinimumContentsLengthWithIcon);
    setMinimumContentsLength(8);
}

void LabelFilterBox::setLabels(const QStringList &labels)
{
    const auto selected = label();
    QMap<QString, QString> spellings;
    if (selected)
        spellings.insert(foldCase(*selected), *selected);
    for (const QString &other : labels) {
        if (!spellings.contains(foldCase(other)))
            spellings.insert(foldCase(other), other);
    }
    QStringList shown;
    for (int index = 0; index < count(); ++index)
        shown += itemText(index);
    if (const QStringList texts = QStringList(tr("All Labels")) + spellings.values(); texts != shown) {
        clear();
        addItems(texts);
        setCurrentIndex(selected ? int(texts.lastIndexOf(*selected)) : 0);
    }
    setVisible(!spellings.isEmpty());
}

std::optional<QString> LabelFilterBox::label() const
{
    return currentIndex() > 0 ? std::optional(currentText()) : std::nullopt;
}

void LabelFilterBox::setLabel(const std::optional<QString> &label)
{
    int index = label ? findText(*label, Qt::MatchFixedString) : 0;
    if (label && index <= 0) { // The box offers only the labels of recent entries.
        index = count();
        addItem(*label);
        show();
    }
    setCurrentIndex(index);
}

} // namespace daybook
