#pragma once

#include "models/tracker/trackerlist.h"

#include <QLocale>

class QColor;

// These functions describe the records of trackers, of their settings and of their rules. The text of an
// absent value is empty. See entrytext.h for functions that accept any record.

namespace daybook {

QStringList trackerKindTexts(); ///< in the order of TrackerKind
/// Names the color of a tracker by its hue.
QString hueName(const QColor &color);
QString yesOrNoText(bool isYes);

/// Returns the title of the field \p name of trackerCollection(), or an empty string if the text of another
/// field includes it.
QString trackerMemberTitle(const QString &name);
/// Describes the field \p name of \p record of trackerCollection().
QString trackerMemberText(const Fields &record, const QString &name, const TrackerList &trackers,
                          const QLocale &locale);

/// Names \p property of the definition \p key in \p map, which is `fields` or `formulas` of a tracker's
/// \p record. If \p property is empty, names the whole definition.
QString definitionTitle(const Fields &record, const QString &map, const QString &key,
                        const QString &property);
/// Describes the value that definitionTitle() names.
QString definitionText(const Fields &record, const QString &key, const QString &property,
                       const QLocale &locale);

/// Names the kind of \p setting of trackerSettingCollection(), such as "Price".
QString settingKindTitle(const Fields &setting, const Tracker &tracker);
/// Describes the value and the start of \p setting, which belongs to \p tracker.
QString trackerSettingText(const Fields &setting, const Tracker &tracker, const QLocale &locale);
/// Describes the field `terms`, `until` or `skipped` of \p rule, which belongs to \p tracker.
QString ruleMemberText(const Fields &rule, const QString &name, const Tracker &tracker,
                       const QLocale &locale);

} // namespace daybook
