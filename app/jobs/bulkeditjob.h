#pragma once

#include "app/profile/profilepaths.h"
#include "app/workthread.h"
#include "models/store/entrystore.h"

#include <QObject>

#include <atomic>

namespace daybook {

/// What the person does with so many entries at once that the window would stand still.
/// **Thread:** the window's. **Ends:** the destructor waits for a piece at most; the rest stays as it is.
class BulkEditJob final : public QObject
{
    Q_OBJECT

public:
    using Work = std::function<Result<void>(EntryStore &)>;

    /// Fewer are done at once.
    static constexpr qsizetype maxSynchronousEntries = 200;

    explicit BulkEditJob(ProfilePaths paths, QObject *parent = nullptr);
    ~BulkEditJob() override;

    /// Does it with another object of the same account, which has the history of \p store until all is done.
    void run(EntryStore &store, const Work &work);
    void stop();
    bool isBusy() const { return m_running > 0; }

Q_SIGNALS:
    void progressed(); ///< some entries are done; now and then
    void finished(daybook::AccountId account, const daybook::UndoHistory &history,
                  const daybook::Result<void> &outcome);

private:
    void tell(AccountId account, const UndoHistory &history, const Result<void> &outcome);

    ProfilePaths m_paths;
    int m_running = 0;
    AccountId m_account{};
    UndoHistory m_history; ///< of \c m_account, of what is done while more is under way
    std::atomic<int> m_stops = 0;
    WorkThread m_thread{QStringLiteral("bulk")};
};

} // namespace daybook
