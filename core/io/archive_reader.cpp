#include "core/io/archive_reader.h"

#include <algorithm>
#include <archive.h>
#include <archive_entry.h>
#include <cerrno>
#include <fmt/format.h>
#include <optional>
#include <utility>
#include <vector>

#include "core/base/escape.h"
#include "core/io/archive_source.h"
#include "core/io/decompressed_stream.h"
#include "core/io/overlay.h"
#include "core/io/spool.h"
#include "core/io/syscalls.h"

namespace core {

namespace {

constexpr std::size_t kMostInnerArchives = 1000;
constexpr std::int64_t kFarthestSecond = std::int64_t{1} << 40; // from 1970; no sane clock is past it

std::string lastEndingCut(const std::string& name)
{
    const std::string base = name.substr(name.rfind('/') + 1);
    const std::size_t dot = base.rfind('.');
    return dot == std::string::npos || dot == 0 ? base : base.substr(0, dot);
}

bool isNamedLikeCompressedTar(const std::string& name)
{
    const auto endsName = [&name](std::string_view ending) { return name.ends_with(ending); };
    constexpr std::string_view kEndings[] = {".tar", ".tgz", ".tzst", ".txz", ".tbz", ".tbz2", ".tlz4"};
    return lastEndingCut(name).ends_with(".tar") || std::ranges::any_of(kEndings, endsName);
}

EntryKind kindOfMember(unsigned type)
{
    return type == AE_IFREG || type == 0 ? EntryKind::File : type == AE_IFDIR ? EntryKind::Directory : EntryKind::Other;
}

std::string stringOf(const char* words)
{
    return words == nullptr ? std::string() : std::string(words);
}

/// The tar of macOS stores the extended attributes of NAME as the file ._NAME.
bool isAppleDouble(std::string_view path)
{
    return path.substr(path.rfind('/') + 1).starts_with("._");
}

class ArchiveReading {
public:
    ArchiveReading(ArchiveSource& source, ArchiveTree& tree, const FileContent& content, const RunContext& context)
        : source_(source)
        , tree_(tree)
        , context_(context)
        , content_(content)
        , isWholeZip_(source.kind() == ArchiveKind::Zip && hasZipEndRecord(content.bytes()))
        , ownSource_(tree.addSource(content))
        , spoolSource_(tree.addSource({}))
    {
    }

    Status run()
    {
        Status done = pass();
        if (done && decompressed_) {
            done = verifyCompression();
        }
        if (!done) {
            return done;
        }
        tree_.setDiskBytesLeft(diskBudget() - std::min(diskBudget(), spool_ ? spool_->writtenBytes() : 0));
        if (spool_) {
            ASSIGN_OR_RETURN(FileContent unpacked, spool_->finish());
            tree_.setSource(spoolSource_, std::move(unpacked));
        }
        return Done{};
    }

private:
    Status pass()
    {
        archive* const a = reader_.get();
        if (source_.kind() == ArchiveKind::Compressed) {
            // Skipped members and padding count too; the second term is for headers.
            decompressed_.emplace(source_, context_, tree_.limits().unpackedBytes + tree_.limits().nameBytes);
        }
        const bool isSingleFile = decompressed_ && isSingleFileByHead(decompressed_->peek());
        if (isSingleFile && decompressed_->peek().empty()) {
            return addEmptyFile();
        }

        // Named one by one: "all" would start other programs for some formats.
        if (!isSingleFile) {
            archive_read_support_format_tar(a);
            archive_read_support_format_zip(a);
            archive_read_support_filter_gzip(a);
            archive_read_support_filter_zstd(a);
        }
        if (isSingleFile) {
            archive_read_support_format_raw(a);
        } else if (decompressed_) {
            archive_read_support_format_raw(a); // after tar, or it would take a tar that is cut off in its first header
            // GNU tar writes one block of zeros too many if a file shrinks while it is read, as an index does when its
            // segment is rolled. That block must not be taken for the end of the archive.
            archive_read_set_format_option(a, "tar", "read_concatenated_archives", "1");
        } else if (source_.kind() == ArchiveKind::SevenZip) {
            archive_read_support_format_7zip(a);
        } else if (source_.kind() == ArchiveKind::Rar) {
            archive_read_support_format_rar(a);
            archive_read_support_format_rar5(a);
        }
        if ((decompressed_ ? decompressed_->openIn(a) : source_.openIn(a)) != ARCHIVE_OK) {
            noteDamage({});
            return context_.stopRequested() ? Status(cancelled()) : Status(Done{});
        }
        return members();
    }

