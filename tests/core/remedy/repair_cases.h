#pragma once
// A log dir and a request for every repair. The cases are generated from the two enums of verbs, and each must give a
// plan with steps, so a new verb fails until it gets its damage here.

#include <filesystem>
#include <stdexcept>

#include "core/format/batch.h"
#include "core/remedy/repair/planner/plan_repair.h"
#include "tests/support/bytes.h"
#include "tests/support/change_bench.h"
#include "tests/support/checked.h"
#include "tests/support/damage.h"
#include "tests/support/repair_bench.h"

namespace test {

struct RepairCase {
    using Verb = core::RepairRequest::Verb;
    using Fix = core::RepairVerb;

    std::string name;
    core::RepairRequest request;
    Fix damage = Fix::None;
    bool wrongSegmentName = false;

    static std::vector<RepairCase> all()
    {
        std::vector<RepairCase> cases = {
            {"repair --restore-bits", {.verb = Verb::Findings, .restoreBits = true}, Fix::Salvage},
            {"repair --downgrade", {.verb = Verb::Findings, .downgrade = true}},
            {"repair of a segment name", {.verb = Verb::Findings}, Fix::Names, true},
            {"recover --output", {.verb = Verb::Recover, .output = "copy"}, Fix::Truncate}};
        const std::map<Verb, Fix> damages = {{Verb::Rebuild, Fix::RebuildIndexes},
                                             {Verb::Recover, Fix::Truncate},
                                             {Verb::Salvage, Fix::Salvage},
                                             {Verb::Clean, Fix::Clean},
                                             {Verb::Place, Fix::Salvage}};
        for (int value = 0; value <= UINT8_MAX; ++value) {
            if (const auto verb = static_cast<Verb>(value);
                !core::commandName(verb).empty() && verb != Verb::Findings) {
                cases.push_back({core::commandName(verb),
                                 {.verb = verb, .to = {10}},
                                 damages.contains(verb) ? damages.at(verb) : Fix::None});
            }
            // A restore needs several brokers, so the suite cli.replicas interrupts it.
            const auto fix = static_cast<Fix>(value);
            if (const std::string word(core::repairVerbName(fix));
                !word.empty() && word != "none" && fix != Fix::Propose && fix != Fix::Salvage && fix != Fix::Restore) {
                cases.push_back(
                    {"repair by " + word, {.verb = Verb::Findings, .topicId = "p6kZxL3pRSaY5n0tQn4Zpg"}, fix});
            }
        }
        return cases;
    }

    bool writesCopy() const { return request.isCopy() || !request.output.empty(); }
    static std::string copyOf(const ChangeBench& bench) { return bench.root + "-copy"; }

