#pragma once
// A demo is opened as a copy of its own in the cache directory, fresh each time, so that everything in the
// window can be tried on it.

#include <QString>

#include "core/base/result.h"
#include "core/base/run_context.h"

namespace ui {

enum class Demo { Partition, Cluster };

/// Where the demo is: installed beside the program, or in the source tree it was built from. Empty: nowhere.
QString demoSource(Demo demo = Demo::Partition);
/// Copies it; the path to open.
core::Result<QString> prepareDemo(const QString& source, const core::RunContext& context);
/// Whether this is the copy of either demo, or lies in it.
bool isInDemo(const QString& path);
/// Whether this is the copy of the demo cluster, or lies in it. Its brokers were killed, which its files cannot show.
bool isInDemoCluster(const QString& path);

/// Creates an empty folder beside the demos, for the files of an exercise. Those older than a week are deleted.
core::Result<QString> newExerciseFolder();
/// Whether the path lies in such a folder. No broker runs on these files either.
bool isInExercise(const QString& path);
/// The name of the exercise that follows the one whose files these are: "exercise:8".
QString exerciseAfter(const QString& path);

} // namespace ui
