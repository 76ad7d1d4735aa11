#pragma once

#include "models/import/types/importoptions.h"

namespace daybook {

/// A name and a value, such as `zone` and `UTC`. See "Settings" in import.md.
struct ImportSetting
{
    QString name;
    QString value;
};

/// Applies \p setting to \p options. Fails with InvalidArgument and describes the expected value.
Result<void> applyImportSetting(ImportOptions &options, const ImportSetting &setting);

/// Returns the settings that make \p change, which is an ImportAnswer::change or has only a format.
QList<ImportSetting> settingsFor(const ImportOptions &change);

} // namespace daybook
