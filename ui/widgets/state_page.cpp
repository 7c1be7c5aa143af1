#include "ui/widgets/state_page.h"

#include "ui/widgets/tints.h"
#include "ui/widgets/widgets.h"

namespace ui {

StatePage::StatePage(QWidget* parent)
    : QWidget(parent)
    , sentence_(plainLabel({}, this))
    , button_(newButton(this, "", [this] { emit pressed(); }))
{
    layColumn(this, {boxStretch(2), sentence_, boxGap(8), {button_, 0, Qt::AlignHCenter}, boxStretch(3)},
              {32, 32, 32, 32}, kUsualSpacing);
    sentence_->setAlignment(Qt::AlignHCenter);
    sentence_->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    setGround(this, Tint::Base);
}

void StatePage::setState(const QString& sentence, const QString& button)
{
    sentence_->setText(sentence);
    offerButton(button_, button);
}

} // namespace ui
