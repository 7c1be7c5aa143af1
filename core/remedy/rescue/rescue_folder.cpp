#include "core/remedy/rescue/rescue_folder.h"

#include "core/base/kafka_names.h"
#include "core/broker/startup/start_model.h"
#include "core/format/text_files.h"
#include "core/io/atomic_file.h"
#include "core/io/disk_file.h"
#include "core/io/path_status.h"
#include "core/io/system.h"

namespace core {

RescueFolder::RescueFolder(std::string path, const std::string& logDir)
    : path_(std::move(path))
{
    // Anyone can make a folder of this name in /var/tmp, and so read the records or supply others.
    const std::optional<PathStatus> folder = linkStatusOf(path_);
    const std::uint32_t brokersUser = statusOf(logDir).value_or(PathStatus()).uid;
    if (folder && folder->uid != sys::userId() && folder->uid != 0 && folder->uid != brokersUser) {
        throw makeError(Errc::Refused, TR("%1 belongs to another user"), {arg::path(path_)});
    }
}

std::string RescueFolder::pathOf(const std::string& name) const
{
    return name.empty() ? path_ : joinPath(path_, name);
}

bool RescueFolder::tryLock()
{
    lock_ = sys::open(path_, sys::Open::Directory);
    if (!lock_) {
        throw ioError("open", path_, errno);
    }
    return sys::lock(lock_.fd());
}

std::string RescueFolder::read(const std::string& name) const
{
    if (!statusOf(pathOf(name)) && (errno == ENOENT || errno == ENOTDIR)) {
        return {};
    }
    const FileContent content = orThrow(openDiskFile(pathOf(name)));
    return std::string(textOf(content.bytes()));
}

void RescueFolder::write(const std::string& name, std::string_view text) const
{
    const FileAttributes ours{.mode = 0600, .uid = sys::userId(), .gid = sys::groupId()};
    orThrow(replaceFile(pathOf(name), std::as_bytes(std::span(text)), ours, /*keepTime=*/false));
}

void RescueFolder::makeDirectory(const std::string& name) const
{
    if (!sys::makeDirectory(pathOf(name), 0700) && errno != EEXIST) {
        throw ioError("create", pathOf(name), errno);
    }
    orThrow(syncDirectory(joinPath(pathOf(name), "..")));
}

std::string nodeOfLogDir(const std::string& logDir)
{
    const std::string file = joinPath(logDir, kMetaPropertiesFile);
    const Result<FileContent> content = mayAccess(file, Access::Read) ? openDiskFile(file) : FileContent();
    const MetaProperties meta = readMetaProperties(content ? content.value().bytes() : Bytes());

    std::string node;
    for (const char* const key : {"cluster.id", "node.id", "broker.id"}) {
        if (const std::string* const value = meta.find(key)) {
            node += *value + '\n';
        }
    }
    return node;
}

} // namespace core
