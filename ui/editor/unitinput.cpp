#include "ui/editor/unitinput.h"

#include "models/tracker/tracker.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "ui/editor/trackerdialog.h"

#include <QLineEdit>

namespace daybook {

QString typedUnit(const QLineEdit &edit, const QString &stored)
{
    const QString text = TrackerDialog::cleanText(edit);
    return isSpellingOf(text, stored) ? stored : canonicalUnit(text);
}

bool checkTypedUnit(QLineEdit &edit, const QString &stored, InlineMessage &message)
{
    constexpr qsizetype maxButtons = 3;
    const QString unit = typedUnit(edit, stored);
    const QStringList currencies = currencyCandidates(unit, edit.locale());
    if (unit.toUcs4().size() > maximumUnitCodePoints) {
        message.showError(TrackerDialog::tr("The unit is too long. Shorten it to %1 characters.")
                              .arg(maximumUnitCodePoints));
    } else if (unit != stored && !currencies.isEmpty()) {
        message.showQuestion(TrackerDialog::tr("Which currency is “%1”? Choose one, or type its three-letter "
                                               "code. If it is no currency, spell the unit out.")
                                 .arg(unit),
                             currencies.mid(0, maxButtons), &edit);
        QObject::disconnect(&message, &InlineMessage::suggestionChosen, &edit, nullptr);
        QObject::connect(&message, &InlineMessage::suggestionChosen, &edit,
                         [&edit, &message](const QString &code) {
                             edit.setText(code);
                             edit.setFocus();
                             message.clear();
                         });
    } else {
        return true;
    }
    edit.setFocus();
    return false;
}

} // namespace daybook
