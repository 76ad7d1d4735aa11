#pragma once

#include "models/calendar/typeddatetime.h"

#include <QLineEdit>

#include <functional>

namespace daybook {

/// A text field for a date, a time of day or both. The Down key opens a calendar.
///
/// Unlike QDateTimeEdit, the field parses its text as a whole and never replaces invalid text. If the field
/// is for both parts and the user types only one, the other part keeps its value and appears in gray.
class DateTimeEdit final : public QLineEdit
{
    Q_OBJECT

public:
    enum class Parts { Date, Time, DateAndTime };

    /// \p today returns the current date; see TypedDateTime::parse().
    explicit DateTimeEdit(Parts parts, std::function<QDate()> today = {}, QWidget *parent = nullptr);

    /// Returns no value if the text is invalid. The owner should then show errorText().
    std::optional<TypedDateTime> value() const;
    /// Shows \p value, which must have exactly the parts of this field.
    void setValue(const TypedDateTime &value);
    /// Returns the value before the current edit.
    const TypedDateTime &previousValue() const { return m_previous; }
    /// Returns the date, or a null date if the text is invalid.
    QDate date() const { return value().value_or(TypedDateTime()).date; }
    void setDate(QDate date) { setValue({date, m_previous.time, m_previous.utcOffset}); }
    /// Sets whether a date that is typed alone keeps the previous time, which is the default, or has no time.
    void setTimeKept(bool isKept) { m_isTimeKept = isKept; }
    /// Returns a message that quotes the text and gives an example of the expected format.
    QString errorText() const;

    QSize sizeHint() const override;

protected:
    void keyPressEvent(QKeyEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    std::optional<TypedDateTime> parseText() const;
    QTime keptTime() const { return m_isTimeKept ? m_previous.time : QTime(); }
    QString format(const TypedDateTime &value) const;
    QString exampleText() const;
    void completeText();
    void showCalendar();

    Parts m_parts;
    std::function<QDate()> m_today;
    TypedDateTime m_previous;
    bool m_isTimeKept = true;
};

} // namespace daybook
