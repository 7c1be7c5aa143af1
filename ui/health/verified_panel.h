#pragma once
// The two lists of a replica without a problem: what was verified, and what was not checked.

#include <QWidget>

#include <functional>

#include "core/health/verdict/verified_list.h"

namespace ui {

QWidget* newVerifiedSection(const core::VerifiedList& list, bool followsRepair, QWidget* parent);
/// `checkBroker` leads to the broker's other partitions. It is empty if the window can't go there.
QWidget* newUncheckedSection(const core::VerifiedList& list, const std::function<void()>& checkBroker, QWidget* parent);

} // namespace ui
