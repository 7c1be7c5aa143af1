#include "core/diagnosis/check_case/lookup_after_start.h"

#include "core/diagnosis/check_support/partition_view.h"

namespace core {

Text lookupAfterStart(const Case& subject, const PartitionDir& partition, const LookupResult& now,
                      const LookupIn& lookUp, const RunContext& context)
{
    const Broker& broker = subject.brokerOf(partition);
    const bool runs = broker.running || broker.source == BrokerSource::LiveCopy;
    const bool isMisled = now.fails || now.indexWrong || (now.broker && now.broker != now.truth);
    if (!isMisled || runs || !partition.root->known) {
        return {};
    }

    const StartOptions options{.settings = broker.settingsOf(partition), .predictsNext = false};
    const Result<StartPrediction> start = predictStart(partitionView(partition), options, context.withoutProgress());
    if (!start || start.value().outcome != StartPrediction::Outcome::Started) {
        return {};
    }
    // Without the clean shutdown file, the preallocated end of an index is not taken for entries.
    const auto running = std::make_shared<RootState>(*partition.root);
    running->cleanMarker = false;
    const Result<PartitionDir> files = glancePartition(start.value().after, partition.dir, running);
    const Result<LookupResult> later = files ? lookUp(files.value()) : files.error();
    if (!later || later.value().fails || (later.value().broker == now.broker && !now.fails)) {
        return {};
    }

    if (const std::optional<RecordPlace>& found = later.value().broker) {
        return sentence(TR("The next startup changes these files. The broker then finds offset %1."), {found->offset});
    }
    return sentence(TR("The next startup changes these files. The broker then finds no such record."));
}

} // namespace core
