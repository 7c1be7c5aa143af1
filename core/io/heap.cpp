#include "core/io/heap.h"

#ifdef __linux__
#include <malloc.h>
#endif

namespace core {

void keepLargeBlocksOffTheHeap()
{
#ifdef __GLIBC__
    ::mallopt(M_MMAP_THRESHOLD, 4 << 20);
    ::mallopt(M_TRIM_THRESHOLD, 16 << 20); // which no longer adapts either
#endif
}

} // namespace core