    /// libarchive takes leading zeros for the end of an empty tar, and has no format for an empty file. Segments and
    /// indexes can be either.
    bool isSingleFileByHead(Bytes head) const
    {
        if (isNamedLikeCompressedTar(tree_.name())) {
            return false;
        }
        if (head.empty()) {
            return decompressed_->failure().empty();
        }
        return head.front() == std::byte{0} && !containsTarHeader(head);
    }

    Status addEmptyFile()
    {
        ArchiveTree::Member member{.source = ownSource_};
        member.entry.mode = 0644;
        member.entry.identity = newIdentity();
        const Result<std::string> added = tree_.add(lastEndingCut(tree_.name()), std::move(member));
        return added ? Status(Done{}) : Status(added.error());
    }

    Status verifyCompression()
    {
        decompressed_->drain();
        if (context_.stopRequested()) {
            return cancelled();
        }
        if (decompressed_->overLimit()) {
            return tree_.mayUnpack(~std::uint64_t{0});
        }
        if (!decompressed_->failure().empty()) {
            noteDamage({});
        }
        return Done{};
    }

    Status members()
    {
        std::optional<std::uint64_t> stuckAt;
        for (;;) {
            if (context_.stopRequested()) {
                return cancelled();
            }
            report();
            archive_entry* entry = nullptr;
            int code = archive_read_next_header(reader_.get(), &entry);
            if (mayBePastEndMark(code)) {
                while (code == ARCHIVE_RETRY) {
                    code = archive_read_next_header(reader_.get(), &entry);
                }
                // Another header or end marker shows that the archive had not ended.
                if (code == ARCHIVE_FATAL || (code == ARCHIVE_EOF && bytesOfHeader() == 0)) {
                    return context_.stopRequested() ? Status(cancelled()) : Status(Done{});
                }
                noteDamage({}, "Damaged tar archive");
            }
            if (code == ARCHIVE_EOF && resumeTar()) {
                continue;
            }
            if (code == ARCHIVE_EOF) {
                lookForEndMark();
                return context_.stopRequested() ? Status(cancelled()) : Status(Done{});
            }
            if (code == ARCHIVE_RETRY && stuckAt != place()) { // a header that is none: the next one may be good
                stuckAt = place();
                noteDamage({});
                continue;
            }
            if (code != ARCHIVE_OK && code != ARCHIVE_WARN) {
                if (context_.stopRequested()) {
                    return cancelled();
                }
                noteDamage({});
                if (resumeZip()) {
                    continue;
                }
                return Done{};
            }
            fatal_ = false;
            if (Status done = take(entry); !done || (fatal_ && !isWholeZip_)) {
                return done;
            }
        }
    }

    /// How much the last attempt to read a header has consumed, blocks of zeros included.
    std::uint64_t bytesOfHeader() const
    {
        archive* const a = reader_.get();
        return static_cast<std::uint64_t>(archive_filter_bytes(a, 0) - archive_read_header_position(a));
    }

    /// In a compressed tar, libarchive skips all zeros, and so takes any bytes after the end marker for a bad header.
    bool mayBePastEndMark(int code) const
    {
        const bool isTar = (archive_format(reader_.get()) & ARCHIVE_FORMAT_BASE_MASK) == ARCHIVE_FORMAT_TAR;
        if (!decompressed_ || !isTar) {
            return false;
        }
        constexpr std::uint64_t kEndMarkBytes = 2 * kTarBlock;
        if (code == ARCHIVE_RETRY) {
            return bytesOfHeader() >= kEndMarkBytes + kTarBlock;
        }
        const bool isPartOfBlock =
            code == ARCHIVE_FATAL && stringOf(archive_error_string(reader_.get())) == "Truncated tar archive";
        return isPartOfBlock && bytesOfHeader() >= kEndMarkBytes;
    }

