#include "tests/bench/window/difference.h"

#include <QCoreApplication>
#include <QKeyEvent>

#include <algorithm>
#include <ctime>
#include <filesystem>
#include <fmt/format.h>
#include <fstream>
#include <malloc.h>

#include "core/io/disk_file.h"
#include "core/io/pages_behind.h"
#include "tests/bench/measure.h"
#include "tests/bench/reading.h"
#include "tests/bench/workload.h"
#include "ui/replicas/compare_view.h"

namespace bench {

namespace {

namespace fs = std::filesystem;

/// Changes a byte in the last record of each batch that ends at or after `from`.
void alterBatches(const std::string& path, std::uint64_t from)
{
    const core::FileContent log = core::openDiskFile(path).value();
    core::PagesBehind behind(log);
    std::fstream file(path, std::ios::in | std::ios::out | std::ios::binary);
    for (auto batch = core::readBatchHeader(log.bytes(), 0); batch;
         batch = core::readBatchHeader(log.bytes(), batch->end())) {
        behind.reached(batch->end());
        if (batch->end() >= from) {
            file.seekp(static_cast<std::streamoff>(batch->end() - 3)).put('~');
        }
    }
}

/// Unlike the clock, it leaves out what else the machine does.
double secondsOfThisThread()
{
    timespec used{};
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used);
    return static_cast<double>(used.tv_sec) + static_cast<double>(used.tv_nsec) / 1e9;
}

void timeFrames(ui::DiffView& view, const std::function<void()>& settle, int count)
{
    std::vector<double> frames;
    for (int i = 0; i < count; ++i) {
        const double start = secondsOfThisThread();
        QKeyEvent key(QEvent::KeyPress, Qt::Key_PageDown, {});
        QCoreApplication::sendEvent(&view, &key);
        view.viewport()->repaint();
        frames.push_back(secondsOfThisThread() - start);
        settle();
    }
    std::ranges::sort(frames);
    fmt::print("  CPU time of a frame of new rows: median {:.1f} ms, longest {:.1f} ms; goal 16 ms\n",
               frames[frames.size() / 2] * 1000, frames.back() * 1000);
}

} // namespace

void timeDifference(ui::MainWindow& window, const std::function<void()>& settle, const std::string& root,
                    const Options& options)
{
    const std::string top = root + "/difference";
    const Workload own = writeOldPartition(top + "/a", "orders", 1, options.bytes);
    fs::copy(top + "/a", top + "/b", fs::copy_options::recursive);
    const fs::path other = top / fs::path("b") / fs::relative(own.logs.front(), top + "/a");
    alterBatches(other, own.bytes);

    window.open(QString::fromStdString(own.dir));
    window.showPage(QStringLiteral("compare"));
    settle();
    ui::CompareView& page = *window.findChild<ui::CompareView*>();
    const auto show = [&] {
        page.compareWith(QString::fromStdString(other.parent_path()));
        settle();
        page.diff().viewport()->repaint();
        const ui::DiffLine* const line = page.diff().currentLine();
        expect(line != nullptr && line->firstMarked(core::kLeftSide), "no byte is marked");
    };
    const auto runCmp = [&] {
        expect(runChild({"/usr/bin/cmp", "-s", own.logs.front(), other}).exitCode == 1, "cmp found nothing");
    };
    const auto printHeap = [&page] {
        const struct mallinfo2 heap = mallinfo2();
        fmt::print("  heap with {} differences: {} MiB\n", page.diff().difference()->totals().differences,
                   (heap.uordblks + heap.hblkhd) >> 20U);
    };
    compare({"a difference at the end / cmp", 1.3, 2 * own.bytes, show, runCmp}, options.repeats);
    printHeap();

    alterBatches(other, 0);
    show();
    timeFrames(page.diff(), settle, 10 * options.repeats);
    printHeap();

    window.closePath();
    settle();
    fs::remove_all(top);
}

} // namespace bench
