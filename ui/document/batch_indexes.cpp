#include "ui/document/batch_indexes.h"

#include <QPointer>

#include <algorithm>

#include "ui/document/document.h"
#include "ui/document/jobs.h"
#include "ui/jobs/gui_thread.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

using SharedBatchIndex = std::shared_ptr<const BatchIndex>;

constexpr int kBatchIndexCacheKib = 64 * 1024;
constexpr std::uint64_t kMostIndexedBytes = std::uint64_t{1} << 32;

/// `showPart` gets the first batches at once, and then what is known each time that it has doubled.
core::Result<SharedBatchIndex> indexBatches(const core::PartitionDir& partition, core::Offset segment,
                                            const std::function<void(SharedBatchIndex)>& showPart,
                                            const core::RunContext& context)
{
    ASSIGN_OR_RETURN(auto log, core::openFile(partition, partition.segment(segment)->log.name));
    auto index = std::make_shared<BatchIndex>();
    std::size_t nextPart = 1;
    core::WalkOptions options;
    options.to = kMostIndexedBytes;

    const auto summary = core::walkLog(log, options, context, [&](const core::WalkBlock& block) {
        for (const core::WalkedBatch& batch : block.batches) {
            index->positions.push_back(static_cast<std::uint32_t>(batch.header.pos.value));
        }
        index->damage.insert(index->damage.end(), block.damage.begin(), block.damage.end());
        if (index->positions.size() >= nextPart) {
            nextPart = index->positions.size() * 2;
            showPart(std::make_shared<const BatchIndex>(*index));
        }
        return true;
    });
    RETURN_IF_ERROR(summary);

    index->complete = true;
    return SharedBatchIndex(std::move(index));
}

} // namespace

BatchIndexes& BatchIndexes::of(const Document& document)
{
    return *document.batchIndexes_;
}

BatchIndexes::BatchIndexes(Document& document)
    : QObject(&document)
    , document_(document)
    , known_(kBatchIndexCacheKib)
{
}

std::shared_ptr<const BatchIndex> BatchIndexes::find(core::Offset segment)
{
    if (const auto* known = known_.object(segment.value)) {
        return *known;
    }

    const core::PartitionDir* const partition = document_.partition();
    const bool canRead = partition != nullptr && !isUnreadable(segment) && partition->segment(segment) != nullptr;
    const QString slot = QStringLiteral("batches/%1").arg(segment.value);
    if (canRead && !Jobs::of(document_).isRunning(this, slot)) {
        read(segment, slot);
    }
    return nullptr;
}

void BatchIndexes::read(core::Offset segment, const QString& slot)
{
    const std::shared_ptr<const Glance> glance = document_.sharedGlance();
    const auto showPart = [self = QPointer<BatchIndexes>(this), glance, segment](SharedBatchIndex part) {
        postToGuiThread([self, glance, segment, part = std::move(part)] {
            if (self != nullptr && glance == self->document_.sharedGlance()) {
                self->keep(segment, part);
            }
        });
    };

    Jobs::of(document_).run<SharedBatchIndex>(
        this, slot, tr("Listing batches of segment %1").arg(formatSegment(segment.value)),
        [partition = glance->partition, segment, showPart](const core::RunContext& context) {
            return indexBatches(*partition, segment, showPart, context);
        },
        [this, glance, segment](const core::Result<SharedBatchIndex>& result) {
            const bool hasOtherFiles = glance->root != document_.glance().root;
            if (hasOtherFiles) { // their views may be waiting
                find(segment);
            } else if (result) {
                keep(segment, result.value());
            } else if (result.error().code != core::Errc::Cancelled) {
                unreadable_.insert(segment.value);
                emit ready(segment);
            }
        });
}

void BatchIndexes::keep(core::Offset segment, std::shared_ptr<const BatchIndex> index)
{
    const std::size_t bytes =
        index->positions.size() * sizeof(std::uint32_t) + index->damage.size() * sizeof(core::DamagedRange);
    // One that is larger than the whole cache is kept too: it is what is looked at.
    const qsizetype kib = std::min<qsizetype>(static_cast<qsizetype>(bytes / 1024) + 1, kBatchIndexCacheKib);
    known_.insert(segment.value, new SharedBatchIndex(std::move(index)), kib);
    emit ready(segment);
}

void BatchIndexes::clear()
{
    known_.clear();
    unreadable_.clear();
}

} // namespace ui
