#pragma once
// A finding in the four columns of the health page: what is wrong, where, what it does, and what helps.

#include <QString>

#include "core/fetch/fetch_effect.h"
#include "core/health/catalogue/finding.h"
#include "core/offsets/account.h"
#include "core/offsets/affected_records.h"

namespace ui {

struct ProblemRow {
    QString problem = {};
    QString offsets = {};
    QString effect = {};
    QString fix = {};
    bool lossless = false; // the fix loses no records
};

/// Where lost records may still be.
enum class OtherCopies : std::uint8_t { ReplicaOrBackup, BackupOnly };

/// `account` and `listed`, which are the replica's affected records, may be null. `fix` is the finding whose fix comes
/// first, if that is another one.
ProblemRow problemRow(const core::Finding& finding, std::size_t place, const core::Account* account,
                      const core::Finding* fix = nullptr, OtherCopies copies = OtherCopies::ReplicaOrBackup,
                      const core::AffectedPartition* listed = nullptr);

/// Those of one corrupt place of the finding, or all of them if `range` is null.
core::ConsumerEffects effectsInRange(const core::Finding& finding, const core::AccountRange* range);

} // namespace ui