    /// Replaces the bench's log dir by one with two partitions, both damaged.
    void write(const ChangeBench& bench) const
    {
        for (const std::string& path : {bench.root, bench.backups, copyOf(bench)}) {
            std::filesystem::remove_all(path);
        }
        for (const std::int32_t partition : {1, 0}) {
            const PartitionBuilder builder = build(partition);
            FileMap files = builder.files();
            if (request.verb == Verb::Place) {
                FileMap copied = files; // without root files, or it would be a replica in a log dir
                std::erase_if(copied, [](const auto& file) { return file.first.find('/') == std::string::npos; });
                writeFiles(copyOf(bench), copied);
            }
            harm(files, builder);
            writeFiles(bench.root, files);
        }
        if (damage == Fix::Permissions) {
            std::filesystem::permissions(bench.dir + '/' + segmentName(0, ".log"), std::filesystem::perms::owner_read);
            if (::geteuid() == 0 && ::chown(bench.root.c_str(), 1234, 1234) != 0) { // root may use any file
                throw std::runtime_error("chown");
            }
        }
        for (const auto& entry : std::filesystem::recursive_directory_iterator(bench.root)) {
            setTime(entry.path().string(), 1'700'001'000);
        }
        setTime(bench.root, 1'700'001'000);
    }

    /// Of the whole log dir, where the verb allows it.
    core::RepairPlan plan(const ChangeBench& bench) const
    {
        core::RepairTarget target{core::diskDirectory(bench.root, true)};
        core::RepairRequest asked = request;
        asked.start.settings.segmentIndexBytes = 1200; // recovery preallocates the active indexes
        if (asked.verb == Verb::Rebuild || asked.verb == Verb::Truncate || asked.verb == Verb::Place) {
            target.dirs = {"orders-0"};
        }
        if (asked.verb == Verb::Place) {
            asked.output = copyOf(bench) + "/orders-0";
        } else if (asked.verb == Verb::Findings) {
            target.findings = checkedLogDirs({target.logDir}, optionsWith({{"cleanup.policy", "compact"}})).findings;
            std::erase_if(*target.findings, [this](const core::Finding& each) { return each.repair.verb != damage; });
        }
        auto planned = test::planAlone(target, asked, {});
        if (!planned) {
            throw std::runtime_error(planned.error().detail);
        }
        return std::move(planned).value().plan;
    }

private:
    /// Segments 0, 8 and 16.
    PartitionBuilder build(std::int32_t partition) const
    {
        PartitionBuilder builder("orders", partition);
        builder.cleanMarker(damage == Fix::HandOver || request.verb == Verb::Truncate)
            .recoveryPoint(16)
            .highWatermark(16);
        for (std::int64_t producer = 1; producer <= 3; ++producer) {
            SegmentBuilder& segment = builder.segment().timestamps(1'700'000'000'000 + producer * 1000, 1);
            if (damage == Fix::ModifiedTime) {
                segment.magic(1).records(8);
                continue;
            }
            segment.records(2, 2100).records(2).producer(producer, 0, true).records(3).marker(0, producer, 0);
            if (damage == Fix::Split && producer == 3) {
                segment.noProducer().gap(3'000'000'000).records(1).records(1).records(1);
            }
        }
        return builder;
    }

    void harm(FileMap& files, const PartitionBuilder& builder) const
    {
        ByteVector& log = files[builder.path(8, ".log")];
        switch (damage) {
        case Fix::RebuildIndexes:
            return cutTo(files[builder.path(8, ".index")], 5);
        case Fix::RebuildTxnIndex:
            return cutTo(files[builder.path(8, ".txnindex")], 0);
        case Fix::RebuildSnapshots:
            return flipBit(files[builder.path(24, ".snapshot")], 20);
        case Fix::Truncate:
            return cutTo(files[builder.path(16, ".log")], log.size() - 9);
        case Fix::Salvage:
            return flipBit(log, 200);
        case Fix::PatchHeader:
            return flipBit(log, 16, 6); // the magic byte
        case Fix::DropRepeats: {
            const ByteVector original = log;
            const std::size_t firstBatchBytes = core::readBatchHeader(original, 0).value().size;
            return insertBytes(log, firstBatchBytes, core::Bytes(original).first(firstBatchBytes));
        }
        case Fix::LeaderEpochs:
            return cutTo(files[builder.dir() + "/leader-epoch-checkpoint"], 5);
        case Fix::Checkpoint:
            return cutTo(files["recovery-point-offset-checkpoint"], 7);
        case Fix::PartitionMetadata:
            return cutTo(files[builder.dir() + "/partition.metadata"], 0);
        case Fix::Clean:
            files[builder.path(8, ".log.cleaned")] = log;
            return;
        case Fix::FinishSwap:
            files[builder.path(8, ".log.swap")] = log;
            return;
        case Fix::Names:
            for (const std::string suffix : {".log", ".index", ".timeindex", ".txnindex"}) {
                auto file = files.extract(builder.path(8, suffix));
                files[wrongSegmentName ? builder.path(11, suffix) : builder.dir().append("/8").append(suffix)] =
                    file.mapped();
            }
            return;
        default:
            return;
        }
    }
};

} // namespace test
