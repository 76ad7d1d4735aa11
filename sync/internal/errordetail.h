#pragma once

#include <QString>

namespace daybook {

/// Translates \p text for Error::detail. Mark the text with `QT_TRANSLATE_NOOP("Error", ...)`.
QString errorDetail(const char *text);

/// Makes errorDetail() return English text in the current thread while the object exists. Use it for details
/// that are stored.
class UntranslatedErrors
{
public:
    UntranslatedErrors();
    ~UntranslatedErrors();
    Q_DISABLE_COPY_MOVE(UntranslatedErrors)
};

} // namespace daybook
