#pragma once

#include "app/profile/profilepaths.h"
#include "models/conversion/version2file.h"

#include <DaybookSync/Account>
#include <DaybookSync/Progress>

/// \file
/// Converts the data of Daybook 2.0 into the accounts of a data folder; see compatibility.md. The functions
/// block, and may be called on any thread.

namespace daybook {

/// The conversion of one account of Daybook 2.0.
struct Conversion
{
    /// Describes whether the current user may run the conversion.
    enum class Status {
        Ready,
        NeedsConsent, ///< the destination may be the account of another user
        Denied,       ///< the data belongs to another user
        Finished,
    };

    QString path; ///< the file that the user has chosen, or empty for the database in the data folder
    Version2Account source;
    Account destination; ///< the current account or the local-only account
    Status status = Status::Ready;
};

/// Returns true if the data folder has a 2.0 database that no user has started to convert. Opens no file.
bool awaitsConversion(const ProfilePaths &paths);
/// Returns a conversion for each account in the file at \p path. If \p path is empty, reads the 2.0 database
/// of the data folder, if there is one. Fails like Version2File::open().
Result<QList<Conversion>> findConversions(const ProfilePaths &paths, const QString &path = {});
/// Records the destination of each of \p conversions, and converts its records. Never modifies the old files.
/// After an interruption, findConversions() returns the same destination, and running it again writes the
/// rest.
Result<CarryReport> runConversions(const ProfilePaths &paths, const QList<Conversion> &conversions,
                                   const Progress &progress);

/// Returns the files and folders of Daybook 2.0 in the data folder that can contain entries.
QStringList version2Files(const ProfilePaths &paths);
/// Returns true if erasing version2Files() may lose data, because an account is not converted or cannot be
/// read.
bool hasUnconvertedData(const ProfilePaths &paths);
Result<void> eraseVersion2Files(const ProfilePaths &paths);

/// Specifies when the window offers eraseVersion2Files(). The values are stored.
enum class ErasureOffer { AfterConversion = 0, Now = 1, Declined = 2 };

ErasureOffer erasureOffer(const ProfilePaths &paths);
/// Does nothing if there are no version2Files().
Result<void> setErasureOffer(const ProfilePaths &paths, ErasureOffer offer);

} // namespace daybook
