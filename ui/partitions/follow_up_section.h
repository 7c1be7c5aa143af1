#pragma once
// The follow-ups of the scope on the Overview, with links to their partitions.

#include <QWidget>

#include "core/health/follow_up/follow_up.h"
#include "ui/document/view.h"

namespace ui {

class FollowUpSection : public QWidget {
    Q_OBJECT
public:
    FollowUpSection(const ViewContext& context, std::span<const core::FollowUp> followUps, QWidget* parent);
};

} // namespace ui
