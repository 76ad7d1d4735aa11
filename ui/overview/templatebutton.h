#pragma once

#include "models/tracker/trackertemplates.h"

#include <QAbstractButton>

namespace daybook {

/// A card-shaped button that shows the name, color and description of a tracker template.
class TemplateButton final : public QAbstractButton
{
    Q_OBJECT

public:
    /// The object name is the id of \p trackerTemplate followed by `Template`.
    explicit TemplateButton(const TrackerTemplate &trackerTemplate, QWidget *parent = nullptr);

protected:
    void paintEvent(QPaintEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    QString m_color;
    QWidget *m_dotArea;
};

} // namespace daybook
