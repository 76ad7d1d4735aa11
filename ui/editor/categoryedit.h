#pragma once

#include <QLineEdit>

class QStringListModel;

namespace daybook {

/// A line edit that completes previously used categories.
///
/// Enter accepts a completion only if the user has selected it. Otherwise the key goes to the surrounding
/// form.
class CategoryEdit final : public QLineEdit
{
    Q_OBJECT

public:
    explicit CategoryEdit(QWidget *parent = nullptr);
    /// Sets the completions. The call has no effect while the popup is open, unless \p categories is empty.
    void setCategories(const QStringList &categories);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    QStringListModel *m_categories;
};

} // namespace daybook
