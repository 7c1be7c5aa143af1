#pragma once

/// Declares a table whose rows hold a std::initializer_list, or a list that such rows share. Clang 19 can leave these
/// lists empty unless the table is constexpr. GCC 12 rejects constexpr if their elements have a constructor.
#ifdef __clang__
#define CORE_TABLE constexpr
#else
#define CORE_TABLE const
#endif
