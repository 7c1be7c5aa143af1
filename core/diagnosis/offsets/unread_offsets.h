#pragma once
// Keeps an account from blaming the broker for files that did not arrive: those behind the cut of an archive, those
// that a transfer has altered, and placeholders such as Git LFS pointers. Opening the files has recorded all of these
// as read failures (core/io/read_failures.h).

#include "core/diagnosis/offsets/account.h"
#include "core/storage/segment/partition.h"

namespace core {

/// Changes the offsets whose state may only result from such files to OffsetState::NotSent.
void markWhatDidNotArrive(Account& account, const PartitionDir& partition);

} // namespace core
