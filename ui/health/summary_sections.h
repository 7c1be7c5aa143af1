#pragma once
// The sections of Health's summary: a follow-up, the last repair, what was verified, and what was not checked.

#include "core/change/executor.h"
#include "core/diagnosis/headlines/verified_list.h"
#include "core/report/analyses/changed_entry.h"
#include "core/report/analyses/follow_up_facts.h"
#include "ui/widgets/section.h"

namespace ui {

struct LastRepair {
    core::ChangeRecord change = {};
    core::Text done = {};                         // "Changed 3 files in orders-0."
    std::optional<core::ChangedEntry> entry = {}; // if it has corrected no more than that
};

/// Which records it concerns, and who may lack them. `kinds` is empty until they are counted. `tellsEvent` is false if
/// the page shows the repair beside it.
Section sectionOfFollowUp(const core::FollowUp& followUp, const std::optional<core::RecordKinds>& kinds,
                          bool tellsEvent);
/// `obstacle` says why the repair can't be undone now, and is empty if it can.
Section repairSection(const LastRepair& repair, const std::function<void()>& undo, const QString& obstacle);
Section verifiedSection(const core::VerifiedList& list, bool followsRepair);
/// `checkBroker` leads to the broker's other partitions. It is empty if the window can't go there.
Section uncheckedSection(const core::VerifiedList& list, const std::function<void()>& checkBroker);

} // namespace ui
