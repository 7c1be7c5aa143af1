// The log is not drawn to scale, because a wrong entry can point a gigabyte away. Each batch that matters gets a box of
// the same width, and an ellipsis stands for the bytes between two boxes.

#include "core/report/evidence/index_arrows.h"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>
#include <map>

#include "core/report/analyses/sheet.h"

namespace core {

namespace {

constexpr std::size_t kMostLogBoxes = 6;

constexpr double kLaneLeft = 72;
constexpr double kLaneHeight = 26;
constexpr double kEntriesTop = 2;
constexpr double kLogTop = 76;
constexpr double kPositionsTop = kLogTop + kLaneHeight + 2;
constexpr double kEntryWidth = 116;
constexpr double kEllipsisWidth = 46;

Text batchLabel(const BatchHeader& batch)
{
    constexpr Offset kTooLongForTwo{10'000'000};
    if (batch.baseOffset == batch.lastOffset) {
        return cell::asText(cell::offset(batch.lastOffset));
    }
    // An entry has the last offset of its batch, so that one is kept.
    return batch.lastOffset < kTooLongForTwo ? sentence("%1–%2", {batch.baseOffset, batch.lastOffset})
                                             : sentence("…%1", {batch.lastOffset});
}

class IndexArrows {
public:
    explicit IndexArrows(const IndexScene& scene)
        : scene_(scene)
        , wrong_(*scene.focused())
    {
    }

    Figure draw() &&
    {
        addLaneName(TR("Index"), kEntriesTop);
        addLaneName(TR("Log"), kLogTop);
        addLaneName(TR("Position"), kPositionsTop);
        figure_.boxes.push_back(
            {{kLaneLeft, kEntriesTop + kLaneHeight / 2, kPictureWidth - kLaneLeft, 1}, kFigureRule});
        chooseLogBoxes();
        drawLog();

        // The positions of the wrong entry are labelled first, since a label without room is left out.
        addPosition(targetOf(wrong_), kWrongBytes.foreground, /*isBold=*/true);
        if (wrong_.right) {
            addPosition(wrong_.right->pos.value, kHealthyColours.foreground, /*isBold=*/true);
        }
        const std::vector<double> centres = entryCentres();
        for (std::size_t i = 0; i < scene_.rows.size(); ++i) {
            drawEntry(scene_.rows[i], centres[i]);
        }

        figure_.height = kPositionsTop + kLaneHeight - 2;
        return std::move(figure_);
    }

private:
    struct LogBox {
        Text label = {};
        std::int64_t bytes = 0; // 0: no batch is there
        bool followsGap = false;
        Figure::Area area = {};
    };

    /// Only an offset index stores positions. The entries of the others point to the batch with their offset. If the
    /// log lacks it, the target is just before the next batch, so that the boxes stay in the order of their offsets.
    std::int64_t targetOf(const IndexRow& row) const
    {
        if (row.position || row.batch) {
            return row.position ? *row.position : row.batch->pos.value;
        }
        auto target = static_cast<std::int64_t>(scene_.logBytes);
        for (const BatchHeader& batch : scene_.batches) {
            if (batch.lastOffset > row.offset) {
                target = std::min(target, batch.pos.value - 1);
            }
        }
        return target;
    }

    void addLaneName(const char* name, double top)
    {
        figure_.labels.push_back({{0, top, kLaneLeft - 6, kLaneHeight}, sentence(name), kQuietInk});
    }

    void addBatch(const BatchHeader& batch)
    {
        log_[batch.pos.value] = {batchLabel(batch), static_cast<std::int64_t>(batch.size)};
    }

    void chooseLogBoxes()
    {
        for (const IndexRow& row : scene_.rows) {
            if (row.batch) {
                addBatch(*row.batch);
            } else {
                log_[targetOf(row)] = {sentence(TR("no valid batch"))};
            }
        }
        if (wrong_.right) {
            addBatch(*wrong_.right);
        }

        for (const BatchHeader& batch : scene_.batches) {
            const bool liesBetween =
                batch.lastOffset > scene_.rows.front().offset && batch.lastOffset < scene_.rows.back().offset;
            if (liesBetween && log_.size() < kMostLogBoxes) {
                addBatch(batch);
            }
        }
    }

    void drawLog()
    {
        double room = kPictureWidth - kLaneLeft;
        std::int64_t end = log_.begin()->first;
        for (auto& [pos, box] : log_) {
            box.followsGap = pos > end;
            room -= box.followsGap ? kEllipsisWidth : 0;
            end = pos + box.bytes;
        }

        const double pitch = room / static_cast<double>(log_.size());
        const LogBox* const wrongTarget = &boxAt(targetOf(wrong_))->second;
        double left = kLaneLeft;
        for (auto& [pos, box] : log_) {
            if (box.followsGap) {
                addBox({{left, kLogTop, kEllipsisWidth - 3, kLaneHeight}, kFigureShade}, sentence("…"));
                left += kEllipsisWidth;
            }
            box.area = {left, kLogTop, pitch - 3, kLaneHeight};
            left += pitch;

            if (box.bytes == 0) {
                addBox({box.area, kPaper, kWrongBytes.foreground, Figure::Box::Pattern::Dashed}, box.label);
            } else if (&box == wrongTarget) {
                addBox({box.area, kWrongBytes.background, kWrongBytes.foreground}, box.label);
            } else {
                addBox({box.area, kIntact}, box.label);
            }
        }
    }

