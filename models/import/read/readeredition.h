#pragma once

#include <QString>

namespace daybook {

/// Lets the readers repeat the mistakes of Daybook 3.0, from which it has derived the ids of some rows.
///
/// Guard each change to the cells that a reader yields with corrects() or choose(). See "Identity" in
/// import.md.
struct ReaderEdition
{
    bool isVersion3 = false;
    bool differs = false; ///< the two editions read the file differently

    /// Returns true if the correction for a mistake applies. Call it only if the file provokes the mistake.
    bool corrects()
    {
        differs = true;
        return !isVersion3;
    }

    QString choose(const QString &correct, const QString &inVersion3)
    {
        return correct == inVersion3 || corrects() ? correct : inVersion3;
    }
};

} // namespace daybook
