#pragma once

#include <DaybookSync/Credential>

#include <QDialog>

namespace daybook {

/// Shows the secret of a new API token and a shell command that uses it, and lets the user copy both.
class TokenSecretDialog final : public QDialog
{
    Q_OBJECT

public:
    TokenSecretDialog(const NewApiToken &token, const QString &command, QWidget *parent = nullptr);
};

} // namespace daybook
