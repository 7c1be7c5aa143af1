#pragma once
// What the check of a case and the check of a replica have in common. Each reads in one job, and then simulates the
// repairs in another, so that the findings do not wait for the steps.

#include <QString>

#include "ui/document/case_reading.h"

namespace ui {

enum class CheckState : std::uint8_t { Idle, Reading, Advising, Ended };

/// The inputs of one run. Its jobs get a copy.
struct CheckPass {
    std::shared_ptr<const core::Case> subject = {};
    core::AssessOptions options = {};
    std::shared_ptr<CheckInbox> inbox = {}; // also tells this run from an earlier one
    SharedAssessment found = {};            // without steps. It stays for as long as a copy could change those.

    /// Returns whether the steps must be made again.
    bool takeCopies(core::CopyPaths copies);
    /// Call it when the steps are made.
    void releaseNeedlessFindings();
};

inline constexpr int kInboxIntervalMs = 100;

/// Prepares what a pass has found for the window. It reads files, and fails if the pass was stopped.
core::Result<SharedAssessment> finishReading(const CheckPass& pass, core::Assessment found,
                                             const core::RunContext& context);
/// Returns what the pass has found, with its steps. It reads files.
core::Result<SharedAssessment> adviseAfter(const CheckPass& pass, const core::RunContext& context);
QString titleOfAdvising(const core::Assessment& found);

} // namespace ui
