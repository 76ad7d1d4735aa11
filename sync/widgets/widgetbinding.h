#pragma once

#include "sync/itemmodels/recordeditor.h"

class QComboBox;
class QWidget;

namespace daybook {

/// Keeps one widget of a RecordForm and one field of a RecordEditor equal. The widget is its parent.
class WidgetBinding final : public QObject
{
    Q_OBJECT

public:
    /// \p editor must outlive the binding. The `USER` property of \p widget must have a `NOTIFY` signal.
    WidgetBinding(RecordEditor &editor, QString field, QWidget &widget);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private Q_SLOTS:
    void storeInput();

private:
    void bindComboBox(QComboBox &comboBox);
    std::optional<QVariant> input() const;
    void fitRange(const QVariant &value);
    void follow();
    void fill();

    RecordEditor &m_editor;
    QString m_field;
    QWidget &m_widget;
    std::pair<QString, QString> m_shown;   ///< the record id and the text of the field that the widget shows
    const char *m_extendedLimit = nullptr; ///< the property that fitRange() has changed
    QVariant m_originalLimit;
    std::optional<QVariant> m_lastInput; ///< the input() after the last change of either side
    bool m_isUpdating = false;           ///< set while one side changes the other
};

} // namespace daybook
