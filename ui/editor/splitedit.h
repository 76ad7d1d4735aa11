#pragma once

#include "models/subjects/money/splitpayment.h"

#include <QWidget>

class QLineEdit;

namespace daybook {

class SuggestionEdit;
class ValueEdit;

/// The inputs for the labels and the amounts of a split payment. An empty pair of inputs always follows the
/// last part.
///
/// The object names are `splitLabel1`, `splitAmount1` and so on.
class SplitEdit final : public QWidget
{
    Q_OBJECT

public:
    /// An error, and the input that the user should correct.
    struct Problem
    {
        QString text;
        QLineEdit *input = nullptr;
    };

    /// \p labels returns the suggestions for a label.
    explicit SplitEdit(std::function<QStringList()> labels, QWidget *parent = nullptr);

    /// Returns the nonempty texts, with keys that start with `parts.`.
    QMap<QString, QString> texts() const;
    void setTexts(const QMap<QString, QString> &texts); ///< ignores other keys
    void setParts(const Tracker &tracker, const QList<TypedPart> &parts);
    /// Returns the payment \p entry withParts() as they are typed.
    Result<EntryFields, Problem> applyTo(const Tracker &tracker, const EntryFields &entry) const;

    QLineEdit &firstLabel() const;

Q_SIGNALS:
    void edited();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    struct Row
    {
        SuggestionEdit *label = nullptr;
        ValueEdit *amount = nullptr;

        bool isEmpty() const;
    };

    void addRow();
    void updateRows();

    std::function<QStringList()> m_labels;
    QList<Row> m_rows;
};

} // namespace daybook
