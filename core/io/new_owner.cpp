#include "core/io/new_owner.h"

#include <algorithm>

#include "core/io/system.h"

namespace core {

namespace {

/// Whether the owner will still reach the file through its group. All user IDs of a pod get that group from fsGroup. On
/// a host, it may be a group of operators that the broker's account is not in.
bool mayOwnerRelyOnGroup(const FileAttributes& file)
{
    const std::optional<std::uint32_t> groupOfOwner = sys::primaryGroupOf(file.uid);
    if (file.uid == 0 || !groupOfOwner || groupOfOwner == file.gid) {
        return true;
    }

    // A missing account alone does not show a pod, because the static program cannot see those of a directory service.
    const bool hasAccount = sys::primaryGroupOf(sys::userId()).has_value();
    const bool hasGroupOfPod = sys::groupId() == 0 || sys::groupId() == file.gid;
    return !hasAccount && hasGroupOfPod;
}

} // namespace

bool hasAccessControlList(const FileAttributes& file)
{
    const auto isList = [](const auto& attribute) { return attribute.first == "system.posix_acl_access"; };
    return file.extended && std::ranges::any_of(*file.extended, isList);
}

bool actsAsOwner(std::uint32_t uid)
{
    return sys::userId() == 0 || sys::userId() == uid;
}

bool mayKeepOwner(std::uint32_t uid, std::uint32_t gid)
{
    const std::uint32_t user = sys::userId();
    return user == 0 || (uid == user && sys::isInGroup(gid));
}

std::optional<FileAttributes> withPossibleOwner(const FileAttributes& wanted)
{
    if (mayKeepOwner(wanted.uid, wanted.gid)) {
        return wanted;
    }
    if (hasAccessControlList(wanted)) { // then the mode does not tell who has access
        return std::nullopt;
    }

    const std::uint32_t ownerBits = (wanted.mode >> 6U) & 7U;
    const std::uint32_t groupBits = (wanted.mode >> 3U) & 7U;
    const std::uint32_t otherBits = wanted.mode & 7U;
    const bool groupMatters = groupBits != otherBits;
    FileAttributes possible = wanted;

    // `chown -R kafka` leaves the files in root's group, for example.
    if (!sys::isInGroup(wanted.gid)) {
        if (groupMatters) {
            return std::nullopt;
        }
        possible.gid = sys::groupId();
    }

    if (wanted.uid != sys::userId()) {
        const bool ownerKeepsAccess = groupBits == ownerBits && (!groupMatters || mayOwnerRelyOnGroup(wanted));
        if (!ownerKeepsAccess) {
            return std::nullopt;
        }
        possible.uid = sys::userId();
    }
    return possible;
}

} // namespace core
