#pragma once
// Who owns a file that this process writes for a broker.
//
// Only root can give a file away, and an ordinary user can give it only to their own groups. Yet on a Kubernetes volume
// the log directory belongs to root, older files may have another user ID, and the broker writes through the group.
// So an owner or a group that cannot be kept is replaced by ours, provided that nobody loses access by it.

#include <optional>

#include "core/io/atomic_file.h"

namespace core {

bool hasAccessControlList(const FileAttributes& file);

/// Whether this process has an owner's rights on the files of `uid`, such as that to set their times.
bool actsAsOwner(std::uint32_t uid);

/// Whether this process may give a file exactly this owner and group.
bool mayKeepOwner(std::uint32_t uid, std::uint32_t gid);

/// `wanted`, with an owner and a group that this process may give. Nothing if that could lock the broker out.
std::optional<FileAttributes> withPossibleOwner(const FileAttributes& wanted);

} // namespace core
