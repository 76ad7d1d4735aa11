#pragma once

#include "models/setup/setupquestion.h"
#include "ui/presentation/accountstate.h"

#include <QWidget>

#include <functional>

class QGridLayout;
class QLabel;
class QPushButton;

namespace daybook {

class InlineMessage;

/// Asks the setupQuestions() of a tracker on its page. It is visible while Tracker::isSetupPending is set,
/// and after toggle().
///
/// The inputs have the object names `setupAnswer1`, `setupAnswer2` and so on.
class SetupPanel final : public QWidget
{
    Q_OBJECT

public:
    /// \p clock and \p state must outlive the panel.
    SetupPanel(const Clock &clock, const AccountState &state, QWidget *parent = nullptr);

    /// Follows \p tracker, and keeps the typed answers of each tracker until the account changes.
    void setTracker(const std::optional<Tracker> &tracker);
    /// Shows or hides the questions. Emits editorRequested() instead if the tracker has none.
    void toggle();
    void focusQuestion(const QString &item); ///< Shows the questions, and focuses SetupQuestion::item.
    /// Completes saveRequested() by hiding the panel. Has no effect after other changes.
    void finishSaving();

Q_SIGNALS:
    void saveRequested(const daybook::Tracker &edited, QDate targetStart);
    void editorRequested();
    void visibilityChanged();
    void finished(); ///< Emitted after the user has saved or closed the panel.

protected:
    void paintEvent(QPaintEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    struct Input
    {
        SetupQuestion question; ///< at the time when the input was created
        QLabel *title = nullptr;
        QWidget *control = nullptr;
        std::function<QString()> text = {};
    };

    QDate today() const;
    QList<SetupQuestion> questions(const SetupTexts &typed = {}) const;
    void setOpen(bool isOpen);
    void createInputs();
    void createControl(Input &input, const QString &text, QWidget &cell);
    void createDaysControl(Input &input, const QString &text, QWidget &cell);
    void applyChoice(const QString &item);
    SetupTexts editedTexts() const;
    void handleEdit(const QString &item);
    void showProblem(const SetupProblem &problem);
    void save();
    void dismiss();

    const Clock &m_clock;
    const AccountState &m_state;
    std::optional<Tracker> m_tracker;
    QList<Input> m_inputs;
    QHash<RecordId, SetupTexts> m_drafts; ///< the unsaved answers for other trackers
    SetupAnswers m_answers;
    std::function<void(const QString &)> m_handleChoice; ///< handles the buttons of the current message
    bool m_isSaving = false;
    QLabel *m_heading;
    QPushButton *m_editorButton;
    QGridLayout *m_grid;
    QPushButton *m_saveButton;
    QPushButton *m_closeButton;
    InlineMessage *m_message;
};

} // namespace daybook