    /// In a plain tar, libarchive stops at a lone block of zeros, so a new reader starts at the header behind it.
    bool resumeTar()
    {
        const std::uint64_t next = place();
        const bool isAfterLoneBlock = source_.kind() == ArchiveKind::Tar && bytesOfHeader() == kTarBlock;
        if (!isAfterLoneBlock || next >= content_.size() || !containsTarHeader(content_.bytes(next, kTarBlock))) {
            return false;
        }
        resumedAt_ = next;
        reader_ = newArchiveHandle();
        archive_read_support_format_tar(reader_.get());
        return rest_.emplace(partOf(content_, next, content_.size() - next)).openIn(reader_.get()) == ARCHIVE_OK;
    }

    /// libarchive gives up at a corrupt header or central directory, so a new reader starts at the next local header.
    bool resumeZip()
    {
        constexpr int kMostResumptions = 100;
        if (!isWholeZip_ || ++resumptions_ > kMostResumptions) {
            return false;
        }
        const std::uint64_t from = resumptions_ == 1 && tree_.isEmpty() ? 0 : std::max(place(), resumedAt_ + 1);
        const std::size_t next = findZipHeader(content_.bytes(), from);
        if (next == content_.size()) {
            return false;
        }
        resumedAt_ = next;
        reader_ = newArchiveHandle();
        archive_read_support_format_zip_streamable(reader_.get());
        return rest_.emplace(partOf(content_, next, content_.size() - next)).openIn(reader_.get()) == ARCHIVE_OK;
    }

    Status take(archive_entry* entry)
    {
        if (pathOf(entry).starts_with("__MACOSX/")) {
            return Done{}; // file attributes that Finder stores; never part of the packed directory
        }
        ArchiveTree::Member member = describe(entry);
        if (member.entry.kind == EntryKind::File && isAppleDouble(pathOf(entry))) {
            tree_.countAppleDouble();
            return Done{};
        }
        if (const char* const target = archive_entry_hardlink(entry); target != nullptr) {
            return tree_.addHardLink(pathOf(entry), target, std::move(member));
        }
        const bool isFile = member.entry.kind == EntryKind::File;
        // Packers encrypt all files or none, except empty ones. A single one among others is reported like damage.
        if (isFile && !hasPlainFile_ && archive_entry_is_encrypted(entry) != 0) {
            return passwordError();
        }
        hasPlainFile_ = hasPlainFile_ || (isFile && archive_entry_size(entry) > 0);
        ASSIGN_OR_RETURN(const std::string path, tree_.add(pathOf(entry), std::move(member)));
        if (!isFile || path.empty()) {
            return Done{};
        }
        return readData(entry, path);
    }

    std::string pathOf(archive_entry* entry) const
    {
        if (archive_format(reader_.get()) == ARCHIVE_FORMAT_RAW) {
            return lastEndingCut(tree_.name());
        }
        const char* path = archive_entry_pathname(entry);
        if (path == nullptr) {
            path = archive_entry_pathname_utf8(entry);
        }
        std::string name = path == nullptr ? ".." : path; // no name at all: left out
        // libarchive converts the separators of Windows only in names that it can decode. Where a backslash is the
        // second byte of a GBK or Shift JIS character, this merely adds a level.
        if (source_.kind() == ArchiveKind::Zip && name.find('/') == std::string::npos) {
            std::ranges::replace(name, '\\', '/');
        }
        return name;
    }

