#pragma once
// A log dir as it would be after changes that nobody has made: any Directory below, and what was changed since, in
// memory. A file that was not changed is the base's own; a shorter one is a prefix of it, a longer one has a tail of
// zeros that costs nothing until it is read. Not to be changed while another thread reads.

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "core/io/content_parts.h"
#include "core/io/directory.h"

namespace core {

class Overlay : public Directory {
public:
    explicit Overlay(std::shared_ptr<const Directory> base);

    Result<std::vector<DirEntry>> list(const std::string& dir) const override;
    Result<FileContent> open(const std::string& path) const override;
    /// Where the bytes of `path` came from; empty for what is new.
    std::string displayPath(const std::string& path) const override;
    std::optional<std::string> diskPath() const override { return std::nullopt; }
    bool hasRootFiles() const override { return base_->hasRootFiles(); }

    const Directory& base() const { return *base_; }
    const std::shared_ptr<const Directory>& baseDirectory() const { return base_; }
    Result<std::optional<DirEntry>> find(const std::string& path) const override;

    /// Lists a directory of the base once and for all, so that find() and list() cost nothing more.
    Status hold(const std::string& dir);

    /// find() and list() for a directory that is held, without copies. Valid until the next change.
    const DirEntry* entryIn(std::string_view dir, std::string_view name) const;
    std::vector<const DirEntry*> entriesIn(std::string_view dir) const;

    /// Frees what is known of a directory of the base, and its changes.
    void forget(const std::string& dir) { dirs_.erase(dir); }
    /// Whether a change was ever tried on this entry of the root, or below it.
    bool isChanged(const std::string& name) const { return changed_.contains(name); }

    // Changes. Io when what they need is not there, as a file system would say.
    Status makeDirectory(const std::string& dir);
    /// The whole content of a file, new or not. Times and mode of an existing one stay.
    Status write(const std::string& path, std::vector<std::byte> content);
    Status write(const std::string& path, FileContent content);
    /// Cuts the file, or adds zeros at its end.
    Status resize(const std::string& path, std::uint64_t size);
    /// A file or a directory. A file of that name is replaced, a directory is not.
    Status rename(const std::string& from, const std::string& to);
    Status unlink(const std::string& path);
    /// Of a file or a directory.
    Status setOwner(const std::string& path, std::uint32_t uid, std::uint32_t gid, std::uint32_t mode);
    Status setTime(const std::string& path, std::int64_t mtimeMs);
    /// With all that is in it.
    Status removeDirectory(const std::string& dir);

    /// rollBack() returns to the state at the last savepoint(). It costs a copy of each directory changed since then.
    void savepoint() { saved_.emplace(); }
    void rollBack();
    /// Increases whenever a root file may have changed.
    std::uint64_t rootVersion() const { return rootVersion_; }

    /// What `path` is made of, for telling what was changed.
    struct Origin {
        std::optional<std::string> basePath = {}; // its bytes are those of this file of the base ...
        std::uint64_t kept = 0;                   // ... up to here; zeros follow
        friend bool operator==(const Origin&, const Origin&) = default;
    };
    /// Nothing when there is no such file.
    Result<std::optional<Origin>> origin(const std::string& path) const;
    /// What setOwner() and setTime() gave to `path`.
    struct Given {
        bool owner = false;
        std::optional<std::int64_t> mtimeMs = {};
    };
    Given givenTo(const std::string& path) const;
    /// The name that a directory had in the base; nothing for a new one, and for none.
    std::optional<std::string> baseDirOf(const std::string& dir) const;
    /// Whether a directory was read from the base for good; one that was not has not been changed either.
    bool isRead(const std::string& dir) const;
    /// What the base held when that directory was read. What came later nobody has seen.
    std::span<const DirEntry> entriesBefore(const std::string& dir) const;
    /// The number of entries in that directory that are new or were changed.
    std::size_t changesIn(const std::string& dir) const;

    /// Writes the log dir into the existing empty directory `path`: names and bytes, holes for zero tails.
    Status writeOut(const std::string& path) const;

private:
    struct Node {
        DirEntry entry = {};
        Origin origin = {};
        std::optional<FileContent> content = {}; // instead of basePath: its first `origin.kept` bytes count
        Given given = {};
    };
    struct Dir {
        std::optional<std::string> baseDir = {}; // its name there; the entries are the base's until it is read
        std::shared_ptr<const std::vector<DirEntry>> listed = {}; // the base's entries; null until it is read
        std::map<std::string, Node, std::less<>> nodes = {};      // only what is new or changed
        std::set<std::string, std::less<>> removed = {};          // of `listed`; `nodes` may have the name again

        const DirEntry* unchangedEntry(std::string_view name) const;
        std::optional<Node> node(std::string_view name) const;
        void remove(std::string_view name);
        std::string inBase(std::string_view name) const;
    };

    struct Saved {
        std::optional<Node> node;
        std::optional<Dir> dir;
    };

    void aboutToChange(const std::string& path);
    Dir* dirOf(std::string_view dir);
    const Dir* dirOf(std::string_view dir) const;
    Result<Dir*> readDir(std::string_view dir);
    /// Never null. If there is no such entry, the error says that `doing` it has failed.
    Result<Node*> nodeToChange(std::string_view doing, const std::string& path);
    Result<FileContent> contentOf(const Node& node) const;

    std::shared_ptr<const Directory> base_;
    std::map<std::string, Dir, std::less<>> dirs_;      // "" is the root
    std::optional<std::map<std::string, Saved>> saved_; // by name in the root
    std::set<std::string> changed_;
    std::uint64_t rootVersion_ = 0;
};

} // namespace core
