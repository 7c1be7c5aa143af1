#pragma once
// Finds the stored work on what is being opened. It runs in the job that opens the files.

#include "core/base/result.h"
#include "ui/document/case_work.h"

namespace ui {

struct Glance;

struct RecallRequest {
    QStringList paths = {};
    bool readsStore = true;
};

/// What the user is told on opening.
struct RecallNotes {
    QStringList addedPaths = {};   // that were added to the case, and are opened with it again
    QStringList missingPaths = {}; // added files and copies that are gone
    bool hasChoices = false;
    bool hasOtherWork = false; // for the report
    bool isSavedOfOtherCluster = false;
    std::optional<core::Error> failure = {};
};

struct RecalledWork {
    QString key = {};
    std::optional<CaseWork> work = {};
    RecallNotes notes = {};
    bool isOfFiles = false; // rather than of stored results
    QStringList clusterIds = {};

    /// Seglens 0.8 and earlier kept the pins of each partition in a setting. By its name, and then by id.
    QMap<QString, QMap<QString, Pin>> oldPins = {};
};

/// `glance` is null for stored results. It blocks.
RecalledWork recallWork(const RecallRequest& request, const Glance* glance);

/// `first` is the first path of the document. A partition or a file that is opened by itself shares the work on its log
/// dir, so that is returned for it.
QString pathOfCase(const QString& first, const Glance& glance);

/// Of the brokers that tell theirs, each once.
QStringList clusterIdsOf(const Glance& glance);

} // namespace ui
