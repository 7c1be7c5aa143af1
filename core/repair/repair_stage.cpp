#include "core/repair/repair_stage.h"

#include "core/format/java_text.h"
#include "core/repair/checkpoint_line.h"
#include "core/start/start_model.h"

namespace core {

namespace {

FileContent contentOrEmpty(const Overlay& overlay, const std::string& file)
{
    return orThrow(overlay.find(file)) ? orThrow(overlay.open(file)) : FileContent();
}

} // namespace

std::shared_ptr<Overlay> RepairStage::overlayOf(const std::shared_ptr<const Directory>& logDir)
{
    const auto earlier = std::dynamic_pointer_cast<const Overlay>(logDir);
    return earlier ? std::make_shared<Overlay>(*earlier) : std::make_shared<Overlay>(logDir);
}

RepairStage::Root& RepairStage::current() const
{
    if (root_->state == nullptr || root_->version != overlay_->rootVersion()) {
        *root_ = {std::make_shared<RootState>(*orThrow(readRoot(*overlay_))), overlay_->rootVersion(), {}};
    }
    return *root_;
}

std::shared_ptr<const RootState> RepairStage::root() const
{
    return current().state;
}

OffsetCheckpoint& RepairStage::parsed(const std::string& file) const
{
    auto& checkpoints = current().checkpoints;
    if (!checkpoints.contains(file)) {
        const FileContent content = contentOrEmpty(*overlay_, file);
        checkpoints[file] = content.size() > 0 ? readOffsetCheckpoint(content.bytes()) : OffsetCheckpoint();
    }
    return checkpoints[file];
}

bool RepairStage::setCheckpointLine(const std::string& file, const PartitionDirName& name,
                                    std::optional<Offset> offset) const
{
    OffsetCheckpoint& lines = parsed(file);
    const FileContent before = contentOrEmpty(*overlay_, file);
    std::vector<std::byte> after = checkpointWithLine(before.bytes(), lines, name, offset);
    if (textOf(before.bytes()) == textOf(after)) {
        return false;
    }
    orThrow(overlay_->write(file, std::move(after)));
    checkpointOf(*root_->state, parseFileName(file).kind)
        ->set(name.topic, name.partition, lines.find(name.topic, name.partition));
    root_->version = overlay_->rootVersion();
    return true;
}

} // namespace core
