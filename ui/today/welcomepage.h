#pragma once

#include "ui/presentation/viewstate.h"

#include <QWidget>

class QLabel;

namespace daybook {

/// Offers the templates by group, the sample data, Import and Sign In while there are no trackers.
///
/// Until the account's data is downloaded, the page shows only a notice, because the account probably has
/// trackers already.
class WelcomePage final : public QWidget
{
    Q_OBJECT

public:
    explicit WelcomePage(QWidget *parent = nullptr);

    void setViewState(const ViewState &viewState);

Q_SIGNALS:
    void templateChosen(const QString &id); ///< See TrackerActions::createFromTemplate().
    void importRequested();
    void sampleDataRequested();
    void signInRequested();

private:
    QLabel *m_text;
    QWidget *m_choices;
    QWidget *m_signInButton;
};

} // namespace daybook
