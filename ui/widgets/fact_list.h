#pragma once
// Names and their values in two columns.

#include <QGridLayout>
#include <QLabel>

#include <vector>

namespace ui {

class FactList : public QWidget {
public:
    using Facts = std::vector<std::pair<QString, QString>>;

    explicit FactList(QWidget* parent);
    /// A fact without a value is left out. Call it again after a change of the theme or the text size.
    void setFacts(Facts facts);

private:
    QGridLayout* grid_;
    std::vector<std::pair<QLabel*, QLabel*>> rows_;
};

} // namespace ui
