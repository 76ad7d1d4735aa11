#pragma once

#include "sync/record/record.h"

#include <QObject>

namespace daybook {

/// Tracks the initial values of the widgets in each QDataWidgetMapper of one RecordModel.
///
/// Qt's own delegate writes back every widget, also a spin box that has rounded its value, or a combo box
/// that has ignored it. Such a write looks like user input, and a model has no access to the widget. This
/// class therefore calls QDataWidgetMapper::submit() after a widget was filled, and the model passes the
/// values to capture() instead of saving them. The calls use the meta-object system, because the library does
/// not link Qt Widgets.
///
/// A widget of a RecordDelegate writes nothing unless it was changed, so it is not tracked.
class MappedForms : public QObject
{
    Q_OBJECT

public:
    using Cell = std::pair<RecordId, QString>; ///< a record and the name of a field
    using Values = QHash<Cell, QVariant>;

    /// Tracks nothing outside the thread of a QApplication.
    MappedForms();

    /// Records that the model has returned \p value for an editor of \p cell.
    void cellRead(const Cell &cell, const QVariant &value);
    /// Captures the widgets that have received a new value. Runs from the event loop if it is not called.
    void update();
    void clear() { m_forms.clear(); }

    /// Returns true while the model must call capture() for Qt::EditRole, and must save nothing.
    static bool isCapturing();
    static void capture(const Cell &cell, const QVariant &value);

    /// Returns true if a widget showed \p value for \p cell after it was filled.
    bool isInitialValue(const Cell &cell, const QVariant &value) const;
    /// Returns the records that the forms show.
    QSet<RecordId> ids() const;
    /// Returns the records for which a widget no longer shows its initial value.
    QSet<RecordId> modifiedIds();

Q_SIGNALS:
    /// Emitted if ids() may have lost a record.
    void recordReleased();

private:
    struct Form
    {
        QSet<RecordId> ids;
        Values read;    ///< the latest result of cellRead()
        Values filled;  ///< the values of `read` from which `initial` was captured
        Values initial; ///< the values of the widgets
    };

    void followMapper(QObject *mapper);
    void removeMapper(QObject *mapper);

    QHash<QObject *, Form> m_forms; ///< by mapper
    std::optional<Form> m_newForm;  ///< set while followMapper() fills a form
};

} // namespace daybook