    void addBox(const Figure::Box& box, const Text& label)
    {
        figure_.boxes.push_back(box);
        figure_.labels.push_back({.area = box.area, .text = label, .isCentred = true});
    }

    /// Every target has a box that begins at or before it.
    std::map<std::int64_t, LogBox>::const_iterator boxAt(std::int64_t target) const
    {
        return std::prev(log_.upper_bound(target));
    }

    double xOf(std::int64_t target) const
    {
        const auto& [pos, box] = *boxAt(target);
        const double share = box.bytes > 0 ? static_cast<double>(target - pos) / static_cast<double>(box.bytes) : 0.5;
        return box.area.left + share * box.area.width;
    }

    /// Each entry stands above the batch that it belongs to, as far as its neighbours leave room.
    std::vector<double> entryCentres() const
    {
        constexpr double kPitch = kEntryWidth + 12;
        std::vector<double> centres;
        double leftmost = kLaneLeft + kEntryWidth / 2;
        double rightmost = kPictureWidth + kPitch / 2 - kPitch * static_cast<double>(scene_.rows.size());
        for (const IndexRow& row : scene_.rows) {
            const double wanted = xOf(&row == &wrong_ && row.right ? row.right->pos.value : targetOf(row));
            centres.push_back(std::max(leftmost, std::min(wanted, rightmost)));
            leftmost = centres.back() + kPitch;
            rightmost += kPitch;
        }
        return centres;
    }

    void drawEntry(const IndexRow& row, double centre)
    {
        const Figure::Area area{centre - kEntryWidth / 2, kEntriesTop, kEntryWidth, kLaneHeight};
        const Text label = sentence("#%1 · %2", {cell::position(row.slot), row.offset});
        if (&row != &wrong_) {
            const bool isWrongToo = !row.should.empty();
            addBox({area, fillOf(FieldKind::IndexEntry)}, label);
            addArrow(centre, xOf(targetOf(row)), isWrongToo ? kWrongBytes.foreground : kFigureArrow);
            addPosition(targetOf(row), kQuietInk, /*isBold=*/false);
            return;
        }

        addBox({area, kWrongBytes.background, kWrongBytes.foreground}, label);
        figure_.labels.back().colour = kWrongBytes.foreground;
        figure_.labels.back().isBold = true;
        const double actual = xOf(targetOf(row));
        addArrow(std::clamp(actual, centre - 18, centre + 18), actual, kWrongBytes.foreground);
        if (row.right) {
            drawRightTarget(centre, xOf(row.right->pos.value), actual);
        }
    }

    void drawRightTarget(double centre, double right, double actual)
    {
        constexpr double kWidth = 120;
        addArrow(centre, right, kHealthyColours.foreground, Figure::Path::Stroke::Dashed);

        // The words stand on the side that the wrong arrow leaves free.
        const bool standsLeft = (actual > right && right > kWidth) || right + kWidth > kPictureWidth;
        figure_.labels.push_back({.area = {standsLeft ? right - kWidth - 2 : right + 2, kLogTop - 24, kWidth, 20},
                                  .text = sentence(TR("should point here")),
                                  .colour = kHealthyColours.foreground,
                                  .isCentred = true});
    }

    void addArrow(double from, double to, ThemedColour colour,
                  Figure::Path::Stroke stroke = Figure::Path::Stroke::Solid)
    {
        constexpr double kStart = kEntriesTop + kLaneHeight;
        constexpr double kHead = kLogTop - 9;
        figure_.paths.push_back({fmt::format("M{0:.1f} {2}C{0:.1f} {3} {1:.1f} {4} {1:.1f} {5}", from, to, kStart,
                                             kHead - 8, kStart + 6, kHead),
                                 colour, stroke});
        figure_.paths.push_back(
            {fmt::format("M{:.1f} {}l-5 -9h10z", to, kLogTop), colour, Figure::Path::Stroke::Filled});
    }

    void addPosition(std::int64_t target, ThemedColour colour, bool isBold)
    {
        constexpr double kWidth = 70;
        const double left = std::clamp(xOf(target) - kWidth / 2, kLaneLeft - 18, kPictureWidth - kWidth);
        const auto overlaps = [left](double other) { return std::abs(other - left) < kWidth; };
        const bool isPosition = scene_.file == IndexFile::OffsetIndex || boxAt(target)->second.bytes > 0;
        if (!isPosition || std::ranges::any_of(labelled_, overlaps)) {
            return;
        }

        labelled_.push_back(left);
        figure_.paths.push_back({fmt::format("M{:.1f} {}v6", xOf(target), kLogTop + kLaneHeight), colour});
        figure_.labels.push_back({.area = {left, kPositionsTop, kWidth, kLaneHeight},
                                  .text = cell::asText(arg::byte(target)),
                                  .colour = colour,
                                  .isCentred = true,
                                  .isBold = isBold});
    }

    const IndexScene& scene_;
    const IndexRow& wrong_;
    std::map<std::int64_t, LogBox> log_; // by position
    std::vector<double> labelled_;       // the left edges of the positions' labels
    Figure figure_;
};

} // namespace

Figure indexArrowsFigure(const IndexScene& scene)
{
    return IndexArrows(scene).draw();
}

} // namespace core
