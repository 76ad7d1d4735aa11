#pragma once

#include <DaybookSync/Invitation>

#include <QDialog>

namespace daybook {

/// Shows the link with which another computer signs in to the current account.
class AddComputerDialog final : public QDialog
{
    Q_OBJECT

public:
    explicit AddComputerDialog(const Invitation &link, QWidget *parent = nullptr);
};

} // namespace daybook
