#pragma once
// The backups and copies of other replicas that the user adds to a plan stay with the case.
//
// A copy is kept for the partitions that it restores, and used only while one of them lacks records. A plan with copies
// repairs nothing else, and takes a single copy for one of its own partition, so it must not get any others.

#include <QFileDialog>

#include <functional>
#include <span>
#include <string>
#include <vector>

#include "core/diagnosis/incidents/assessment.h"
#include "core/report/plan/plan_summary.h"

namespace ui {

class Document;

void askForCopies(QWidget& parent, QFileDialog::FileMode mode, const std::function<void(const QStringList&)>& take);

/// The plan was made with `copies`.
void keepCopies(const Document& document, const core::PlanSummary& plan, const std::vector<std::string>& copies);

void forgetRemovedCopies(const Document& document, const std::vector<std::string>& before,
                         const std::vector<std::string>& now);

/// For a plan that is about some of the findings.
std::vector<std::string> keptCopies(const Document& document, std::span<const core::Finding> findings,
                                    const std::function<bool(const core::Finding&)>& isPlanned);

} // namespace ui
