#pragma once
// A stopped broker on disk with one fault in orders-0, and how often each of its segments is read.

#include <QTemporaryDir>

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "core/io/read_counter.h"
#include "tests/support/damage.h"
#include "tests/support/log_dirs.h"

namespace test {

enum class BrokerFault : std::uint8_t {
    CorruptIndex,
    ZeroedPage,
    FlippedBit,
    TornTail,
    TornByCrash,
    WrongIndexPosition
};

/// Bytes read, divided by the size of the segment. Each figure is that of the segment that was read most.
struct Passes {
    /// First and last batches, and samples of records, are read besides. That does not grow with the segment.
    static constexpr double kGlances = 0.5;

    double damaged = 0;
    double undamaged = 0;   // of orders-0
    double otherClosed = 0; // of payments-0
    double otherActive = 0;
    double third = 0; // one of the undamaged, which is neither first nor last
};

class FaultyBroker {
public:
    explicit FaultyBroker(BrokerFault fault, bool transactional = false, int segments = 4)
    {
        const bool isTorn = fault == BrokerFault::TornTail || fault == BrokerFault::TornByCrash;
        std::vector<std::int64_t> bases;
        PartitionBuilder orders = partitionOf("orders", segments, transactional, bases);
        damagedBase = isTorn ? bases.back() : bases[bases.size() / 2 - 1];
        thirdLog_ = orders.path(bases[2], ".log");
        damagedLog = orders.path(damagedBase, ".log");
        if (fault == BrokerFault::TornByCrash) {
            orders.cleanMarker(false).recoveryPoint(damagedBase).highWatermark(damagedBase);
        }
        FileMap files = orders.files();

        PartitionBuilder payments = partitionOf("payments", 2, /*transactional=*/false, bases);
        otherActiveLog_ = payments.path(bases.back(), ".log");
        addPartition(files, payments.topicId(kOtherTopicId).cleanMarker(fault != BrokerFault::TornByCrash));

        ByteVector& log = files.at(damagedLog);
        if (fault == BrokerFault::CorruptIndex) {
            patch64(files.at(orders.path(damagedBase, ".index")), 800, 0x7f7f7f7f7f7f7f7f);
        } else if (fault == BrokerFault::WrongIndexPosition) {
            flipBit(files.at(orders.path(damagedBase, ".index")), 807);
        } else if (fault == BrokerFault::ZeroedPage) {
            zeroRange(log, std::size_t{200} * 4096, 4096);
        } else if (fault == BrokerFault::FlippedBit) {
            flipBit(log, log.size() / 2 + 500);
        } else {
            cutTo(log, log.size() - 30);
        }

        writeFiles(logDir(), files);
        for (const auto& [path, bytes] : files) {
            if (path.ends_with(".log")) {
                logSizes_[path] = bytes.size();
            }
        }
    }

    std::string path(const std::string& name) const { return folder_.path().toStdString() + '/' + name; }
    std::string logDir() const { return path("logs"); }

    /// Repeats the fault in orders-1. Hard links to payments-0 bring the broker above 256 MiB.
    void enlarge() const
    {
        namespace fs = std::filesystem;
        fs::copy(logDir() + "/orders-0", logDir() + "/orders-1");
        std::string ends = "0\n67\norders 0 45000\norders 1 45000\npayments 0 25000\n";
        for (int i = 1; i <= 64; ++i) {
            fs::copy(logDir() + "/payments-0", logDir() + "/payments-" + std::to_string(i),
                     fs::copy_options::recursive | fs::copy_options::create_hard_links);
            ends += "payments " + std::to_string(i) + " 25000\n";
        }
        for (const char* const file : {"/recovery-point-offset-checkpoint", "/replication-offset-checkpoint"}) {
            std::ofstream(logDir() + file) << ends;
        }
    }

    /// Since the last call.
    Passes passes()
    {
        std::map<std::string, std::uint64_t> read = counter_.take();
        Passes most;
        for (const auto& [log, size] : logSizes_) {
            double& ofOrders = log == damagedLog ? most.damaged : most.undamaged;
            double& ofPayments = log == otherActiveLog_ ? most.otherActive : most.otherClosed;
            double& figure = log.starts_with("orders") ? ofOrders : ofPayments;
            const double passes = static_cast<double>(read[logDir() + '/' + log]) / static_cast<double>(size);
            figure = std::max(figure, passes);
            most.third = log == thirdLog_ ? passes : most.third;
        }
        return most;
    }

    std::int64_t damagedBase = 0;
    std::string damagedLog; // in the log dir

private:
    /// Two producers take turns, in segments of 2 to 3 MB.
    static PartitionBuilder partitionOf(const char* topic, int segments, bool transactional,
                                        std::vector<std::int64_t>& bases)
    {
        PartitionBuilder builder(topic);
        const SegmentBuilder none;
        const SegmentBuilder* before = &none;
        for (int i = 0; i < segments; ++i) {
            SegmentBuilder& segment = builder.segment().sequencesAfter(*before);
            segment.timestamps(1'700'000'000'000 + segment.base(), 1);
            for (int batch = 1; batch <= (i == 1 ? 1500 : 1000); ++batch) {
                segment.producer(batch % 2, 0, transactional && batch % 2 == 0).records(10, 200);
                if (transactional && batch % 50 == 0) {
                    segment.marker(batch % 200 == 0 ? 0 : 1, 0, 0);
                }
            }
            bases.push_back(segment.base());
            before = &segment;
        }
        return builder;
    }

    QTemporaryDir folder_;
    core::ReadCounter counter_;
    std::map<std::string, std::size_t> logSizes_;
    std::string thirdLog_;
    std::string otherActiveLog_;
};

/// Empty, or the figures if one of them is above its limit.
inline QString excessOf(const Passes& passes, const Passes& limits)
{
    bool exceeds = false;
    QString figures;
    for (const auto figure : {&Passes::damaged, &Passes::undamaged, &Passes::otherClosed, &Passes::otherActive}) {
        exceeds = exceeds || passes.*figure > limits.*figure + Passes::kGlances;
        figures += QStringLiteral("%1 of %2; ").arg(passes.*figure, 0, 'f', 2).arg(limits.*figure);
    }
    return exceeds ? figures : QString();
}

} // namespace test