    ArchiveTree::Member describe(archive_entry* entry) const
    {
        ArchiveTree::Member member;
        const bool zipDirectory = source_.kind() == ArchiveKind::Zip && pathOf(entry).ends_with('/');
        member.entry.kind = zipDirectory ? EntryKind::Directory : kindOfMember(archive_entry_filetype(entry));
        member.entry.mode = archive_entry_perm(entry) & 07777U;
        member.entry.uid = static_cast<std::uint32_t>(archive_entry_uid(entry));
        member.entry.gid = static_cast<std::uint32_t>(archive_entry_gid(entry));
        member.entry.identity = newIdentity();
        const std::int64_t seconds = archive_entry_mtime(entry);
        if (seconds > -kFarthestSecond && seconds < kFarthestSecond) {
            member.entry.mtimeMs = seconds * 1000 + archive_entry_mtime_nsec(entry) / 1'000'000;
        }
        if (archive_entry_filetype(entry) == AE_IFLNK) {
            member.isLink = true;
            member.entry.kind = EntryKind::DanglingLink;
            member.target = stringOf(archive_entry_symlink(entry));
        }
        member.entry.readable = member.entry.kind == EntryKind::File || member.entry.kind == EntryKind::Directory;
        return member;
    }

    struct Data {
        bool inPlace = false;                   // so far all bytes lie in the archive in one piece ...
        std::uint64_t start = 0;                // ... from here
        std::uint64_t length = 0;               // ... so many
        std::uint64_t end = 0;                  // of what was read, in the member
        std::optional<std::uint64_t> part = {}; // in the spool, when it is there
        std::uint64_t writtenBefore = 0;        // to the spool
    };

    /// Finds where the member's bytes lie in the archive, or unpacks them.
    Status readData(archive_entry* entry, const std::string& path)
    {
        Data data;
        data.inPlace = !source_.bytes().empty() && source_.kind() != ArchiveKind::Compressed &&
                       archive_entry_sparse_count(entry) == 0;
        const auto stated =
            static_cast<std::uint64_t>(std::max<std::int64_t>(0, archive_entry_size(entry))); // 0 where it is not
        RETURN_IF_ERROR(tree_.mayUnpack(data.inPlace && source_.kind() == ArchiveKind::Tar ? 0 : stated));
        ASSIGN_OR_RETURN(const bool whole, readBlocks(data, path));
        ArchiveTree::Member& member = *tree_.member(path);
        member.entry.size = whole ? std::max(stated, data.end) : data.end;
        if (!whole && data.end == 0 && !fatal_) { // locked or packed in a way that nobody knows
            member.entry.size = stated;
            member.entry.readable = false;
            return Done{};
        }
        if (!data.part && member.entry.size == data.length) {
            member.source = ownSource_;
            member.pos = data.start;
            member.entry.allocated = member.entry.size;
            return Done{};
        }
        RETURN_IF_ERROR(tree_.countUnpacked(member.entry.size));
        if (!data.part) { // a hole at its end
            RETURN_IF_ERROR(moveToSpool(data));
        }
        spool_->end(member.entry.size);
        member.source = spoolSource_;
        member.pos = *data.part;
        member.entry.allocated = spool_->writtenBytes() - data.writtenBefore;
        return Done{};
    }

    /// False when the member could not be read to its end.
    Result<bool> readBlocks(Data& data, const std::string& path)
    {
        for (;;) {
            const void* block = nullptr;
            std::size_t size = 0;
            la_int64_t offset = 0;
            const int code = archive_read_data_block(reader_.get(), &block, &size, &offset);
            if (code == ARCHIVE_EOF) {
                return true;
            }
            if (context_.stopRequested()) {
                return cancelled();
            }
            const auto at = static_cast<std::uint64_t>(offset);
            if ((code != ARCHIVE_OK && code != ARCHIVE_WARN) || offset < 0 || at < data.end) {
                // One such member can be a corrupt header. Several show how the archive was packed.
                if (hasUnsupportedMethod() && ++unsupportedMembers_ > 1) {
                    return unsupportedMethodError();
                }
                noteDamage(path);
                fatal_ = code == ARCHIVE_FATAL;
                return false;
            }
            if (code == ARCHIVE_WARN) {
                noteDamage(path); // all bytes are here, but not those that its sum is of
            }
            RETURN_IF_ERROR(takeBlock(data, at, {static_cast<const std::byte*>(block), size}));
            report();
        }
    }

