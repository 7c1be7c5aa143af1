#pragma once

namespace core {

/// glibc learns to put blocks of up to 32 MiB on the heap, where each large vector that grows leaves a resident hole.
/// Call this at the start of a program.
void keepLargeBlocksOffTheHeap();

} // namespace core
