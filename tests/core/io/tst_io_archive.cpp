// Archives as trees: every format gives the bytes that went in; names, links, limits and damage of hostile ones.

#include <QTemporaryDir>
#include <QTest>

#include <fcntl.h>
#include <fmt/format.h>
#include <set>
#include <unistd.h>

#include "core/format/codec/codecs.h"
#include "core/io/archive_reader.h"
#include "core/io/syscalls.h"
#include "tests/support/archives.h"
#include "tests/support/bytes.h"

using core::ArchiveTree;
using core::EntryKind;
using test::ArchiveMember;
using Kind = test::ArchiveMember::Kind;

namespace {

using Members = std::vector<ArchiveMember>;

test::ByteVector noise(std::size_t size, unsigned seed)
{
    test::ByteVector bytes(size);
    for (std::byte& byte : bytes) {
        seed = seed * 1664525 + 1013904223;
        byte = static_cast<std::byte>(seed >> 24U);
    }
    return bytes;
}

Members sample()
{
    ArchiveMember log{"data/orders-0/00000000000000000000.log"};
    log.bytes = noise(200'000, 1);
    log.mode = 0640;
    log.mtimeMs = 1'600'000'001'000;
    log.uid = 1001;
    log.gid = 1002;
    ArchiveMember index{"data/orders-0/00000000000000000000.index"};
    index.bytes = noise(513, 2);
    index.bytes.resize(40'000); // a tail of zeros
    ArchiveMember empty{"data/orders-0/00000000000000000000.txnindex"};
    ArchiveMember dir{"data/empty-0", Kind::Directory};
    dir.mode = 0750;
    return {log, index, empty, dir};
}

core::Result<ArchiveTree> readBytes(test::ByteVector bytes, const core::ArchiveLimits& limits = {})
{
    return core::readArchive(core::FileContent::ofMemory(std::move(bytes)), "case", {}, limits);
}

core::Result<ArchiveTree> readStream(const test::ByteVector& bytes)
{
    const QTemporaryDir dir;
    const std::string path = dir.filePath(QStringLiteral("archive")).toStdString();
    test::writeFile(path, bytes);
    const core::OpenFile file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
    return core::readArchiveStream(file.fd(), "-", {});
}

std::string namesIn(const ArchiveTree& tree, const std::string& dir)
{
    std::string names;
    const auto entries = tree.list(dir);
    if (!entries) {
        return "error: " + entries.error().detail;
    }
    for (const core::DirEntry& entry : entries.value()) {
        names += entry.name + " ";
    }
    return names;
}

std::optional<core::DirEntry> entryIn(const ArchiveTree& tree, const std::string& dir, const std::string& name)
{
    const auto entries = tree.list(dir);
    for (const core::DirEntry& entry : entries ? entries.value() : std::vector<core::DirEntry>()) {
        if (entry.name == name) {
            return entry;
        }
    }
    return std::nullopt;
}

std::string contentIn(const ArchiveTree& tree, const std::string& path)
{
    const auto content = tree.open(path);
    return content ? test::asText(content.value().bytes()) : "error: " + content.error().detail;
}

bool isPrefix(core::Bytes part, core::Bytes whole)
{
    return part.size() <= whole.size() && test::sameBytes(part, whole.first(part.size()));
}

/// Every file of the tree begins as the member of that name does; with `whole` none is shorter, and none is missing.
void compare(const ArchiveTree& tree, const Members& members, bool whole)
{
    std::set<std::string> seen;
    for (const ArchiveMember& member : members) {
        if (member.kind != Kind::File) {
            continue;
        }
        const auto content = tree.open(member.path);
        if (whole) {
            QVERIFY2(content, member.path.c_str());
            QVERIFY2(content.value().size() == member.bytes.size(), member.path.c_str());
        }
        if (content) {
            QVERIFY2(isPrefix(content.value().bytes(), member.bytes), member.path.c_str());
        }
        seen.insert(member.path);
    }
    for (const std::string& path : tree.files()) {
        QVERIFY2(seen.contains(path), path.c_str());
    }
}

ArchiveMember linkTo(const std::string& path, const std::string& target)
{
    return {.path = path, .kind = Kind::SymbolicLink, .target = target};
}

ArchiveMember file(const std::string& path, const std::string& words)
{
    return {.path = path, .bytes = test::ofText(words)};
}

} // namespace

class TestIoArchive : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyFormatGivesTheBytes_data();
    void everyFormatGivesTheBytes();
    void whatIsNotPackedIsReadInPlace_data();
    void whatIsNotPackedIsReadInPlace();
    void sparseMembersKeepTheirHoles_data();
    void sparseMembersKeepTheirHoles();
    void zerosTakeNoRoom();
    void linksAreFollowedInside();
    void namesThatLeadOutAreLeftOut();
    void oddNamesAreKept();
    void theLaterOfTwoCounts();
    void devicesAreNotOpened();
    void archivesInArchivesAreOpened();
    void aSinglePackedFileIsThatFile();
    void gzipMembersMayEndAnywhere();
    void limitsAreNamed();
    void cutAnywhere_data();
    void cutAnywhere();
    void aDamagedMemberDoesNotHideTheNext();
    void aWrongSumInAZipIsTold();
    void whatIsNoArchiveIsRefused();
    void stopsWhenAsked();
};

void TestIoArchive::everyFormatGivesTheBytes_data()
{
    QTest::addColumn<QString>("format");
    QTest::addColumn<QString>("filter");
    for (const char* const format : {"ustar", "gnutar", "pax", "v7"}) {
        for (const char* const filter : {"", "gzip", "zstd", "xz", "bzip2", "lz4"}) {
            QTest::addRow("%s %s", format, filter) << QString::fromLatin1(format) << QString::fromLatin1(filter);
        }
    }
    QTest::addRow("zip") << QStringLiteral("zip") << QString();
    QTest::addRow("zip, stored") << QStringLiteral("zip0") << QString();
}

void TestIoArchive::everyFormatGivesTheBytes()
{
    QFETCH(QString, format);
    QFETCH(QString, filter);
    const Members members = sample();
    const test::ByteVector bytes = test::packed(members, format.toStdString(), filter.toStdString());
    for (const bool stream : {false, true}) {
        const auto tree = stream ? readStream(bytes) : readBytes(bytes);
        QVERIFY2(tree, tree ? "" : tree.error().detail.c_str());
        QVERIFY2(!tree.value().damage(), tree.value().damage() ? tree.value().damage()->detail.c_str() : "");
        compare(tree.value(), members, true);
        QCOMPARE(namesIn(tree.value(), ""), std::string("data "));
        QCOMPARE(namesIn(tree.value(), "data"), std::string("empty-0 orders-0 "));
        QCOMPARE(namesIn(tree.value(), "data/empty-0"), std::string());
        const auto log = entryIn(tree.value(), "data/orders-0", "00000000000000000000.log");
        QVERIFY(log.has_value());
        QCOMPARE(log->kind, EntryKind::File);
        QCOMPARE(log->size, std::uint64_t{200'000});
        QVERIFY(log->readable);
        if (stream && format.startsWith(u"zip")) {
            continue; // modes and owners stand at the end of a zip, which a stream has not reached
        }
        QCOMPARE(log->mode, 0640U);
        QCOMPARE(log->mtimeMs, std::int64_t{1'600'000'001'000});
        QCOMPARE(log->uid, 1001U);
        QCOMPARE(log->gid, 1002U);
    }
}

void TestIoArchive::whatIsNotPackedIsReadInPlace_data()
{
    QTest::addColumn<QString>("format");
    QTest::addColumn<QString>("filter");
    QTest::addColumn<bool>("inPlace");
    QTest::newRow("ustar") << QStringLiteral("ustar") << QString() << true;
    QTest::newRow("pax") << QStringLiteral("pax") << QString() << true;
    QTest::newRow("stored zip") << QStringLiteral("zip0") << QString() << true;
    QTest::newRow("packed zip") << QStringLiteral("zip") << QString() << false;
    QTest::newRow("tar.gz") << QStringLiteral("ustar") << QStringLiteral("gzip") << false;
}

void TestIoArchive::whatIsNotPackedIsReadInPlace()
{
    QFETCH(QString, format);
    QFETCH(QString, filter);
    QFETCH(bool, inPlace);
    const core::FileContent archive =
        core::FileContent::ofMemory(test::packed(sample(), format.toStdString(), filter.toStdString()));
    const auto tree = core::readArchive(archive, "case", {});
    QVERIFY(tree);
    const auto content = tree.value().open("data/orders-0/00000000000000000000.log");
    QVERIFY(content);
    const std::byte* const at = content.value().bytes().data();
    QCOMPARE(at >= archive.bytes().data() && at < archive.bytes().data() + archive.size(), inPlace);
}

void TestIoArchive::sparseMembersKeepTheirHoles_data()
{
    QTest::addColumn<QString>("options");
    QTest::newRow("GNU") << QStringLiteral("--format=gnu -S");
    QTest::newRow("PAX 0.0") << QStringLiteral("--format=posix -S --sparse-version=0.0");
    QTest::newRow("PAX 0.1") << QStringLiteral("--format=posix -S --sparse-version=0.1");
    QTest::newRow("PAX 1.0") << QStringLiteral("--format=posix -S --sparse-version=1.0");
    QTest::newRow("PAX 1.0, packed") << QStringLiteral("--format=posix -S -z");
    QTest::newRow("GNU, packed") << QStringLiteral("--format=gnu -S -z");
}

void TestIoArchive::sparseMembersKeepTheirHoles()
{
    QFETCH(QString, options);
    constexpr std::size_t kSize = std::size_t{10} << 20;
    QTemporaryDir dir;
    const std::string root = dir.path().toStdString();
    const test::ByteVector middle = noise(5000, 3);
    const auto makeSparse = [&](const char* name, std::size_t at, const test::ByteVector& bytes, std::size_t size) {
        const core::OpenFile out(::open((root + "/" + name).c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0644));
        return ::ftruncate(out.fd(), static_cast<off_t>(size)) == 0 &&
               ::pwrite(out.fd(), bytes.data(), bytes.size(), static_cast<off_t>(at)) ==
                   static_cast<ssize_t>(bytes.size());
    };
    QVERIFY(makeSparse("middle", 5 << 20, middle, kSize));
    QVERIFY(makeSparse("front", 0, middle, kSize));
    QVERIFY(makeSparse("back", kSize - 5000, middle, kSize));
    QVERIFY(makeSparse("nothing", 0, {}, kSize));
    QVERIFY(makeSparse("plain", 0, middle, 5000));
    const std::string command =
        fmt::format("cd '{}' && tar {} -cf archive middle front back nothing plain", root, options.toStdString());
    QCOMPARE(std::system(command.c_str()), 0);

    const test::ByteVector bytes = test::readFile(root + "/archive");
    for (const bool stream : {false, true}) {
        const auto tree = stream ? readStream(bytes) : readBytes(bytes);
        QVERIFY2(tree, tree ? "" : tree.error().detail.c_str());
        QVERIFY(!tree.value().damage());
        for (const char* const name : {"middle", "front", "back", "nothing", "plain"}) {
            const auto content = tree.value().open(name);
            QVERIFY2(content, name);
            QVERIFY2(test::sameBytes(content.value().bytes(), test::readFile(root + "/" + name)), name);
            const auto entry = entryIn(tree.value(), "", name);
            QVERIFY2(entry->allocated <= 16384, name);
        }
    }
}

void TestIoArchive::zerosTakeNoRoom()
{
    constexpr std::size_t kSize = std::size_t{64} << 20;
    Members members = {{"zeros"}, {"island"}};
    members[0].bytes.resize(kSize);
    members[1].bytes.resize(kSize);
    members[1].bytes[kSize / 2 + 77] = std::byte{1};
    const auto tree = readBytes(test::packed(members, "ustar", "gzip"));
    QVERIFY(tree);
    QCOMPARE(entryIn(tree.value(), "", "zeros")->size, std::uint64_t{kSize});
    QCOMPARE(entryIn(tree.value(), "", "zeros")->allocated, std::uint64_t{0});
    QVERIFY(entryIn(tree.value(), "", "island")->allocated <= 4096);
    compare(tree.value(), members, true);
}

void TestIoArchive::linksAreFollowedInside()
{
    const Members members = {file("data/t-0/a", "bytes"),
                             linkTo("data/t-0/near", "a"),
                             linkTo("data/t-0/round", "../../data/./t-0/near"),
                             linkTo("data/t-0/absolute", "/data/t-0/a"),
                             linkTo("data/t-1", "t-0"),
                             linkTo("data/t-0/out", "../../../etc/hostname"),
                             linkTo("data/t-0/outside", "/etc/hostname"),
                             linkTo("data/t-0/loop", "pool"),
                             linkTo("data/t-0/pool", "loop"),
                             linkTo("data/t-0/self", "self"),
                             linkTo("top", "."),
                             {.path = "data/t-0/hard", .kind = Kind::HardLink, .target = "data/t-0/a"},
                             {.path = "data/t-0/lost", .kind = Kind::HardLink, .target = "data/t-0/none"}};
    const auto read = readBytes(test::packed(members, "ustar"));
    QVERIFY(read);
    const ArchiveTree& tree = read.value();
    for (const char* const name : {"near", "round", "absolute", "hard"}) {
        QCOMPARE(contentIn(tree, std::string("data/t-0/") + name), std::string("bytes"));
        QCOMPARE(entryIn(tree, "data/t-0", name)->kind, EntryKind::File);
        QCOMPARE(entryIn(tree, "data/t-0", name)->size, std::uint64_t{5});
    }
    QCOMPARE(entryIn(tree, "data", "t-1")->kind, EntryKind::Directory);
    QCOMPARE(contentIn(tree, "data/t-1/round"), std::string("bytes"));
    QCOMPARE(contentIn(tree, "top/top/data/t-1/a"), std::string("bytes"));
    for (const char* const name : {"out", "outside", "loop", "pool", "self", "lost"}) {
        QCOMPARE(entryIn(tree, "data/t-0", name)->kind, EntryKind::DanglingLink);
        QVERIFY(!entryIn(tree, "data/t-0", name)->readable);
        QVERIFY(contentIn(tree, std::string("data/t-0/") + name).starts_with("error: cannot open case/data/t-0/"));
    }
    QCOMPARE(tree.directories().size(), std::size_t{3}); // the top, data, data/t-0: no link is one of its own
}

void TestIoArchive::namesThatLeadOutAreLeftOut()
{
    std::string deep;
    for (int i = 0; i < 65; ++i) {
        deep += "d/";
    }
    const Members members = {file("../out", "1"),    file("a/../../out", "2"),   file("a/..", "3"),
                             file(deep + "x", "4"),  file("/etc/absolute", "5"), file("./b//./c", "6"),
                             file("a...b/..c", "7"), {"./", Kind::Directory}};
    const auto read = readBytes(test::packed(members, "pax"));
    QVERIFY(read);
    const ArchiveTree& tree = read.value();
    QCOMPARE(tree.leftOut(), std::uint64_t{4});
    QCOMPARE(tree.firstLeftOut(), std::string("../out"));
    QCOMPARE(contentIn(tree, "etc/absolute"), std::string("5"));
    QCOMPARE(contentIn(tree, "b/c"), std::string("6"));
    QCOMPARE(contentIn(tree, "a...b/..c"), std::string("7"));
    QCOMPARE(namesIn(tree, ""), std::string("a...b b etc "));
    QVERIFY(!tree.open("../out"));
    QVERIFY(!tree.open("b/../../out"));
}

void TestIoArchive::oddNamesAreKept()
{
    const Members members = {file("tab\there\n", "1"), file("\xff\xfe-0", "2"), file("caf\xc3\xa9", "3")};
    for (const char* const format : {"ustar", "gnutar"}) {
        const auto tree = readBytes(test::packed(members, format));
        QVERIFY(tree);
        for (const ArchiveMember& member : members) {
            QCOMPARE(contentIn(tree.value(), member.path), test::asText(member.bytes));
        }
    }
}

void TestIoArchive::theLaterOfTwoCounts()
{
    const Members members = {file("a", "first"),  file("b/c", "under"), file("a", "second, longer"),
                             file("b", "a file"), file("d", "a file"),  file("d/e", "under")};
    for (const char* const format : {"ustar", "zip", "zip0"}) {
        const auto tree = readBytes(test::packed(members, format));
        QVERIFY(tree);
        QCOMPARE(contentIn(tree.value(), "a"), std::string("second, longer"));
        QCOMPARE(contentIn(tree.value(), "b"), std::string("a file"));
        QVERIFY(!tree.value().open("b/c"));
        QCOMPARE(contentIn(tree.value(), "d/e"), std::string("under"));
        QCOMPARE(namesIn(tree.value(), ""), std::string("a b d "));
    }
}

void TestIoArchive::devicesAreNotOpened()
{
    const auto tree =
        readBytes(test::packed({{"device", Kind::Device}, {"fifo", Kind::Fifo}, file("a", "b")}, "ustar"));
    QVERIFY(tree);
    QCOMPARE(entryIn(tree.value(), "", "device")->kind, EntryKind::Other);
    QCOMPARE(entryIn(tree.value(), "", "fifo")->kind, EntryKind::Other);
    QCOMPARE(contentIn(tree.value(), "fifo"), std::string("error: cannot open case/fifo: not a regular file"));
    QCOMPARE(contentIn(tree.value(), "a/b"), std::string("error: cannot open case/a/b: No such file or directory"));
    QCOMPARE(namesIn(tree.value(), "a"), std::string("error: cannot list case/a: Not a directory"));
}

void TestIoArchive::archivesInArchivesAreOpened()
{
    Members inner = sample();
    inner.push_back(linkTo("data/link", "/data/orders-0"));
    for (const char* const format : {"ustar", "zip"}) {
        ArchiveMember member{"mail/inner.tar.gz"};
        member.bytes = test::packed(inner, "pax", "gzip");
        auto tree = readBytes(test::packed({member, file("mail/letter.txt", "see there")}, format));
        QVERIFY(tree);
        QCOMPARE(core::innerArchives(tree.value()).size(), std::size_t{1});
        const auto opened = core::openInnerArchives(tree.value(), {});
        QVERIFY(opened);
        QCOMPARE(opened.value(), std::size_t{1});
        const std::string log = "data/orders-0/00000000000000000000.log";
        QVERIFY(test::sameBytes(tree.value().open("mail/inner.tar.gz/" + log).value().bytes(), inner[0].bytes));
        QCOMPARE(contentIn(tree.value(), "mail/letter.txt"), std::string("see there"));
        QVERIFY(tree.value().open("mail/inner.tar.gz/data/link/00000000000000000000.index"));
        QCOMPARE(core::openInnerArchives(tree.value(), {}).value(), std::size_t{0});
    }
}

void TestIoArchive::aSinglePackedFileIsThatFile()
{
    // What gzip makes of one file: an archive of tar would have a header.
    const test::ByteVector bytes = noise(100'000, 7);
    const QTemporaryDir dir;
    const std::string path = dir.filePath(QStringLiteral("00000000000000000042.log")).toStdString();
    test::writeFile(path, bytes);
    QCOMPARE(std::system(fmt::format("gzip -k '{}'", path).c_str()), 0);
    const auto tree = core::readArchive(core::FileContent::ofMemory(test::readFile(path + ".gz")), path + ".gz", {});
    QVERIFY(tree);
    QVERIFY(!tree.value().damage());
    QVERIFY(test::sameBytes(tree.value().open("00000000000000000042.log").value().bytes(), bytes));
    QCOMPARE(namesIn(tree.value(), ""), std::string("00000000000000000042.log "));
}

void TestIoArchive::gzipMembersMayEndAnywhere()
{
    const Members members = {file("a", "first"), file("b", "second")};
    const test::ByteVector tar = test::packed(members, "ustar");
    const auto named = [](core::Bytes part, std::size_t nameBytes) {
        test::ByteVector member = core::compressGzip(part);
        member[3] = std::byte{8}; // FNAME
        member.insert(member.begin() + 10, nameBytes + 1, std::byte{'n'});
        member[10 + nameBytes] = std::byte{0};
        return member;
    };
    // Input arrives in blocks of 1 MiB. One ends in each byte of a trailer and of the next header.
    const test::ByteVector second = named(core::Bytes(tar).subspan(1000), 4);
    const test::ByteVector empty = named({}, 2000);
    for (std::size_t shift = 0; shift < 28; ++shift) {
        test::ByteVector bytes;
        while (bytes.size() < (1U << 20) - 5000) {
            bytes.insert(bytes.end(), empty.begin(), empty.end());
        }
        const core::Bytes head = core::Bytes(tar).first(1000);
        for (const auto& member :
             {named(head, (1U << 20) + 10 - shift - bytes.size() - named(head, 0).size()), second}) {
            bytes.insert(bytes.end(), member.begin(), member.end());
        }
        const auto tree = readBytes(bytes);
        QVERIFY(tree && !tree.value().damage());
        compare(tree.value(), members, true);
    }
}

void TestIoArchive::limitsAreNamed()
{
    Members members;
    for (int i = 0; i < 50; ++i) {
        members.push_back(file(fmt::format("dir/file-{}", i), "x"));
    }
    const auto refusal = [&](const char* format, const char* filter, const core::ArchiveLimits& limits) {
        const auto tree = readBytes(test::packed(members, format, filter), limits);
        return tree ? std::string() : fmt::format("{} {}", static_cast<int>(tree.error().code), tree.error().detail);
    };
    core::ArchiveLimits limits;
    limits.members = 51;
    QCOMPARE(refusal("ustar", "", limits), std::string());
    limits.members = 50;
    QCOMPARE(refusal("ustar", "", limits),
             std::string("2 cannot open case: it contains too many files and directories (the limit is 50)"));
    limits = {};
    limits.nameBytes = 100;
    QCOMPARE(refusal("zip", "", limits),
             std::string("2 cannot open case: it contains names that are too long (the limit is 100)"));
    limits = {};
    limits.unpackedBytes = 49;
    QCOMPARE(refusal("ustar", "gzip", limits),
             std::string("2 cannot open case: it expands to too many bytes (the limit is 49)"));
    QCOMPARE(refusal("zip", "", limits),
             std::string("2 cannot open case: it expands to too many bytes (the limit is 49)"));
    QCOMPARE(refusal("ustar", "", limits), std::string()); // nothing is unpacked
    limits = {};
    limits.ratio = 10;
    limits.ratioFrom = 1000;
    members = {{"bomb"}};
    members[0].bytes.assign(1'000'000, std::byte{'a'});
    for (const char* const filter : {"gzip", "zstd", "bzip2"}) {
        QCOMPARE(refusal("ustar", filter, limits),
                 std::string("2 cannot open case: it expands to more than 10 times its size"));
    }
    QCOMPARE(refusal("zip", "", limits), std::string("2 cannot open case: it expands to more than 10 times its size"));
    // One hole of eight exabytes, as a PAX header can state it.
    limits = {};
    members[0].bytes.assign(512, std::byte{'a'});
    test::ByteVector hole = test::packed(members, "gnutar");
    const std::string size("\x80\0\0\0\x7f\xff\xff\xff\xff\xff\xf0\0", 12);
    std::ranges::transform(size, hole.begin() + 124, [](char c) { return static_cast<std::byte>(c); });
    unsigned sum = 0;
    for (std::size_t i = 0; i < 512; ++i) {
        sum += i >= 148 && i < 156 ? unsigned{' '} : std::to_integer<unsigned>(hole[i]);
    }
    std::ranges::transform(fmt::format("{:06o}", sum), hole.begin() + 148,
                           [](char c) { return static_cast<std::byte>(c); });
    hole[154] = std::byte{0};
    const auto cut = readBytes(hole);
    QVERIFY(cut);
    QVERIFY(cut.value().damage().has_value());
    QVERIFY(entryIn(cut.value(), "", "bomb")->size < 20'000);
}

void TestIoArchive::cutAnywhere_data()
{
    QTest::addColumn<QString>("format");
    QTest::addColumn<QString>("filter");
    QTest::newRow("tar") << QStringLiteral("ustar") << QString();
    QTest::newRow("pax") << QStringLiteral("pax") << QString();
    for (const char* const filter : {"gzip", "zstd", "xz", "bzip2", "lz4"}) {
        QTest::newRow(filter) << QStringLiteral("ustar") << QString::fromLatin1(filter);
    }
    QTest::newRow("zip") << QStringLiteral("zip") << QString();
    QTest::newRow("stored zip") << QStringLiteral("zip0") << QString();
}

void TestIoArchive::cutAnywhere()
{
    QFETCH(QString, format);
    QFETCH(QString, filter);
    Members members = sample();
    members[0].bytes.resize(3000);
    const test::ByteVector whole = test::packed(members, format.toStdString(), filter.toStdString());
    std::size_t told = 0;
    for (std::size_t keep = 0; keep < whole.size(); keep += keep < 8000 ? 7 : 601) {
        const test::ByteVector cut(whole.begin(), whole.begin() + static_cast<std::ptrdiff_t>(keep));
        for (const bool stream : {false, true}) {
            const auto tree = stream ? readStream(cut) : readBytes(cut);
            if (!tree) {
                QVERIFY2(!tree.error().detail.empty(), "a sentence");
                ++told;
                continue;
            }
            // In a stream nothing tells a tar that was cut between two members from a whole one.
            const bool quiet = !tree.value().damage();
            told += quiet ? 0 : 1;
            const bool between = stream && format != QStringLiteral("zip");
            compare(tree.value(), members, quiet && !between);
            if (QTest::currentTestFailed()) {
                qWarning("kept %zu of %zu, stream %d", keep, whole.size(), stream);
                return;
            }
        }
    }
    QVERIFY(told > 100);
}

void TestIoArchive::aDamagedMemberDoesNotHideTheNext()
{
    const Members members = {file("a", "first"), file("b", "second"), file("c", "third")};
    test::ByteVector bytes = test::packed(members, "ustar");
    bytes[1024 + 10] = std::byte{'x'}; // in the header of b: its checksum is wrong now
    const auto tree = readBytes(bytes);
    QVERIFY(tree);
    QCOMPARE(contentIn(tree.value(), "a"), std::string("first"));
    QCOMPARE(contentIn(tree.value(), "c"), std::string("third"));
    QVERIFY(!tree.value().open("b"));
    QVERIFY(tree.value().damage().has_value());
    QVERIFY(tree.value().damage()->detail.starts_with("case is corrupt: "));
    QVERIFY(tree.value().damage()->filePos >= 1024 && tree.value().damage()->filePos <= 1536);
}

void TestIoArchive::aWrongSumInAZipIsTold()
{
    Members members = {file("a", "first"), file("b", "second")};
    members[0].bytes = noise(5000, 9);
    test::ByteVector bytes = test::packed(members, "zip");
    bytes[2000] ^= std::byte{1}; // in the data of a, which doesn't get shorter when it is packed
    const auto tree = readBytes(bytes);
    QVERIFY(tree);
    QCOMPARE(contentIn(tree.value(), "b"), std::string("second"));
    QVERIFY(tree.value().damage().has_value());
    QVERIFY2(tree.value().damage()->detail.starts_with("case: a cannot be extracted: "),
             tree.value().damage()->detail.c_str());
}

void TestIoArchive::whatIsNoArchiveIsRefused()
{
    for (const test::ByteVector& bytes :
         {test::ByteVector(), test::ByteVector(5000), noise(5000, 5), test::ofText("PK"), test::ofText("BZ")}) {
        const auto tree = readBytes(bytes);
        QVERIFY(!tree);
        QCOMPARE(tree.error().code, core::Errc::Unsupported);
        QVERIFY(tree.error().detail.starts_with("case is not a supported archive"));
    }
    for (const char* const head : {"\x1f\x8b\x08 nonsense", "BZh9 nonsense", "PK\x03\x04 nonsense"}) {
        const auto tree = readBytes(test::ofText(head));
        QVERIFY(!tree);
        QVERIFY(tree.error().code == core::Errc::Io);
    }
}

void TestIoArchive::stopsWhenAsked()
{
    Members members = sample();
    members[0].bytes = noise(4 << 20, 4);
    for (const char* const filter : {"", "gzip"}) {
        const core::FileContent archive = core::FileContent::ofMemory(test::packed(members, "ustar", filter));
        std::stop_source stop;
        std::uint64_t last = 0;
        core::RunContext context{stop.get_token(), [&](std::uint64_t done, std::uint64_t total) {
                                     QVERIFY(done >= last && done <= total);
                                     QCOMPARE(total, archive.size());
                                     last = done;
                                     if (done > total / 3) {
                                         stop.request_stop();
                                     }
                                 }};
        const auto tree = core::readArchive(archive, "case", context);
        QVERIFY(!tree);
        QCOMPARE(tree.error().code, core::Errc::Cancelled);
        QVERIFY(last > 0);
    }
}

QTEST_GUILESS_MAIN(TestIoArchive)
#include "tst_io_archive.moc"
