#pragma once
// An exercise: a partition with one fault, which a number selects, as a lesson of three questions, the solution and the
// repair.

#include "core/lab/lesson.h"

namespace core {

inline constexpr std::string_view kExercisePrefix = "exercise:";

/// The same seed gives the same files everywhere. The first step's commands make them.
Lesson exerciseLesson(std::uint64_t seed, std::string_view language);
/// The next exercise that has another kind of fault, as loadLesson() takes it.
std::string nameAfterExercise(std::uint64_t seed);

/// Checks the files of an exercise in `dir`. Returns the title of their first problem, which is empty once they are
/// repaired. The journals in `backupRoot` tell of an accepted loss.
Result<Text> problemLeftInExercise(const std::string& dir, const std::string& backupRoot, const RunContext& context);

} // namespace core