    Status takeBlock(Data& data, std::uint64_t at, Bytes block)
    {
        if (block.empty()) { // where a hole ends
            data.end = at;
            data.inPlace = data.inPlace && at == data.length;
            return tree_.mayUnpack(at);
        }
        const std::optional<std::uint64_t> place = data.inPlace ? placeOf(block) : std::nullopt;
        if (place && at == data.length && (at == 0 || *place == data.start + data.length)) {
            data.start = at == 0 ? *place : data.start;
            data.length += block.size();
            data.end = data.length;
            return Done{};
        }
        data.inPlace = false;
        RETURN_IF_ERROR(tree_.mayUnpack(block.size() > ~at ? ~std::uint64_t{0} : at + block.size()));
        if (!data.part) {
            RETURN_IF_ERROR(moveToSpool(data));
        }
        RETURN_IF_ERROR(spool_->write(at, block));
        data.end = at + block.size();
        return checkRatio();
    }

    /// Where in the archive a block lies, when it does.
    std::optional<std::uint64_t> placeOf(Bytes block) const
    {
        const Bytes all = source_.bytes();
        const auto begin = reinterpret_cast<std::uintptr_t>(all.data());
        const auto at = reinterpret_cast<std::uintptr_t>(block.data());
        const bool within = at >= begin && at - begin <= all.size() && block.size() <= all.size() - (at - begin);
        return within ? std::optional<std::uint64_t>(at - begin) : std::nullopt;
    }

    /// Starts a part of the spool with what lies in the archive so far.
    Status moveToSpool(Data& data)
    {
        if (!spool_) {
            ASSIGN_OR_RETURN(Spool made, Spool::make());
            spool_.emplace(std::move(made));
        }
        data.writtenBefore = spool_->writtenBytes();
        data.part = spool_->begin();
        for (std::uint64_t done = 0; done < data.length; done += kCopyBlock) {
            if (context_.stopRequested()) {
                return cancelled();
            }
            const std::uint64_t length = std::min(kCopyBlock, data.length - done);
            RETURN_IF_ERROR(spool_->write(done, source_.bytes().subspan(data.start + done, length)));
        }
        return Done{};
    }

    std::uint64_t diskBudget() const
    {
        const ArchiveLimits& limits = tree_.limits();
        const std::uint64_t packed = source_.totalBytes() != 0 ? source_.totalBytes() : place();
        return limits.diskBytes.value_or(std::max(limits.ratioFrom, packed * limits.ratio));
    }

    Status checkRatio() const
    {
        const ArchiveLimits& limits = tree_.limits();
        if (spool_->writtenBytes() > diskBudget()) {
            return makeError(Errc::Unsupported, TR("cannot open %1: it expands to more than %2 times its size"),
                             {arg::path(tree_.name()), arg::count(static_cast<std::int64_t>(limits.ratio))});
        }
        return Done{};
    }

    /// An archive that was truncated between two members looks complete, except for its end marker.
    void lookForEndMark()
    {
        archive* const a = reader_.get();
        if ((archive_format(a) & ARCHIVE_FORMAT_BASE_MASK) == ARCHIVE_FORMAT_TAR) {
            const la_int64_t end = archive_filter_bytes(a, 0);
            if (end == archive_read_header_position(a)) {
                tree_.setDamage(makeError(Errc::Io, TR("%1 has no tar end-of-archive marker and may be incomplete"),
                                          {arg::path(tree_.name())}, place()),
                                "");
            } else if (source_.kind() == ArchiveKind::Tar) {
                checkPadding(place());
            }
        } else if (source_.kind() == ArchiveKind::Zip && !source_.bytes().empty() && !isWholeZip_) {
            noteDamage({}, "truncated");
        } else if (isWholeZip_ && hasMismatchedZipName(content_.bytes())) {
            noteDamage({}, "a member's name differs from the central directory");
        }
    }

