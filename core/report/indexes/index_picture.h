#pragma once
// The density chart of a partition as shapes on a horizontal axis. The window and the reports draw the same ones.

#include <functional>

#include "core/report/indexes/index_health.h"
#include "core/report/indexes/index_profile.h"

namespace core {

struct IndexAxis {
    std::int64_t from = 0; // offsets
    std::int64_t to = 0;   // exclusive
    double left = 0;
    double right = 0;
    std::function<double(std::int64_t)> pixelOf = {};
    double pitch = 3;       // of the narrowest bars
    double labelWidth = 76; // a narrower box gets a pin instead of a label
};

struct IndexPicture {
    struct Bar {
        enum class Kind : std::uint8_t { Read, Estimated, Wrong }; // estimated: the average, from the file sizes
        double left = 0;
        double right = 0;
        std::int64_t bytes = 0;
        Kind kind = Kind::Read;
        std::int64_t offset = 0; // the first that it stands for
    };
    struct Box { // offsets that a faulty index leaves without entries
        double left = 0;
        double right = 0;
        std::int64_t bytes = 0;
        Severity severity = Severity::Degraded;
        Text label = {};
        std::size_t row = 0; // in IndexHealth::segments
    };
    struct Pin { // a file with a finding
        double x = 0;
        IndexFile file = IndexFile::OffsetIndex;
        Severity severity = Severity::Wrong;
        Text label = {};
        std::size_t row = 0;
        bool exact = false; // it stands at one entry
        double room = 0;    // the width of what it stands for, around `x`
    };
    struct Hole { // no bar reaches into it
        double left = 0;
        double right = 0;
        Text label = {};
        bool isLoss = true;
    };
    std::vector<Bar> bars;
    std::vector<Bar> times; // without bytes
    std::vector<Box> boxes;
    std::vector<Hole> holes;
    std::vector<Pin> pins;       // worst first
    std::vector<double> borders; // between segments that are wide enough
    std::int64_t floor = 1;      // of the logarithmic scale; powers of four
    std::int64_t ceiling = 4;

    /// From 0 to 1. The smallest gap still has a visible bar.
    double heightOf(std::int64_t bytes) const;
};

/// `profileOf`: of a row of `health`; null while it has not been read.
IndexPicture indexPicture(const IndexHealth& health, const std::function<const IndexProfile*(std::size_t)>& profileOf,
                          std::int64_t interval, const IndexAxis& axis);

} // namespace core
