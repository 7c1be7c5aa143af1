#pragma once
// ISA-L 2.30 returns from its AVX-512 checksums without VZEROUPPER. Until the upper halves of the vector registers are
// cleared, each SSE instruction has to wait for the old content of its target, which can triple the time of a loop.

#if defined(__x86_64__)
#include <immintrin.h>
#endif

namespace core {

#if defined(__x86_64__)
namespace detail {

[[gnu::target("avx")]] inline void zeroUpperHalves()
{
    _mm256_zeroupper();
}

} // namespace detail
#endif

/// To be called after a function of ISA-L that computes a checksum.
inline void clearVectorState()
{
#if defined(__x86_64__)
    if (__builtin_cpu_supports("avx")) {
        detail::zeroUpperHalves();
    }
#endif
}

} // namespace core