    /// A large blocking factor and an unfinished, preallocated download both end in many zeros. Those of a download
    /// begin inside a member, and its size is hardly ever a whole number of MiB.
    void checkPadding(std::uint64_t end)
    {
        constexpr std::uint64_t kMib = std::uint64_t{1} << 20;
        const std::uint64_t size = content_.size();
        const bool isLong = size > end + 4 * kMib;
        const bool lastMemberIsWhole = !isZero(content_.bytes(end - 3 * kTarBlock, kTarBlock));
        // Zeros in place of a header read as the end marker, but a real one is only followed by padding.
        if (isLong ? hasDataIn(end, std::min(size, end + kMaxPaddingBytes))
                   : containsTarHeader(content_.bytes(end, size))) {
            noteDamage({}, "it continues after an end-of-archive marker");
        } else if (isLong && (size > end + kMaxPaddingBytes || size % (lastMemberIsWhole ? kTarBlock : kMib) != 0)) {
            tree_.setDamage(makeError(Errc::Io, TR("%1 contains more zeros than normal padding and may be incomplete"),
                                      {arg::path(tree_.name())}, end));
        }
    }

    bool hasDataIn(std::uint64_t from, std::uint64_t to) const
    {
        for (std::uint64_t pos = from; pos < to; pos = content_.skipHole(pos)) {
            const Bytes block = content_.bytes(pos, kCopyBlock);
            if (context_.stopRequested() || !isZero(block)) {
                return true;
            }
            content_.giveBack(pos, pos + block.size());
            pos += block.size();
        }
        return false;
    }

    std::uint64_t place() const
    {
        const la_int64_t pos =
            decompressed_ ? decompressed_->compressedPosition() : archive_filter_bytes(reader_.get(), -1);
        return resumedAt_ + static_cast<std::uint64_t>(std::max<la_int64_t>(0, pos));
    }

    void report() const { context_.report(place(), source_.totalBytes()); }

    void noteDamage(const std::string& path)
    {
        const bool ofCodec = decompressed_ && !decompressed_->failure().empty();
        noteDamage(path, ofCodec ? decompressed_->failure() : stringOf(archive_error_string(reader_.get())));
    }

    /// libarchive's error numbers don't distinguish the causes, so its text is searched.
    void noteDamage(const std::string& path, const std::string& said)
    {
        const auto mentions = [&](const char* word) { return said.find(word) != std::string::npos; };
        if (said == kStreamReadFailed || mentions("llocat") || mentions("memory")) {
            tree_.setDamage(ioError("read", tree_.name(), said == kStreamReadFailed ? EIO : ENOMEM));
            return;
        }
        if (tree_.isEmpty() && mentions("ncrypt")) { // 7z and rar can encrypt the names too
            tree_.setDamage(passwordError());
            return;
        }
        const bool truncated = !isWholeZip_ && (mentions("runcated") || mentions("No progress is possible") ||
                                                mentions("decompression failed (-5)")); // zlib ran out of input
        std::optional<std::string> member;
        if (truncated || source_.kind() == ArchiveKind::Zip) { // a zip has a checksum for each member
            member = path.empty() ? path : joinPath(tree_.name(), path);
        }
        const char* pattern =
            path.empty() || decompressed_ ? TR("%1 is corrupt: %3") : TR("%1: %2 cannot be extracted: %3");
        if (truncated) {
            pattern = path.empty() ? TR("%1 ends unexpectedly") : TR("%1 ends in the middle of %2");
        }
        const TextArg reason = said.empty() ? arg::text(sentence(TR("invalid data"))) : arg::path(said);
        tree_.setDamage(makeError(Errc::Io, pattern, {arg::path(tree_.name()), arg::path(path), reason}, place()),
                        member, isWholeZip_ && !path.empty());
    }

    Error passwordError() const
    {
        return makeError(Errc::Io, TR("%1 is protected by a password. Extract it first"), {arg::path(tree_.name())});
    }

    bool hasUnsupportedMethod() const
    {
        return stringOf(archive_error_string(reader_.get())).starts_with("Unsupported ZIP compression method");
    }

    Error unsupportedMethodError() const
    {
        return makeError(Errc::Io,
                         TR("%1 uses a compression method that Seglens cannot read, such as Deflate64, "
                            "which Windows chooses for large folders. Extract it first with unzip or 7z"),
                         {arg::path(tree_.name())});
    }

