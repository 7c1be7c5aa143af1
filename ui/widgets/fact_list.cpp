#include "ui/widgets/fact_list.h"

#include "ui/widgets/fonts.h"
#include "ui/widgets/widgets.h"

namespace ui {

FactList::FactList(QWidget* parent)
    : QWidget(parent)
    , grid_(new QGridLayout(this))
{
    grid_->setContentsMargins(0, 0, 0, 0);
    grid_->setHorizontalSpacing(14);
    grid_->setVerticalSpacing(4);
    grid_->setColumnStretch(1, 1);
}

void FactList::setFacts(Facts facts)
{
    std::erase_if(facts, [](const auto& fact) { return fact.second.isEmpty(); });

    // Rows are added as needed and never removed. Those that are left over get an empty fact, which hides them.
    for (auto row = static_cast<int>(rows_.size()); row < std::ssize(facts); ++row) {
        const auto [name, value] = rows_.emplace_back(new QLabel(this), plainLabel({}, this));
        value->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
        value->setAlignment(Qt::AlignLeading | Qt::AlignTop);
        grid_->addWidget(name, row, 0, Qt::AlignTop);
        grid_->addWidget(value, row, 1);
    }
    facts.resize(rows_.size());

    for (std::size_t i = 0; i < rows_.size(); ++i) {
        const auto& [name, value] = rows_[i];
        const auto& [nameText, valueText] = facts[i];
        name->setText(nameText);
        setQuiet(name, secondaryFont());
        name->setVisible(!valueText.isEmpty());
        value->setText(valueText);
        value->setFont(secondaryFont());
        value->setVisible(!valueText.isEmpty());
        value->setAccessibleName(value->isHidden() ? QString() : name->text() + QStringLiteral(": ") + value->text());
    }
}

} // namespace ui
