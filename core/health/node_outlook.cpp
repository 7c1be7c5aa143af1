#include "core/health/node_outlook.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/health/verdict.h"
#include "core/insight/remote_uploads.h"
#include "core/insight/retention.h"
#include "core/payload/transaction_log.h"
#include "core/start/start_node.h"

namespace core {

namespace {

/// The retention forecast reads the active segment again; a larger one is left out.
constexpr std::uint64_t kMostForecastBytes = std::uint64_t{4} << 20;

bool isAbortedByCoordinator(const Finding& finding)
{
    return finding.id == "txn-open-hanging" &&
           std::ranges::any_of(checkRow(finding.id).variants, [&](const FindingText& text) {
               return std::string_view(text.variant) == "times-out" && text.inService == finding.broker.sentence.many;
           });
}

StartupResult startupResultOf(const StartOutlook& outlook)
{
    if (outlook.failure || !outlook.incompatible.empty()) {
        return StartupResult::Fails;
    }
    return outlook.lostRecords > 0 || !outlook.stray.empty() ? StartupResult::LosesRecords : StartupResult::Starts;
}

bool blamesMetaProperties(const std::vector<Finding>& findings)
{
    return std::ranges::any_of(findings, [](const Finding& finding) {
        return finding.effect <= BrokerEffect::DirOffline && finding.file == kMetaPropertiesFile;
    });
}

void addRetention(StartOutlook& outlook, PartitionDir partition, const Settings& settings, const CheckOptions& options,
                  const RunContext& context)
{
    if (partition.logBytes() == 0 || options.depth == Depth::Glance) {
        return;
    }
    if (partition.segments.back().log.size > kMostForecastBytes) {
        partition.segments.pop_back();
    }
    const TimestampMs now = options.now.value_or(context.clock());
    if (const auto forecast =
            retentionForecast(partition, settings, now, {.stop = context.stop, .threads = 1}, options.uploads.get())) {
        outlook.expiredSegments += forecast.value().going;
        outlook.expiredBytes += forecast.value().goingBytes;
    }
}

bool hasTransactionToAbort(const PartitionStart& start, const PartitionDirName& name, TransactionLog& coordinator)
{
    return std::ranges::any_of(start.result->openTransactions, [&](const ProducerEntry& entry) {
        return entry.currentTxnFirstOffset.value >= 0 && coordinator.fateOf(entry, name) == TransactionFate::TimesOut;
    });
}

} // namespace

CheckOptions NodeOutlook::writerOptions() const
{
    CheckOptions options = options_;
    options.settings.release = *writer_;
    return options;
}

Status NodeOutlook::addRoot(const std::vector<LogDirFacts>& logDirs, std::size_t index, const StartCache& starts,
                            std::vector<std::vector<Finding>>& findings)
{
    const LogDirFacts& own = logDirs[index];
    std::vector<std::shared_ptr<const Directory>> others;
    for (const LogDirFacts& other : logDirs) {
        if (&other != &own && other.root->known) {
            others.push_back(other.directory);
        }
    }
    Result<StartPrediction> prediction = starts.ofRoot(options_, context_, others);
    if (!prediction) {
        return prediction.error();
    }
    std::optional<StartFailure>& failure = prediction.value().failure;
    if (failure && outlook_.failure && failure->file == kMetaPropertiesFile &&
        outlook_.failure->file == failure->file && outlook_.failure->effect == failure->effect) {
        failure = outlook_.failure; // the broker validates these files together, starting with the first log dir
    }
    if (failure && failure->file == kMetaPropertiesFile && std::ranges::none_of(findings, blamesMetaProperties)) {
        findings[index].push_back(draftOfLogDir("meta-invalid", Severity::Offline, {}, kMetaPropertiesFile).finish());
    }
    agreeOnRoot(findings[index], prediction.value());
    outlook_.add(startOutlook(prediction.value()));

    const Release& release = options_.settings.release;
    if (own.whole) {
        outlook_.wholeLogDir = true;
        outlook_.metadataUnread = options_.cluster == nullptr && usesKraftBy(*own.root, release) == Tri::Yes;
        outlook_.downgrade = downgradeNote(options_.cluster.get());
        if (const auto required = requiredRelease(options_.cluster.get())) {
            outlook_.oldestRelease = required->release;
        }
    }
    if (index == 0 && options_.depth != Depth::Glance) {
        writer_ = olderWriterOf(*own.directory, options_.cluster.get(), release);
    }
    if (writer_) {
        const Result<StartPrediction> older = starts.ofRoot(writerOptions(), context_, others);
        if (!older) {
            return older.error();
        }
        withWriter_.add(startOutlook(older.value()));
    }
    return Done{};
}

void NodeOutlook::addPartition(const PartitionDir& partition, const Settings& settings,
                               std::span<const Finding> findings, const StartOutlook& predicted)
{
    if (!predicted.known) {
        return;
    }
    const bool unchanged = !predicted.failure && predicted.lostRecords == 0 && predicted.stray.empty();
    // Every version loads a healthy partition and replaces missing indexes, so only the others are read again.
    const auto mayDiffer = [](const Finding& finding) {
        return isProblem(finding) && finding.id != "idx-missing" && finding.id != "tidx-missing";
    };
    if (writer_ && (!unchanged || std::ranges::any_of(findings, mayDiffer))) {
        if (const auto start = StartCache(partition.directory).ofPartition(partition, writerOptions(), context_)) {
            withWriter_.add(startOutlook(*start.value(), partition.highWatermark));
        } else {
            writer_.reset();
        }
    }
    if (unchanged && partition.name && partition.name->state == PartitionDirState::Live) {
        outlook_.timedOutTransactions += std::ranges::any_of(findings, isAbortedByCoordinator) ? 1U : 0U;
        addRetention(outlook_, partition, settings, options_, context_);
    }
}

StartOutlook NodeOutlook::outlook(const StartOutlook& partitions) const
{
    StartOutlook all = outlook_;
    all.add(partitions);
    if (writer_) {
        all.olderWriter = olderWriterNote(*writer_, startupResultOf(withWriter_), startupResultOf(all));
    }
    return all;
}

std::vector<Text> predictFirstMinutes(const std::shared_ptr<const Directory>& logDir, const StartPrediction& prediction,
                                      const StartOptions& options, const RunContext& context)
{
    const auto root = readRoot(*logDir);
    if (!root || prediction.failure || !prediction.incompatible.empty()) {
        return {};
    }
    std::vector<std::shared_ptr<const Directory>> logDirs = options.otherLogDirs;
    logDirs.push_back(logDir);
    TransactionLog coordinator(logDirs, options.cluster.get(), context);
    const CheckOptions retention{.uploads = std::make_shared<RemoteUploads>(logDirs), .now = options.now};
    StartOutlook outlook;
    for (const PartitionStart& start : prediction.partitions) {
        const std::optional<PartitionDirName> name = parsePartitionDirName(start.dirAfter);
        if (!start.result || !name || name->state != PartitionDirState::Live || context.stopRequested()) {
            continue;
        }
        outlook.timedOutTransactions += hasTransactionToAbort(start, *name, coordinator) ? 1U : 0U;
        const bool loses = std::ranges::any_of(start.lost, [](const LostRange& lost) { return lost.to > lost.from; });
        if (const auto partition = glancePartition(logDir, start.dir, root.value()); partition && !loses) {
            addRetention(outlook, partition.value(), start.settings, retention, context);
        }
    }
    std::vector<Text> notes = firstMinutesNotes(outlook);
    for (const auto& [file, checkpoint] : {std::pair(kHighWatermarkFile, &root.value()->highWatermarks),
                                           std::pair(kCleanerPointFile, &root.value()->cleanerPoints)}) {
        if (checkpoint->fault && rulesOf(prediction.release).ioTakesDirOffline) {
            notes.push_back(sentence(CORE_TEXT("core", "Line %1 of %2 is malformed."),
                                     {arg::number(checkpoint->fault->line), arg::name(file)}));
            notes.push_back(sentence(CORE_TEXT(
                "core",
                "The log dir goes offline when the broker first reads the file, after it has loaded the logs.")));
        }
    }
    return notes;
}

} // namespace core
