// The window's response times and memory, each beside its goal.

#include <QApplication>
#include <QElapsedTimer>
#include <QLineEdit>
#include <QScrollBar>
#include <QSettings>
#include <QTableView>
#include <QTemporaryDir>
#include <QTimer>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cmath>
#include <cstdio>
#include <filesystem>
#include <fmt/format.h>
#include <fstream>
#include <memory>
#include <utility>

#include "core/base/kafka_names.h"
#include "core/records/statistics/segment_times.h"
#include "tests/bench/measure.h"
#include "tests/bench/reading.h"
#include "tests/bench/sections.h"
#include "tests/bench/window/difference.h"
#include "tests/bench/window/fault_pages.h"
#include "tests/support/partition_builder.h"
#include "ui/bytes/byte_rows_view.h"
#include "ui/bytes/hex_view.h"
#include "ui/chart/density_plot.h"
#include "ui/document/checks.h"
#include "ui/document/jobs.h"
#include "ui/overview/partitions_view.h"
#include "ui/overview/topic_list.h"
#include "ui/overview/treemap.h"
#include "ui/records/record_table.h"
#include "ui/timeline/timeline_canvas.h"
#include "ui/timeline/traffic_graph.h"
#include "ui/window/main_window.h"
#include "ui/window/program.h"

namespace bench {
namespace {

using namespace Qt::StringLiterals;

constexpr int kFramesPerRepeat = 20;
constexpr int kTimeoutMs = 300'000;

void printTimes(const std::string& name, int goalMs, std::vector<double> seconds)
{
    std::ranges::sort(seconds);
    fmt::print("{:<44} {:7.1f} ms   goal {:4} ms   slowest {:7.1f} ms\n", name, seconds[seconds.size() / 2] * 1000,
               goalMs, seconds.back() * 1000);
    std::fflush(stdout);
}

std::uint64_t processKib(const std::string& key)
{
    std::ifstream status("/proc/self/status");
    for (std::string line; std::getline(status, line);) {
        if (line.starts_with(key)) {
            return std::stoull(line.substr(key.size()));
        }
    }
    return 0;
}

void waitUntil(const std::function<bool()>& done)
{
    QElapsedTimer clock;
    clock.start();
    while (!done()) {
        expect(!clock.hasExpired(kTimeoutMs), "the window did not finish loading");
        QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    }
}

void markCleanShutdown(const std::string& logDir)
{
    std::ofstream(fmt::format("{}/{}", logDir, core::kCleanShutdownFile)).flush();
    std::ofstream(fmt::format("{}/{}", logDir, core::kRecoveryPointFile)) << "0\n0\n";
}

class WindowRun {
public:
    WindowRun(Options options, std::string root)
        : options_(std::move(options))
        , root_(std::move(root))
        , window_(program_.openWindow({}))
    {
        window_->resize(1440, 900);
        window_->show();
        sampler_.callOnTimeout([this] { peakKib_ = std::max(peakKib_, processKib("RssAnon:")); });
        sampler_.start(20);
    }

