#include "core/io/heap.h"

#include <malloc.h>

namespace core {

void keepLargeBlocksOffTheHeap()
{
#ifdef __GLIBC__
    ::mallopt(M_MMAP_THRESHOLD, 4 << 20);
    ::mallopt(M_TRIM_THRESHOLD, 16 << 20); // which no longer adapts either
#endif
}

} // namespace core
