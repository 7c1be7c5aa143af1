#pragma once
// An exercise: a partition with one fault, which a number selects, as a lesson of three questions, the solution and the
// repair.

#include "core/lab/lesson.h"

namespace core {

inline constexpr std::string_view kExercisePrefix = "exercise:";

/// The same seed gives the same files everywhere. The first step's commands make them.
Lesson exerciseLesson(std::uint64_t seed, std::string_view language);

} // namespace core
