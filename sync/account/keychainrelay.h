#pragma once

#include "sync/account/keychain.h"

#include <QCoreApplication>

#include <utility>

namespace daybook {

/// Delivers a result from the main thread to the thread that made the request.
class KeychainRelay final : public QObject
{
    Q_OBJECT

public:
    KeychainRelay() { moveToThread(QCoreApplication::instance()->thread()); }

    /// Emits finished() for the first result only. A job cannot be canceled, so it may finish after the
    /// timeout.
    void finish(const KeychainResult &result)
    {
        if (!std::exchange(m_isFinished, true))
            Q_EMIT finished(result);
    }

Q_SIGNALS:
    void finished(const daybook::KeychainResult &result);

private:
    bool m_isFinished = false;
};

} // namespace daybook
