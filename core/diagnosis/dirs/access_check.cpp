// What the user who runs the broker may not do in a partition dir (health checks 11).

#include <fmt/format.h>

#include "core/diagnosis/dirs/dir_glance.h"
#include "core/io/path_status.h"

namespace core {

namespace {

class AccessGlance {
public:
    AccessGlance(CheckContext& context, std::uint32_t user)
        : context_(context)
        , user_(user)
    {
    }

    void run()
    {
        const PartitionDir& partition = context_.partition();
        for (const NamedFile& file : partition.files) {
            look(file);
        }
        report("fs-unreadable", unreadable_);
        report("fs-log-not-writable", logs_);
        report("fs-index-not-writable", indexes_);
        lookAtDir();
    }

private:
    bool may(const DirEntry& entry, Access access) const { return permits(entry.uid, entry.mode, user_, access); }

    void look(const NamedFile& file)
    {
        if (!may(file.entry, Access::Read)) {
            unreadable_.push_back(&file);
            return; // one state, one id
        }
        if (may(file.entry, Access::Write) || file.name.state != FileState::Live) {
            return;
        }
        if (file.name.kind == FileKind::Log || file.name.kind == FileKind::TxnIndex) {
            logs_.push_back(&file);
        } else if (file.name.kind == FileKind::OffsetIndex || file.name.kind == FileKind::TimeIndex) {
            indexes_.push_back(&file);
        }
    }

    void report(const char* id, const std::vector<const NamedFile*>& refused)
    {
        if (refused.empty()) {
            return;
        }
        const NamedFile& first = *refused.front();
        FindingDraft finding = context_.draft(id, Severity::Offline, nullptr, first.entry.name);
        if (first.name.base && context_.partition().segment(*first.name.base) != nullptr) {
            finding.segment = first.name.base;
        }
        finding.count = refused.size();
        addOwner(finding, first.entry.uid, first.entry.mode);
        context_.report(std::move(finding));
    }

    void addOwner(FindingDraft& finding, std::uint32_t owner, std::uint32_t mode) const
    {
        finding.fact("user", user_).fact("owner", owner).fact("mode", fmt::format("{:03o}", mode & 0777U));
    }

    void lookAtDir()
    {
        const PartitionDir& partition = context_.partition();
        const std::optional<std::string> root = partition.directory->diskPath();
        const std::optional<PathStatus> status = root ? statusOf(joinPath(*root, partition.dir)) : std::nullopt;
        if (!status || permits(status->uid, status->mode, user_, Access::Write | Access::Search)) {
            return;
        }
        const bool empties = context_.rule(&ReleaseRules::ioIsInvalidOffset) && context_.start() == StartKind::Unclean;
        FindingDraft finding =
            context_.draft("fs-dir-not-writable", empties ? Severity::Loss : Severity::Offline, nullptr, {});
        addOwner(finding, status->uid, status->mode);
        if (empties) {
            finding.variant("empties-segment");
        }
        context_.report(std::move(finding));
    }

    CheckContext& context_;
    std::uint32_t user_;
    std::vector<const NamedFile*> unreadable_;
    std::vector<const NamedFile*> logs_;
    std::vector<const NamedFile*> indexes_;
};

} // namespace

void glanceAccess(CheckContext& context)
{
    if (context.brokerUid() && *context.brokerUid() != 0) {
        AccessGlance(context, *context.brokerUid()).run();
    }
}

} // namespace core
