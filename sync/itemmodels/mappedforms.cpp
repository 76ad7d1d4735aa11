#include "sync/itemmodels/mappedforms.h"

#include <QCoreApplication>
#include <QEvent>
#include <QScopedValueRollback>
#include <QSignalMapper>
#include <QTimer>

#include <algorithm>

namespace daybook {

namespace {

constexpr QLatin1StringView mapperFinderName("daybookMapperFinder");

/// Emits mappedObject() after any QDataWidgetMapper has moved to a row. Qt offers no list of the mappers, but
/// each one creates its delegate as a child when it is constructed.
class MapperFinder : public QSignalMapper
{
public:
    using QSignalMapper::QSignalMapper;

    bool eventFilter(QObject *object, QEvent *event) override
    {
        if (event->type() == QEvent::ChildAdded && object->inherits("QDataWidgetMapper") &&
            !mapping(object)) {
            setMapping(object, object);
            connect(object, SIGNAL(currentIndexChanged(int)), this, SLOT(map()));
        }
        return false;
    }
};

/// Runs at the start of the application, because a mapper can be older than its model.
void installMapperFinder()
{
    if (!qApp->inherits("QApplication"))
        return;
    auto *finder = new MapperFinder(qApp);
    finder->setObjectName(mapperFinderName);
    qApp->installEventFilter(finder);
}

/// Set while widgetValues() runs. It applies to all models, because a form can read from a second model, for
/// example for the items of a combo box.
thread_local MappedForms::Values *capturedValues = nullptr;

MappedForms::Values widgetValues(QObject *mapper)
{
    MappedForms::Values values;
    const QScopedValueRollback capturing(capturedValues, &values);
    QMetaObject::invokeMethod(mapper, "submit");
    return values;
}

/// QVariant compares doubles only approximately.
bool isSameValue(const QVariant &first, const QVariant &second)
{
    return first == second && first.toString() == second.toString();
}

} // namespace

Q_COREAPP_STARTUP_FUNCTION(installMapperFinder)

MappedForms::MappedForms()
{
    if (!qApp || qApp->thread() != thread())
        return;
    if (const auto *finder = qApp->findChild<QSignalMapper *>(mapperFinderName, Qt::FindDirectChildrenOnly))
        connect(finder, &QSignalMapper::mappedObject, this, &MappedForms::followMapper);
}

void MappedForms::cellRead(const Cell &cell, const QVariant &value)
{
    if (m_newForm) {
        m_newForm->ids += cell.first;
        m_newForm->read.insert(cell, value);
        return;
    }
    for (Form &form : m_forms) {
        if (!form.ids.contains(cell.first))
            continue;
        form.read.insert(cell, value);
        if (form.read != form.filled) // No signal follows QDataWidgetMapper::revert().
            QTimer::singleShot(0, this, &MappedForms::update);
    }
}

void MappedForms::update()
{
    for (const QList<QObject *> mappers = m_forms.keys(); QObject *const mapper : mappers) {
        if (const Form form = m_forms.value(mapper); form.read == form.filled)
            continue;
        const Values values = widgetValues(mapper);
        const auto form = m_forms.find(mapper);
        if (form == m_forms.end())
            continue;
        for (const auto &[cell, value] : values.asKeyValueRange()) {
            // The other widgets may contain input.
            if (!form->filled.contains(cell) || form->filled.value(cell) != form->read.value(cell))
                form->initial.insert(cell, value);
        }
        form->filled = form->read;
        if (values.isEmpty())
            removeMapper(mapper);
    }
}

bool MappedForms::isCapturing() { return capturedValues; }

void MappedForms::capture(const Cell &cell, const QVariant &value) { capturedValues->insert(cell, value); }

bool MappedForms::isInitialValue(const Cell &cell, const QVariant &value) const
{
    return std::ranges::any_of(m_forms, [&](const Form &form) {
        return form.initial.contains(cell) && isSameValue(form.initial.value(cell), value);
    });
}

QSet<RecordId> MappedForms::ids() const
{
    QSet<RecordId> all;
    for (const Form &form : m_forms)
        all += form.ids;
    return all;
}

QSet<RecordId> MappedForms::modifiedIds()
{
    QSet<RecordId> modified;
    for (const auto forms = m_forms; const auto &[mapper, form] : forms.asKeyValueRange()) {
        for (const Values values = widgetValues(mapper);
             const auto &[cell, value] : values.asKeyValueRange()) {
            if (!isSameValue(value, form.initial.value(cell)))
                modified += cell.first;
        }
    }
    return modified;
}

void MappedForms::followMapper(QObject *mapper)
{
    removeMapper(mapper);
    // The widgets have just been filled, so this only shows whether the mapper reads from this model.
    const QScopedValueRollback<std::optional<Form>> filling(m_newForm, Form());
    QMetaObject::invokeMethod(mapper, "revert");
    if (m_newForm->ids.isEmpty())
        return;
    m_forms.insert(mapper, *m_newForm);
    connect(mapper, &QObject::destroyed, this, &MappedForms::removeMapper, Qt::UniqueConnection);
    update();
}

void MappedForms::removeMapper(QObject *mapper)
{
    if (m_forms.remove(mapper))
        Q_EMIT recordReleased();
}

} // namespace daybook
