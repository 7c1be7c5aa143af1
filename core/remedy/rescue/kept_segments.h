#pragma once
// A second descriptor for each segment that a broker has open, and a copy of each one that is deleted.
//
// The segments that still have their names are kept open too. A deletion can make the broker fail and close them sooner
// than the next look would notice. The functions throw Error.

#include <map>
#include <set>

#include "core/base/run_context.h"
#include "core/io/other_process.h"
#include "core/io/path_status.h"
#include "core/remedy/rescue/rescue_folder.h"
#include "core/storage/damage/open_segments.h"

namespace core {

class KeptSegments {
public:
    /// `logDirs` are absolute.
    KeptSegments(OtherProcess broker, std::vector<std::string> logDirs);

    /// Opens the broker's new segments, and notes the deleted ones. Those that Kafka itself removes are let go.
    void look();

    std::size_t deletedCount() const { return deleted_.size(); }
    std::uint64_t deletedBytes() const;
    /// The copies that have zeros in the place of pages which the disk failed to read.
    const std::set<std::string>& incomplete() const { return incomplete_; }

    /// Refused if the copies would fill the folder's disk, which the broker may be using too.
    void requireRoom(const RescueFolder& folder) const;
    /// Adds what the deleted segments have gained to their copies, and syncs those.
    void copy(const RescueFolder& folder, const RunContext& context);
    /// After the broker's end. It also finds bytes that have changed, as when a follower has truncated.
    void copyFinally(const RescueFolder& folder, const RunContext& context);

private:
    struct Named {
        OpenFile file;
        std::string path; // the first that was seen, because a later one may not tell the partition and base offset
    };
    struct Deleted {
        OpenFile file;
        std::string dir;         // as the broker names it
        std::string copy;        // its name in the folder
        FileStamp copied = {};   // as it was at the last copy
        bool hasChanged = false; // since the first copy
    };
    using SmallFiles = std::map<std::string, std::string>; // the contents by name
    using Inode = std::pair<std::uint64_t, std::uint64_t>; // with its device

    bool openIfNew(const HeldFile& segment);
    void readSmallFiles(const std::string& dir);
    void copySmallFiles(const std::string& dir, const RescueFolder& folder);
    std::string logDirOf(const std::string& dir) const;

    OtherProcess broker_;
    std::vector<std::string> logDirs_;
    std::size_t mostOpen_;
    std::map<Inode, Named> named_;
    std::map<Inode, Deleted> deleted_;
    std::set<std::string> incomplete_;
    std::set<std::string> copies_;                 // the names that deleted segments have taken
    std::map<std::string, SmallFiles> smallFiles_; // by partition dir; they can be deleted at any time too
};

} // namespace core
