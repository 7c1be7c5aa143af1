#pragma once
// What the record list of the partitions in view leaves out: deleted records, missing offsets, and the records that
// only another replica has. The banner below the list warns of the last two.

#include <map>
#include <set>
#include <string>

#include "core/base/text.h"
#include "ui/document/scope.h"
#include "ui/widgets/banner.h"

namespace ui {

class Document;

struct LeftOutNotes {
    core::Text deleted = {};         // empty unless there are such records
    core::Text possiblyDeleted = {}; // likewise
    std::vector<core::Text> missing = {};
    std::vector<core::Text> otherReplicas = {};
};

/// The segments in which a reader has passed a gap, by the name of their partition's directory.
using SegmentsWithGap = std::map<std::string, std::set<core::Offset>>;

/// For jobs.
core::Result<LeftOutNotes> findLeftOut(ScopeReader reader, const SegmentsWithGap& segmentsWithGap,
                                       const core::RunContext& context);

class LeftOutRecords : public Banner {
    Q_OBJECT
public:
    LeftOutRecords(Document& document, QWidget* parent);

    /// Other records are in view now. They are only looked at while the page is shown.
    void forget();
    /// Whether notes() of a single replica or topic are still to come.
    bool isLoading() const { return isLoading_; }
    const LeftOutNotes& notes() const { return notes_; }

signals:
    void found();

private:
    void find();
    void showWarnings();

    Document& document_;
    LeftOutNotes notes_;
    bool isOutdated_ = true;
    bool isLoading_ = false;
};

} // namespace ui