    Error cancelled() const { return {Errc::Cancelled, "reading of " + escapeName(tree_.name()) + " was cancelled"}; }

    static constexpr std::uint64_t kCopyBlock = std::uint64_t{16} << 20;
    static constexpr std::uint64_t kMaxPaddingBytes = std::uint64_t{1} << 30;
    static constexpr std::size_t kTarBlock = 512;

    ArchiveSource& source_;
    ArchiveTree& tree_;
    const RunContext& context_;
    const FileContent& content_; // empty for a pipe
    bool isWholeZip_;
    std::size_t ownSource_;
    std::size_t spoolSource_;
    std::optional<Spool> spool_ = {};
    std::optional<DecompressedStream> decompressed_ = {};
    std::optional<ContentSource> rest_ = {};
    ArchiveHandle reader_ = newArchiveHandle();
    std::uint64_t resumedAt_ = 0; // where the input of `reader_` begins
    int resumptions_ = 0;
    int unsupportedMembers_ = 0;
    bool hasPlainFile_ = false;
    bool fatal_ = false; // only a zip's central directory leads past this member
};

Result<ArchiveTree> readFrom(ArchiveSource& source, const FileContent& content, const std::string& name,
                             const RunContext& context, const ArchiveLimits& limits)
{
    if (source.kind() == ArchiveKind::None) {
        return makeError(
            Errc::Unsupported,
            TR("%1 is not a supported archive (tar, zip, 7z, rar, or a tar in gzip, zstd, xz, bzip2 or lz4)"),
            {arg::path(name)});
    }
    ArchiveTree tree(name, limits);
    RETURN_IF_ERROR(ArchiveReading(source, tree, content, context).run());
    if (tree.damage() && tree.isEmpty()) {
        return *tree.damage();
    }
    return tree;
}

} // namespace

Result<ArchiveTree> readArchive(const FileContent& content, const std::string& name, const RunContext& context,
                                const ArchiveLimits& limits)
{
    ContentSource source(content);
    return readFrom(source, content, name, context, limits);
}

Result<ArchiveTree> readArchiveStream(int fd, const std::string& name, const RunContext& context,
                                      const ArchiveLimits& limits)
{
    StreamSource source(fd, context);
    if (const int problem = source.begin(); problem != 0) {
        return problem == ECANCELED ? Error{Errc::Cancelled, "reading of " + escapeName(name) + " was cancelled"}
                                    : ioError("read", name, problem);
    }
    if (source.kind() == ArchiveKind::SevenZip) {
        return makeError(Errc::Unsupported, TR("a 7z archive cannot be read from a pipe; pass its path instead"));
    }
    return readFrom(source, {}, name, context, limits);
}

std::vector<std::string> innerArchives(const ArchiveTree& tree)
{
    std::vector<std::string> paths;
    for (const std::string& path : tree.files()) {
        const Result<FileContent> content = tree.open(path);
        if (content && archiveKind(content.value().bytes(0, kArchiveHeadBytes)) != ArchiveKind::None) {
            paths.push_back(path);
        }
    }
    return paths;
}

Result<std::size_t> openInnerArchives(ArchiveTree& tree, const RunContext& context)
{
    const std::vector<std::string> paths = innerArchives(tree);
    if (paths.size() > kMostInnerArchives) {
        return makeError(Errc::Unsupported, TR("cannot open %1: it contains too many archives (the limit is %2)"),
                         {arg::path(tree.name()), arg::count(static_cast<std::int64_t>(kMostInnerArchives))});
    }
    std::size_t opened = 0;
    for (const std::string& path : paths) {
        const Result<FileContent> content = tree.open(path);
        if (!content) {
            continue;
        }
        Result<ArchiveTree> inner =
            readArchive(content.value(), joinPath(tree.name(), path), context, tree.limitsLeft());
        if (!inner && inner.error().code != Errc::Io) {
            return inner.error();
        }
        if (!inner) {
            tree.setDamage(inner.error(), joinPath(tree.name(), path));
            continue;
        }
        RETURN_IF_ERROR(tree.graft(path, std::move(inner).value()));
        ++opened;
    }
    return opened;
}

} // namespace core