    void run(const std::vector<std::string>& only)
    {
        const auto wants = [&only](const char* part) { return only.empty() || std::ranges::count(only, part) > 0; };
        printHeading("The window at 1440x900; medians");
        if (wants("timeline")) {
            manySegments();
            zoomLevels();
        }
        if (wants("rate")) {
            dailyTraffic(8, sized(std::uint64_t{64} << 20));
            dailyTraffic(sized(1000), std::uint64_t{512} << 10);
        }
        if (wants("topic")) {
            wholeTopic();
            graphOfUnreadLogs();
            exactGraph();
        }
        if (wants("absent")) {
            absentRanges();
        }
        if (wants("indexes")) {
            indexChart();
            indexesOfFullSegments();
        }
        if (wants("partitions")) {
            threeBrokers();
            manyPartitions(5000);
            manyPartitions(20'000);
            manyTopics();
        }
        if (wants("records")) {
            bytesAndRecords();
        }
        if (wants("bytes")) {
            byteRows();
        }
        if (wants("faults")) {
            timePagesAfterFaults(*window_, std::bind_front(&WindowRun::settle, this), root_, options_);
        }
        if (wants("difference")) {
            timeDifference(*window_, std::bind_front(&WindowRun::settle, this), root_, options_);
        }
        if (wants("size")) {
            sizePage();
        }
        if (wants("filter")) {
            filteredRecords();
        }
        fmt::print("{:<44} {:7} MiB  goal  400 MiB  {} MiB with mapped files\n", "peak memory", peakKib_ / 1024,
                   processKib("VmHWM:") / 1024);
    }

private:
    void bytesAndRecords()
    {
        oneSegment("small", sized(std::uint64_t{4} << 20));
        const Workload large = oneSegment("large", sized(std::uint64_t{1} << 30));
        window_->showPage(u"log"_s);
        const core::PartitionDir& partition = *document().partition();
        const core::Segment& segment = partition.segments.front();
        window_->workspace()->selection().select(
            {QString::fromStdString(partition.dir), QString::fromStdString(segment.log.name), segment.base});
        settle();
        auto& hex = child<ui::HexView>();
        timeFrames(fmt::format("frame, {} MiB of hex", large.bytes >> 20U), hex, [&hex](int frame) {
            hex.showAtTop(hex.layout().bytes() / 100 * static_cast<std::uint64_t>(frame * 37 % 101));
        });
        recordList(sized(100'000'000));
        hugeValues();
    }

    void byteRows()
    {
        const Workload large = writeSegment(root_ + "/rows", "orders", sized(std::uint64_t{1} << 30));
        markCleanShutdown(root_ + "/rows");
        timeByteRows(fmt::format("frame of Bytes, {} MiB", large.bytes >> 20U), large.dir);

        for (const core::CodecId codec : {core::CodecId::None, core::CodecId::Zstd}) {
            const std::string name(core::codecName(codec));
            test::PartitionBuilder partition(name);
            partition.segment().codec(codec).records(static_cast<int>(sized(10'000)), 100);
            test::writeFiles(root_ + "/long", partition.files());
            timeByteRows("  in a batch of 10,000 records, " + name, root_ + "/long/" + partition.dir());
        }
    }

    /// Rows are laid out when they are first painted, so they must not be painted before the clock runs.
    void timeFirstPaints(const std::string& name, QWidget& widget, const std::function<void(int)>& move)
    {
        std::vector<double> times;
        for (int frame = 0; frame < kFramesPerRepeat * options_.repeats; ++frame) {
            widget.setUpdatesEnabled(false);
            move(frame);
            settle();
            widget.setUpdatesEnabled(true);
            times.push_back(secondsOf([&] { widget.repaint(); }));
        }
        printTimes(name, 16, times);
    }

    void timeByteRows(const std::string& name, const std::string& dir)
    {
        open(dir);
        window_->showPage(u"bytes"_s);
        settle();
        auto& rows = child<ui::ByteRowsView>();
        const std::uint64_t kibBefore = processKib("RssAnon:");
        const std::int64_t end = document().glance().logEnd.value_or(core::Offset{}).value;
        const auto jump = [&](int frame) {
            window_->workspace()->selection().select({.offset = core::Offset{end * (frame * 37 % 101) / 101}});
        };
        timeFirstPaints(name, *rows.viewport(), jump);
        timeFirstPaints("    scrolling by screens", *rows.viewport(), [&rows](int) { rows.scrollByRows(30); });

        std::vector<double> waits;
        waits.reserve(kFramesPerRepeat);
        for (int frame = 0; frame < kFramesPerRepeat; ++frame) {
            waits.push_back(secondsOf([&] {
                jump(frame);
                settle();
            }));
        }
        printTimes("    until the rows of a jump are there", 100, waits);
        const std::uint64_t grownKib = processKib("RssAnon:") - std::min(kibBefore, processKib("RssAnon:"));
        fmt::print("{:<44} {:7} MiB  goal   20 MiB\n", "    memory taken meanwhile", grownKib / 1024);
    }

    void hugeValues()
    {
        std::string large = "[0";
        while (large.size() < sized(std::uint64_t{10} << 20)) {
            large += R"(,{"sku":"SKU-979","qty":1,"price":12.41})";
        }
        test::PartitionBuilder partition("huge");
        for (const std::string& value :
             {std::string("{}"), large + ']', std::string(10'000, '[') + std::string(10'000, ']')}) {
            partition.segment().batch({.records = {{"k", value, 1'741'000'000'000}}});
        }
        test::writeFiles(root_ + "/huge", partition.files());
        open(root_ + "/huge/" + partition.dir());
        window_->showPage(u"log"_s);
        settle();
        for (const auto& [offset, name] :
             {std::pair(1, "longest pause, tree of a 10 MiB value"), std::pair(2, "  of a value nested 10,000 deep")}) {
            window_->workspace()->selection().select({.offset = core::Offset{offset}});
            timeEventLoop(name);
        }
        timeRowsOfLongValue();
    }

    /// The record with offset 1 has the value. Its fold is opened, so every row of a frame has bytes and text.
    void timeRowsOfLongValue()
    {
        window_->workspace()->selection().select({.offset = core::Offset{1}});
        window_->showPage(u"bytes"_s);
        settle();
        auto& rows = child<ui::ByteRowsView>();
        const auto press = [&](Qt::Key key) {
            QKeyEvent event(QEvent::KeyPress, key, Qt::NoModifier);
            QCoreApplication::sendEvent(&rows, &event);
            settle();
        };
        const auto isInValue = [&rows] { return rows.selectedBytes().has_value(); };

        press(Qt::Key_Right);
        for (int row = 0; row < 10 && !isInValue(); ++row) {
            press(Qt::Key_Down);
        }
        for (int row = 0; row < 10 && isInValue(); ++row) {
            press(Qt::Key_Down);
        }
        press(Qt::Key_Right);
        timeFirstPaints("frame inside a value of 10 MiB", *rows.viewport(), [&rows](int) { rows.scrollByRows(30); });
    }

    /// The goals apply to the default --size; a smaller one shrinks every workload.
    std::uint64_t sized(std::uint64_t full) const
    {
        return std::max<std::uint64_t>(2, full * std::min(options_.bytes, Options().bytes) / Options().bytes);
    }

    ui::Document& document() { return window_->workspace()->document(); }

    template <class T>
    T& child(const QString& name = {})
    {
        const QList<T*> all = window_->findChildren<T*>(name);
        const auto visible = std::ranges::find_if(all, &QWidget::isVisible);
        expect(visible != all.end(), fmt::format("no {} is visible", T::staticMetaObject.className()));
        return **visible;
    }

    void settle()
    {
        QCoreApplication::processEvents();
        waitUntil([this] { return window_->isLoaded(); });
    }

    static void paint()
    {
        QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
        QCoreApplication::sendPostedEvents(nullptr, QEvent::UpdateRequest);
    }

    void open(const std::string& path)
    {
        window_->open(QString::fromStdString(path));
        waitUntil([this] { return document().stage() != ui::Document::Stage::Opening; });
        expect(document().hasGlance(), document().failure().toStdString());
        paint();
    }

    void timeOpening(const std::string& name, int goalMs, const std::string& path)
    {
        std::vector<double> times;
        for (int i = 0; i < options_.repeats; ++i) {
            window_->closePath();
            settle();
            times.push_back(secondsOf([&] { open(path); }));
        }
        printTimes(name, goalMs, times);
    }

    std::vector<double> timesToShow(const Workload& workload, const QString& page, const std::function<bool()>& isShown)
    {
        std::vector<double> times;
        for (int i = 0; i < options_.repeats; ++i) {
            window_->closePath();
            settle();
            times.push_back(secondsOf([&] {
                window_->open(QString::fromStdString(workload.dir));
                window_->showPage(page);
                waitUntil(isShown);
                paint();
            }));
        }
        return times;
    }

    /// How long an input event would wait, until everything is loaded.
    void timeEventLoop(const char* name = "  longest pause during their check")
    {
        QElapsedTimer gap;
        qint64 longestMs = 0;
        QTimer tick;
        tick.callOnTimeout([&] { longestMs = std::max(longestMs, gap.restart()); });
        tick.start(1);
        gap.start();
        settle();
        fmt::print("{:<44} {:7} ms   goal   50 ms\n", name, std::max(longestMs, gap.elapsed()));
    }

    void manySegments()
    {
        const Workload workload = writeSegments(root_ + "/segments", "orders", sized(1000));
        markCleanShutdown(root_ + "/segments");
        timeOpening(fmt::format("{} segments drawn", workload.logs.size()), 150, workload.dir);
        auto& canvas = child<ui::TimelineCanvas>();
        expect(canvas.data().segments.size() == workload.logs.size(), "the timeline lacks segments");
        timeEventLoop();
        timeFrames("  frame, zooming the timeline", canvas,
                   [&](int frame) { frame % 10 == 9 ? canvas.fit() : canvas.zoomIn(); });
    }

    /// Each segment has a record at the start and one near the end of its hour.
    static void writeWholeTopic(const std::string& logDir, std::uint64_t partitions, std::uint64_t segmentsEach)
    {
        constexpr std::int64_t kHourMs = 3'600'000;
        for (std::int32_t number = 0; std::cmp_less(number, partitions); ++number) {
            test::PartitionBuilder partition("orders", number);
            for (std::int64_t hour = 0; std::cmp_less(hour, segmentsEach); ++hour) {
                const std::int64_t start = 1'741'000'000'000 + hour * kHourMs + std::int64_t{1000} * number;
                partition.segment().batch({.records = {{"a", "v", start}, {"b", "v", start + kHourMs - 1}}});
            }
            test::writeFiles(logDir, partition.rootFiles(false).files());
        }
        markCleanShutdown(logDir);
    }

    void wholeTopic()
    {
        const std::string logDir = root_ + "/topic";
        writeWholeTopic(logDir, sized(200), 100);
        open(logDir);
        settle();
        const double seconds = secondsOf([this] {
            window_->showPage(u"log"_s);
            settle();
        });
        auto& graph = child<ui::TrafficGraph>();
        const ui::TopicLog log = graph.log();
        expect(log.segments == sized(200) * 100, "the topic's timeline lacks segments");
        fmt::print("{:<44} {:7.1f} ms\n",
                   fmt::format("{} partitions, {} segments in lanes", log.partitions.size(), log.segments),
                   seconds * 1000);

        std::vector<double> jumps;
        for (int i = 1; i <= options_.repeats; ++i) {
            const core::TimeSpan times = log.times.value_or(core::TimeSpan());
            const core::TimestampMs time{times.last - (times.last - times.first) * i / (options_.repeats + 1)};
            jumps.push_back(secondsOf([&] {
                window_->workspace()->navigator().goToTime(time);
                waitUntil([&] { return child<ui::RecordTable>().isLoaded(); });
                paint();
            }));
        }
        printTimes("  jump to a time", 300, jumps);

        timeGraphFrames("  frame, zooming the graph");
        window_->workspace()->pages().filterLog(u"key = a"_s);
        settle();
        timeGraphFrames("  frame, with a match in each segment");
        window_->closePath();
        settle();
        std::filesystem::remove_all(logDir);
    }

    void timeGraphFrames(const std::string& name)
    {
        auto& graph = child<ui::TrafficGraph>();
        timeFrames(name, *window_->workspace()->timeline(),
                   [&graph](int frame) { frame % 10 == 9 ? graph.fit() : graph.zoomIn(); });
    }

    /// The check runs meanwhile, and is stopped once the graph shows.
    void graphOfUnreadLogs()
    {
        const std::string logDir = root_ + "/unread";
        const std::uint64_t partitions = sized(100);
        const std::uint64_t bytesEach = sized(std::uint64_t{1} << 30);
        for (std::uint64_t number = 0; number < partitions; ++number) {
            writeFullSegments(fmt::format("{}/orders-{}", logDir, number), 1, bytesEach);
        }
        markCleanShutdown(logDir);

        std::vector<double> times;
        for (int i = 0; i < options_.repeats; ++i) {
            window_->closePath();
            settle();
            open(logDir);
            times.push_back(secondsOf([this] {
                window_->showPage(u"log"_s);
                waitUntil([this] { return child<ui::TrafficGraph>().scene().content->hasTimes(); });
                paint();
            }));
            waitUntil([this] { return document().hasSettings(); });
            ui::Jobs::of(document()).stopAll();
            settle();
        }
        printTimes(fmt::format("graph of {} unread logs of {} MiB", partitions, bytesEach >> 20U), 300, times);
        timeGraphFrames("  frame, zooming the estimate");
        window_->closePath();
        settle();
        std::filesystem::remove_all(logDir);
    }

    void exactGraph()
    {
        const std::string logDir = root_ + "/traffic";
        const std::uint64_t bytes = sized(std::uint64_t{1} << 30);
        writeTopic(logDir, /*wholeOrders=*/true, sized(100), bytes);
        markCleanShutdown(logDir);
        open(logDir);
        window_->showPage(u"log"_s);
        timeEventLoop(fmt::format("longest pause until {} MiB are exact", bytes >> 20U).c_str());
        expect(child<ui::TrafficGraph>().scene().all.isExact, "the bars are estimated");
        timeGraphFrames("  frame, zooming exact bars");

        window_->workspace()->pages().filterLog(u"state: refunded"_s);
        window_->workspace()->pages().countBy(core::RecordField{.part = core::RecordField::Part::Key});
        timeEventLoop("  longest pause for matches and counts");
        timeGraphFrames("  frame, with the matches");
        window_->closePath();
        settle();
        std::filesystem::remove_all(logDir);
    }

    /// The records have no keys, so compaction cannot explain the gaps between them.
    void absentRanges()
    {
        constexpr std::uint64_t kGapsPerSegment = 50;
        const std::uint64_t count = sized(200) * kGapsPerSegment;
        test::BuiltBatch batch;
        batch.records.push_back({.value = "v", .timestamp = 1'741'000'000'000});
        test::PartitionBuilder partition;
        for (std::uint64_t gaps = 0; gaps < count;) {
            test::SegmentBuilder& segment = partition.segment().batch(batch);
            for (const std::uint64_t end = gaps + kGapsPerSegment; gaps < end; ++gaps) {
                ++batch.records.front().timestamp;
                segment.gap(3).batch(batch);
            }
        }
        test::writeFiles(root_ + "/absent", partition.files());
        timeOpening(fmt::format("segments with {} absent ranges drawn", count), 150, root_ + "/absent/orders-0");
        timeEventLoop();
        auto& canvas = child<ui::TimelineCanvas>();
        expect(canvas.data().holes.size() == count, "the timeline lacks absent ranges");
        timeFrames("  frame, zooming the timeline", canvas,
                   [&](int frame) { frame % 10 == 9 ? canvas.fit() : canvas.zoomIn(); });
        window_->showPage(u"log"_s);
        settle();
        auto& table = child<ui::RecordTable>();
        QScrollBar* const bar = table.listScrollBar();
        timeFrames("  frame, dragging the list", table,
                   [bar](int frame) { bar->setSliderPosition(bar->maximum() / 100 * (frame * 37 % 101)); });
        window_->closePath();
        settle();
    }

    void zoomLevels()
    {
        using Level = ui::TimelineLevel;
        const Workload workload = writeSegments(root_ + "/zoom", "orders", sized(1000), std::uint64_t{1} << 20);
        markCleanShutdown(root_ + "/zoom");
        open(workload.dir);
        settle();
        auto& canvas = child<ui::TimelineCanvas>();
        const auto place = [&canvas](int number) { return canvas.data().to / 101 * (number * 37 % 100 + 1); };
        for (const auto& [level, name] :
             {std::pair(Level::Partition, "partition"), std::pair(Level::Segments, "segments"),
              std::pair(Level::Batches, "batches"), std::pair(Level::Batch, "one batch")}) {
            canvas.zoomTo(level, place(1));
            settle();
            expect(level < Level::Batches || canvas.level() == level,
                   fmt::format("the timeline does not show {}", name));
            timeFrames(fmt::format("  frame, zooming and panning: {}", name), canvas, [&canvas](int frame) {
                canvas.zoomAt(canvas.width() / 2.0, frame % 2 == 0 ? 0.8 : 1.25);
                canvas.pan(30);
            });
        }
        std::vector<double> times;
        for (int jump = 0; jump < kFramesPerRepeat * options_.repeats; ++jump) {
            times.push_back(secondsOf([&] {
                canvas.zoomTo(Level::Batches, place(jump + 2));
                settle();
                paint();
            }));
            expect(canvas.level() == Level::Batches, "a jump did not show batches");
        }
        printTimes("  batches after a jump", 50, times);
    }

    /// All that the crosshair has repainted counts: the timeline and both charts.
    void timeCrosshair(const std::string& name)
    {
        auto& plot = child<ui::DensityPlot>();
        const ui::Crosshair& crosshair = ui::Crosshair::of(document());
        std::vector<double> times;
        for (int frame = 0; frame < kFramesPerRepeat * options_.repeats; ++frame) {
            times.push_back(secondsOf([&] {
                emit plot.aimed(300 + frame * 37 % 1000, core::IndexFile::OffsetIndex);
                waitUntil([&crosshair] { return crosshair.isLoaded(); });
                paint();
            }));
            expect(plot.crosshair().has_value(), "the chart lacks the crosshair");
        }
        printTimes(name, 16, times);
    }

    void timeRateFrames()
    {
        auto& canvas = child<ui::TimelineCanvas>();
        for (const auto& [kind, name] :
             {std::pair(ui::TimelineAxisKind::Time, "time"), std::pair(ui::TimelineAxisKind::Offset, "offset")}) {
            canvas.setAxis(kind);
            canvas.fit();
            settle();
            timeCrosshair(fmt::format("  frame, moving the crosshair, by {}", name));
            timeFrames("    zooming the rate under it", *window_->workspace()->timeline(),
                       [&](int frame) { frame % 10 == 9 ? canvas.fit() : canvas.zoomIn(); });
        }
    }

    bool hasDensity() const
    {
        const auto* const plot = window_->findChild<ui::DensityPlot*>();
        return plot != nullptr && !plot->picture().of(core::IndexFile::OffsetIndex).actual.empty();
    }

    void dailyTraffic(std::uint64_t segments, std::uint64_t bytesEach)
    {
        const std::string logDir = root_ + "/daily";
        const Workload workload = writeDailyTraffic(logDir, segments, bytesEach);
        markCleanShutdown(logDir);
        printTimes(fmt::format("{} segments of daily traffic on Indexes", segments), 150,
                   timesToShow(workload, u"indexes"_s, [this] { return hasDensity(); }));
        timeEventLoop();
        expect(child<ui::TimelineCanvas>().scene().peak.has_value(), "the timeline lacks the write rate");
        timeRateFrames();
        window_->closePath();
        settle();
        std::filesystem::remove_all(logDir);
    }

    void timeIndexFrames()
    {
        auto& plot = child<ui::DensityPlot>();
        QWidget& page = *window_->workspace()->view(u"indexes"_s);
        const double middle = plot.width() / 2.0;
        // Twenty halvings lead from the partition to single entries.
        timeFrames("  frame of Indexes, zooming", page,
                   [&](int frame) { emit plot.zoomed(middle, frame % kFramesPerRepeat == 0 ? 0 : 0.5); });
        emit plot.zoomed(middle, 0);
        emit plot.zoomed(middle, 0.01);
        timeFrames("  frame of Indexes, panning", page,
                   [&](int frame) { emit plot.panned(frame % 10 < 5 ? 200 : -200); });
        timeFrames("  frame of Indexes, all segments", page,
                   [&](int frame) { emit plot.zoomed(middle, frame % 2 == 0 ? 0 : 0.9); });
    }

    /// A terabyte does not fit the disk. So each log is a hole after its first batch, and all share their index files.
    static void writeFullSegments(const std::string& dir, std::int64_t segments, std::uint64_t bytesEach)
    {
        constexpr std::int64_t kOffsetsInGap = 10;
        constexpr std::int64_t kTime = 1'741'000'000'000;
        test::FileMap indexes;
        std::int64_t offsets = kOffsetsInGap;
        std::int64_t time = kTime;
        for (std::int64_t position = 5000; std::cmp_less(position + 5000, bytesEach); offsets += kOffsetsInGap) {
            test::putOffsetEntry(indexes[".index"], offsets, position);
            test::putTimeEntry(indexes[".timeindex"], time, offsets);
            time += std::llround(130 / dailyLoad(time)); // a day for 1 GiB
            position += 4097 + position % std::llround(6000 * dailyLoad(time));
        }

        for (std::int64_t number = 0; number <= segments; ++number) {
            const std::int64_t base = number * offsets;
            const bool isActive = number == segments;
            const std::string log = test::segmentName(base, ".log");
            test::writeFiles(dir, {{log, test::SegmentBuilder(base).timestamps(kTime, 1).records(1).build()}});
            const std::filesystem::path folder = dir;
            if (!isActive) {
                std::filesystem::resize_file(folder / log, bytesEach);
            }
            for (const auto& [suffix, entries] : indexes) {
                const std::string name = test::segmentName(base, suffix.c_str());
                if (number == 0 || isActive) {
                    test::writeFiles(dir, {{name, isActive ? test::ByteVector() : entries}});
                } else {
                    std::filesystem::create_hard_link(folder / test::segmentName(0, suffix.c_str()), folder / name);
                }
            }
        }
    }

    /// The check is stopped, so all that is drawn comes from the index files.
    void indexesOfFullSegments()
    {
        const std::string dir = root_ + "/full/orders-0";
        const std::uint64_t bytesEach = sized(std::uint64_t{1} << 30);
        writeFullSegments(dir, static_cast<std::int64_t>(sized(1000)), bytesEach);
        const std::uint64_t kibBefore = processKib("RssAnon:");
        open(dir);
        const ui::TimelineData& shown = child<ui::TimelineCanvas>().data();
        const double rateSeconds =
            secondsOf([&shown] { waitUntil([&shown] { return shown.segments.front().traffic != nullptr; }); });
        expect(shown.segments.front().hasTraffic(core::SegmentTraffic::Kind::Rate), "the time index gave no rate");
        waitUntil([this] { return document().hasSettings(); });
        ui::Jobs::of(document()).stopAll();
        settle();

        const double seconds = secondsOf([this] {
            window_->showPage(u"indexes"_s);
            waitUntil([this] { return hasDensity(); });
            paint();
        });
        printTimes(fmt::format("density of {} unread logs of {} MiB", sized(1000), bytesEach >> 20U), 150, {seconds});
        fmt::print("{:<44} {:7.1f} ms\n", "  refined from all index files", secondsOf([this] { settle(); }) * 1000);
        fmt::print("{:<44} {:7.1f} ms\n", "  their write rate, after the first draw", rateSeconds * 1000);
        timeRateFrames();
        timeIndexFrames();
        const std::uint64_t grownKib = processKib("RssAnon:") - std::min(kibBefore, processKib("RssAnon:"));
        fmt::print("{:<44} {:7} MiB  goal   20 MiB\n", "  memory taken meanwhile", grownKib / 1024);
        window_->closePath();
        settle();
        std::filesystem::remove_all(dir);
    }

    void indexChart()
    {
        const std::string logDir = root_ + "/indexes";
        const Workload workload =
            writeLargeIndexes(logDir, "orders", sized(1000), sized((std::uint64_t{1} << 30) / 1000 + 1));
        markCleanShutdown(logDir);
        const std::uint64_t before = std::exchange(peakKib_, 0);
        const std::vector<double> times = timesToShow(workload, u"indexes"_s, [&] { return hasDensity(); });
        printTimes(fmt::format("index chart of {} segments drawn", workload.logs.size()), 150, times);
        fmt::print("{:<44} {:7.1f} ms\n", "  refined from all index files",
                   secondsOf([&] { waitUntil([&] { return !child<ui::DensityPlot>().picture().isEstimated; }); }) *
                       1000);
        timeEventLoop();
        expect(!child<ui::DensityPlot>().picture().of(core::IndexFile::OffsetIndex).expected.empty(),
               "the chart lacks the expected density");
        timeIndexFrames();
        fmt::print("{:<44} {:7} MiB  goal  400 MiB\n", "  peak memory",
                   std::max(peakKib_, processKib("RssAnon:")) / 1024);
        peakKib_ = std::max(peakKib_, before);
        window_->closePath();
        settle();
        std::filesystem::remove_all(logDir); // almost 5 GiB
    }

    void manyPartitions(std::uint64_t full)
    {
        const std::string logDir = root_ + "/partitions" + std::to_string(full);
        const std::uint64_t count = sized(full);
        writeLogDir(logDir, count);
        markCleanShutdown(logDir);
        timeOpening(fmt::format("{} partitions listed", count), 300, logDir);
        expect(window_->overview()->replicas().status().size() == count, "the overview lacks partitions");
        timeEventLoop();
        printTimes("  closing them", 50, {secondsOf([this] { window_->closePath(); })});
    }

    void manyTopics()
    {
        constexpr std::uint64_t kPartitionsInTopic = 5;
        const std::string logDir = root_ + "/topics";
        const std::uint64_t topics = sized(4000);
        writeTopics(logDir, topics, kPartitionsInTopic);
        markCleanShutdown(logDir);
        timeOpening(fmt::format("{} partitions in {} topics listed", topics * kPartitionsInTopic, topics), 300, logDir);
        const ui::TopicList& list = window_->overview()->topics();
        expect(list.model().matches().size() == topics, "the overview lacks topics");
        timeEventLoop();
        expect(list.model().topics().back().total.figures.codecs.size() == 1, "the overview lacks codecs");

        window_->showPage(u"disk"_s); // the treemap, whatever the check has found
        settle();
        const QString typed = u"prod.team7.topic-"_s;
        const int keystrokes = kFramesPerRepeat * options_.repeats;
        std::vector<double> times;
        times.reserve(static_cast<std::size_t>(keystrokes));
        for (int key = 0; key < keystrokes; ++key) {
            times.push_back(secondsOf([&] {
                list.searchField().setText(typed.first((key + 1) % (typed.size() + 1)));
                paint();
            }));
        }
        printTimes("  keystroke in the search", 16, times);

        list.searchField().clear();
        timeFrames("  frame, selecting in the treemap", child<ui::Treemap>(), [&list](int frame) {
            list.tree().setCurrentIndex(list.model().index(frame % list.model().rowCount(), 0));
        });
        window_->closePath();
        settle();
        std::filesystem::remove_all(logDir);
    }

    void threeBrokers()
    {
        const std::uint64_t count = sized(5000);
        for (const int node : {1, 2, 3}) {
            const std::string logDir = fmt::format("{}/cluster/kafka-{}", root_, node);
            writeLogDir(logDir, count);
            markCleanShutdown(logDir);
            std::ofstream(logDir + "/meta.properties")
                << "version=0\ncluster.id=c2VnbGVucy1kcmlsbHMtMQ\nbroker.id=" << node << '\n';
        }
        const std::uint64_t before = std::exchange(peakKib_, 0);
        timeOpening(fmt::format("3 brokers of {} partitions listed", count), 900, root_ + "/cluster");
        timeEventLoop();
        expect(document().caseMap().brokers.size() == 3 && ui::Checks::of(document()).assessment() != nullptr &&
                   ui::Checks::of(document()).assessment()->coverage.partitions == 3 * count,
               "the case was not checked");
        fmt::print("{:<44} {:7} MiB  goal  400 MiB\n", "  peak memory",
                   std::max(peakKib_, processKib("RssAnon:")) / 1024);
        peakKib_ = std::max(peakKib_, before);
    }

    Workload oneSegment(const std::string& name, std::uint64_t bytes)
    {
        Workload workload = writeSegment(root_ + "/" + name, "orders", bytes);
        markCleanShutdown(root_ + "/" + name);
        open(workload.dir);
        timeVersions(fmt::format("another version's verdict, {} MiB", bytes >> 20U));
        document().starts().setKind(ui::Starts::Kind::Unclean);
        timeVersions("  after an unclean shutdown");
        return workload;
    }

    void recordList(std::uint64_t records)
    {
        const Workload workload = writeSmallRecords(root_ + "/records", "orders", records);
        markCleanShutdown(root_ + "/records");
        std::vector<double> times = timesToShow(workload, u"log"_s, [this] {
            const auto* const model = window_->findChild<ui::RecordListModel*>();
            return model != nullptr && model->rowCount() > 0;
        });
        printTimes(fmt::format("first rows of {} records", workload.records), 100, times);
        settle();
        auto& table = child<ui::RecordTable>();
        QScrollBar* const bar = table.listScrollBar();
        timeFrames("  frame, a page at a time", table,
                   [bar](int) { bar->triggerAction(QAbstractSlider::SliderPageStepAdd); });
        const auto drag = [bar](int frame) { bar->setSliderPosition(bar->maximum() / 100 * (frame * 37 % 101)); };
        timeFrames("  frame, dragging the scroll bar", table, drag);
        times.clear();
        const std::uint64_t beforeKib = processKib("RssAnon:");
        for (int jump = 0; jump < kFramesPerRepeat * options_.repeats; ++jump) {
            times.push_back(secondsOf([&] {
                drag(jump + 1);
                settle();
                paint();
            }));
        }
        printTimes("  rows after a jump", 100, times);
        fmt::print("{:<44} {:7} MiB  goal    0 MiB\n", "  memory added by these jumps",
                   (std::max(processKib("RssAnon:"), beforeKib) - beforeKib) / 1024);
    }

    void sizePage()
    {
        const Workload workload = writeOrders(root_ + "/size", sized(std::uint64_t{512} << 20));
        markCleanShutdown(root_ + "/size");
        open(workload.dir);
        settle();

        const double seconds = secondsOf([this] {
            window_->showPage(u"size"_s);
            timeEventLoop("longest pause while Size reads");
        });
        fmt::print("{:<44} {:7.1f} ms\n", fmt::format("  all of {} MiB of JSON", workload.bytes >> 20U),
                   seconds * 1000);

        auto& canvas = child<ui::TimelineCanvas>();
        timeFrames("  frame, zooming the write rate", *window_->workspace(),
                   [&](int frame) { frame % 10 == 9 ? canvas.fit() : canvas.zoomIn(); });
        window_->closePath();
        settle();
    }

    void filteredRecords()
    {
        const Workload workload = writeOrders(root_ + "/filter", sized(std::uint64_t{512} << 20));
        markCleanShutdown(root_ + "/filter");
        open(workload.dir);
        window_->showPage(u"log"_s);
        ui::Pages& pages = window_->workspace()->pages();
        pages.showAsColumn({.path = {"customer", "city"}});
        pages.showAsColumn({.path = {"items", "sku"}});
        pages.showAsColumn({.part = core::RecordField::Part::Header, .path = {"trace-id"}});
        settle();

        auto& table = child<ui::RecordTable>();
        std::vector<double> firstMatches;
        std::vector<double> allMatches;
        for (int i = 0; i < options_.repeats; ++i) {
            firstMatches.push_back(secondsOf([&] {
                pages.filterLog(i % 2 == 0 ? u"state: refunded"_s : u"value.state = refunded"_s);
                waitUntil([&table] { return table.model()->rowCount() > 0; });
                paint();
            }));
            allMatches.push_back(firstMatches.back() + secondsOf([this] { settle(); }));
        }
        printTimes(fmt::format("first matches in {} MiB of JSON", workload.bytes >> 20U), 100, firstMatches);
        fmt::print("{:<44} {:7.1f} ms\n", "  all of them counted", std::ranges::min(allMatches) * 1000);

        QScrollBar* const bar = table.listScrollBar();
        timeFrames("  frame, 3 field columns and highlights", table,
                   [bar](int) { bar->triggerAction(QAbstractSlider::SliderPageStepAdd); });
        auto& canvas = child<ui::TimelineCanvas>();
        timeFrames("  frame, zooming the lane of matches", *window_->workspace()->timeline(),
                   [&](int frame) { frame % 10 == 9 ? canvas.fit() : canvas.zoomIn(); });
        window_->closePath();
        settle();
    }

    /// Chooses Kafka versions that were not chosen before, so no prediction is cached.
    void timeVersions(const std::string& name)
    {
        settle();
        std::vector<double> times;
        for (std::size_t line = 4; line < core::releaseLines().size() && std::ssize(times) < options_.repeats;
             line += 3) {
            times.push_back(secondsOf([&] {
                document().starts().setLine(line);
                waitUntil([this] { return document().stage() == ui::Document::Stage::Ready; });
                paint();
            }));
            settle();
        }
        printTimes(name, 50, times);
        document().starts().setLine(0);
    }

    /// Rows are loaded in the background, so a frame counts the move and a paint with the loaded rows.
    void timeFrames(const std::string& name, QWidget& widget, const std::function<void(int)>& move)
    {
        std::vector<double> times;
        for (int frame = 0; frame < kFramesPerRepeat * options_.repeats; ++frame) {
            const double moving = secondsOf([&] {
                move(frame);
                QCoreApplication::sendPostedEvents(nullptr, QEvent::MetaCall); // the index chart is laid out then
            });
            settle();
            times.push_back(moving + secondsOf([&] { widget.repaint(); }));
        }
        printTimes(name, 16, times);
    }

    Options options_;
    std::string root_;
    ui::Program program_;
    std::unique_ptr<ui::MainWindow> window_;
    QTimer sampler_;
    std::uint64_t peakKib_ = 0;
};

int runWindowBench(int argc, char** argv)
{
    Options options;
    std::uint64_t size = options.bytes >> 20U;
    std::string parent = std::filesystem::temp_directory_path().string();
    CLI::App arguments("Prints the window's response times and memory.");
    arguments.allow_extras(); // packaging/dev gives both benchmarks the same options
    arguments.add_option("--size", size, "Below 512, shrinks the workloads")->check(CLI::Range(1, 1 << 20));
    arguments.add_option("--repeats", options.repeats, "Timed runs")->check(CLI::Range(1, 1000));
    arguments.add_option("--dir", parent, "Where to write the workloads");
    std::vector<std::string> only;
    arguments.add_option("--window", only, "Parts to run")
        ->check(CLI::IsMember({"timeline", "rate", "topic", "absent", "indexes", "partitions", "records", "bytes",
                               "filter", "size", "faults", "difference"}));
    CLI11_PARSE(arguments, argc, argv);
    options.bytes = size << 20U;

    const QTemporaryDir folder(QString::fromStdString(parent + "/seglens-bench-XXXXXX"));
    expect(folder.isValid(), "cannot write to " + parent);
    QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, folder.path());
    if (!qEnvironmentVariableIsSet("QT_QPA_PLATFORM")) {
        qputenv("QT_QPA_PLATFORM", "offscreen");
    }
    const QApplication application(argc, argv);
    WindowRun(options, folder.path().toStdString()).run(only);
    return 0;
}

} // namespace
} // namespace bench

int main(int argc, char** argv)
{
    try {
        return bench::runWindowBench(argc, argv);
    } catch (const std::exception& failure) {
        std::fprintf(stderr, "seglens_window_bench: %s\n", failure.what());
        return 1;
    }
}
