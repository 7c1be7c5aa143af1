// Repairs also write root files directly to the overlay, without telling the stage. The overlay counts such writes in
// rootVersion(), and the cache is dropped whenever that number has moved. Only setCheckpointLine(), which runs for each
// repaired partition, keeps the cache: it makes the same change to the parsed files as to the bytes.

#include "core/remedy/repair/repair_stage.h"

#include "core/broker/startup/start_model.h"
#include "core/format/java_text.h"
#include "core/remedy/repair/checkpoint_line.h"

namespace core {

namespace {

FileContent contentOrEmpty(const Overlay& overlay, const std::string& file)
{
    const bool exists = orThrow(overlay.find(file)).has_value();
    return exists ? orThrow(overlay.open(file)) : FileContent();
}

} // namespace

RepairStage RepairStage::inPlace(const std::shared_ptr<Overlay>& overlay)
{
    RepairStage stage(overlay->baseDirectory()); // the only constructor makes an overlay, which is not needed here
    stage.overlay_ = overlay;
    return stage;
}

std::shared_ptr<Overlay> RepairStage::overlayOf(const std::shared_ptr<const Directory>& logDir)
{
    // The result of an earlier repair is copied instead of getting a second overlay on top. All changes are then
    // against the real log dir, and make one plan.
    if (const auto earlierRepair = std::dynamic_pointer_cast<const Overlay>(logDir)) {
        return std::make_shared<Overlay>(*earlierRepair);
    }
    return std::make_shared<Overlay>(logDir);
}

RepairStage::RootCache& RepairStage::validCache() const
{
    const bool isValid = cache_->state != nullptr && cache_->overlayVersion == overlay_->rootVersion();
    if (!isValid) {
        // The state is copied, because setCheckpointLine() changes it.
        *cache_ = {.state = std::make_shared<RootState>(*orThrow(readRoot(*overlay_))),
                   .overlayVersion = overlay_->rootVersion()};
    }
    return *cache_;
}

std::shared_ptr<const RootState> RepairStage::root() const
{
    return validCache().state;
}

OffsetCheckpoint& RepairStage::cachedCheckpoint(const std::string& file) const
{
    std::map<std::string, OffsetCheckpoint>& checkpoints = validCache().checkpoints;
    if (!checkpoints.contains(file)) {
        const FileContent content = contentOrEmpty(*overlay_, file);
        checkpoints[file] = content.size() > 0 ? readOffsetCheckpoint(content.bytes()) : OffsetCheckpoint();
    }
    return checkpoints[file];
}

bool RepairStage::setCheckpointLine(const std::string& file, const PartitionDirName& name,
                                    std::optional<Offset> offset) const
{
    // checkpointWithLine() also updates `parsed`, which is the cached checkpoint.
    OffsetCheckpoint& parsed = cachedCheckpoint(file);
    const FileContent before = contentOrEmpty(*overlay_, file);
    std::vector<std::byte> after = checkpointWithLine(before.bytes(), parsed, name, offset);
    if (textOf(before.bytes()) == textOf(after)) {
        return false;
    }
    orThrow(overlay_->write(file, std::move(after)));

    // With the same line in the root state, the whole cache fits the overlay's new version.
    // `file` must be one of the four checkpoints. Whoever still holds the result of root() sees the new line too.
    checkpointOf(*cache_->state, parseFileName(file).kind)
        ->set(name.topic, name.partition, parsed.find(name.topic, name.partition));
    cache_->overlayVersion = overlay_->rootVersion();
    return true;
}

} // namespace core
