#pragma once

#include <DaybookSync/ServerCertificate>

#include <functional>

class QWidget;

namespace daybook {

// These prompts can open while the user is typing, so their buttons have no mnemonics. See openPrompt().

/// Asks whether to trust \p certificate, and calls \p onTrusted if the user agrees. Calls \p
/// onAuthorityChosen if the user chooses the file of a root certificate instead.
void openCertificatePrompt(QWidget *parent, const ServerCertificate &certificate,
                           const std::function<void()> &onTrusted,
                           const std::function<void(const QString &path)> &onAuthorityChosen);

/// Describes the entries on this device that can be moved into the current account.
struct LocalEntriesOffer
{
    QString username;
    qint64 count = 0;                ///< 0 if there are only trackers and settings.
    bool hasReplacedEntries = false; ///< Some of the entries belong to an account that the server has lost.
    bool movesByDefault = false;     ///< Otherwise the default button postpones the decision.
};

/// Asks whether to move the entries of \p offer. Calls \p onMove, \p onKeepSeparate or, if the user postpones
/// the decision, neither.
void openLocalEntriesPrompt(QWidget *parent, const LocalEntriesOffer &offer,
                            const std::function<void()> &onMove, const std::function<void()> &onKeepSeparate);

} // namespace daybook
