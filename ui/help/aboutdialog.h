#pragma once

#include <QDialog>

namespace daybook {

/// Shows the version, the license and the third-party components of Daybook.
class AboutDialog final : public QDialog
{
    Q_OBJECT

public:
    explicit AboutDialog(const QString &dataFolder, QWidget *parent = nullptr);
};

} // namespace daybook
