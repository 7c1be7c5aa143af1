#pragma once
// The density chart of a partition as shapes on a horizontal axis. The window and the reports draw the same ones.

#include <functional>

#include "core/report/indexes/density_verdict.h"

namespace core {

struct IndexAxis {
    std::int64_t from = 0; // offsets
    std::int64_t to = 0;   // exclusive
    double left = 0;
    double right = 0;
    std::function<double(std::int64_t)> pixelOf = {};
    double pitch = 6;       // narrower gaps are joined into columns of about this width
    double labelWidth = 76; // a narrower box gets a pin instead of a label
};

struct IndexPicture {
    struct Bar {
        double left = 0;
        double right = 0;
        double entries = 0;
        double bytes = 0;
        std::int64_t largestGap = 0; // 0: not known
        std::int64_t offset = 0;     // the first that it stands for

        double density() const { return entriesPerMib(entries, bytes); }
    };
    struct Stretch { // valid, but unusually dense or sparse
        double left = 0;
        double right = 0;
        DensityReason reason = DensityReason::LargeBatches;
    };
    struct Lane { // each list goes from left to right
        std::vector<Bar> actual;
        std::vector<Bar> expected;
        std::vector<Bar> wrong; // over the actual ones
        std::vector<Stretch> stretches;
    };
    struct Stall {
        double left = 0;
        double right = 0;
        StallNote note = {};
    };
    struct Point {
        double x = 0;
        double height = 0; // from 0 to 1
    };
    struct Box { // offsets that a faulty index leaves without entries
        double left = 0;
        double right = 0;
        std::int64_t bytes = 0;
        Severity severity = Severity::Degraded;
        Text label = {};
        std::size_t row = 0; // in IndexHealth::segments
        IndexFile file = IndexFile::OffsetIndex;
    };
    struct Pin { // a file with a finding
        double x = 0;
        IndexFile file = IndexFile::OffsetIndex;
        Severity severity = Severity::Wrong;
        Text label = {};
        std::size_t row = 0;
        double room = 0; // the width of what it stands for, around `x`
    };
    struct Hole { // no actual bar reaches into it
        double left = 0;
        double right = 0;
        Text label = {};
        bool isLoss = true;
    };
    std::array<Lane, kSparseIndexes.size()> lanes;
    std::vector<Stall> stalls; // the longest first
    std::vector<Box> boxes;
    std::vector<Hole> holes;
    std::vector<Pin> pins;       // worst first
    std::vector<double> borders; // between segments that are wide enough
    double floor = 0;            // entries per MiB at the bottom of both lanes; above 0, their scale is logarithmic
    double ceiling = 1;          // and at their top
    bool isEstimated = false;    // a segment has only its average, from the file sizes

    const Lane& of(IndexFile file) const { return lanes.at(static_cast<std::size_t>(file)); }
    /// From 0 to 1.
    double heightOf(double density) const;
    double heightOf(const Bar& bar) const { return heightOf(bar.density()); }
    /// Round numbers on the scale, rising, and at least `leastHeight` apart.
    std::vector<double> gridDensities(double leastHeight) const;
    /// The upper edge of each run of bars that touch.
    std::vector<std::vector<Point>> outlinesOf(const std::vector<Bar>& bars) const;
};

/// Null if there is none.
const IndexPicture::Bar* barAt(const std::vector<IndexPicture::Bar>& bars, double x);

IndexPicture indexPicture(const IndexHealth& health, const ProfileOfRow& profileOf, std::span<const StallNote> stalls,
                          std::int64_t interval, const IndexAxis& axis);

} // namespace core
