#include "core/records/compare/diff_input.h"

#include <algorithm>
#include <charconv>

namespace core {

namespace {

Offset firstOffsetByName(const std::string& file)
{
    const FileName name = parseFileName(file);
    return name.kind == FileKind::Log ? name.base.value_or(Offset{0}) : Offset{0};
}

Result<DiffSide> sideOfReplica(const PartitionDir& replica, const std::string& file)
{
    const auto shared = std::make_shared<const PartitionDir>(replica);
    DiffSide side{.name = brokerNameOfReplica(replica), .dir = replica.dir};
    const auto add = [&](const DirEntry& entry) {
        side.files.push_back({entry.name, firstOffsetByName(entry.name), entry.size,
                              [shared, name = entry.name] { return openFile(*shared, name); }});
    };

    if (file.empty()) {
        std::ranges::for_each(replica.segments, add, &Segment::log);
        side.partition = shared;
        return side;
    }
    Result<FileContent> content = openFile(replica, file);
    RETURN_IF_ERROR(content);
    side.files.push_back({file, firstOffsetByName(file), content.value().size(), [content] { return content; }});
    return side;
}

} // namespace

std::optional<bool> haveSameTopicId(const DiffInput& input)
{
    const auto hasId = [](const DiffSide& side) {
        return side.partition != nullptr && side.partition->metadata && !side.partition->metadata->fault;
    };
    if (!std::ranges::all_of(input.sides, hasId)) {
        return std::nullopt;
    }
    return input.sides[kLeftSide].partition->metadata->topicId == input.sides[kRightSide].partition->metadata->topicId;
}

Text brokerNameOfReplica(const PartitionDir& replica)
{
    for (const char* const key : {"node.id", "broker.id"}) {
        const std::string* const text = replica.root->meta ? replica.root->meta->find(key) : nullptr;
        std::int32_t node = 0;
        if (text != nullptr && std::from_chars(text->data(), text->data() + text->size(), node).ec == std::errc()) {
            return sentence(TR("Broker %1"), {arg::number(node)});
        }
    }
    return {};
}

Result<PartitionDir> partitionToCompare(const Opened& other, const std::string& dir)
{
    return glancePartition(other.directory, other.partitionDir.empty() ? dir : other.partitionDir);
}

Result<DiffInput> diffOfReplicas(const PartitionDir& left, const PartitionDir& right, std::array<std::string, 2> files)
{
    auto& [leftFile, rightFile] = files;
    if (rightFile.empty()) {
        rightFile = leftFile;
    } else if (leftFile.empty() || parseFileName(leftFile).kind != parseFileName(rightFile).kind) {
        leftFile = rightFile;
    }

    DiffInput input{.kind = leftFile.empty() ? FileKind::Log : parseFileName(leftFile).kind};
    for (const std::size_t side : kBothSides) {
        const PartitionDir& replica = side == kLeftSide ? left : right;
        // A replica that rolls at other offsets has the same batches in segments of other names.
        const auto isNamesake = [&](const NamedFile& each) { return each.entry.name == files[side]; };
        const bool takesWholeLog = input.kind == FileKind::Log && std::ranges::none_of(replica.files, isNamesake);
        ASSIGN_OR_RETURN(DiffSide made, sideOfReplica(replica, takesWholeLog ? std::string() : files[side]));
        input.sides[side] = std::move(made);
    }

    auto& [own, other] = input.sides;
    if (own.name.empty() || other.name.empty() || own.name == other.name) {
        own.name = sentence(TR("This copy"));
        other.name = sentence(TR("The other copy"));
    }
    for (DiffSide& side : input.sides) {
        side.onlyHere = sentence(TR("Only on %1"), {arg::afterComma(side.name)});
    }
    return input;
}

DiffInput diffOfChange(const std::string& file, const FileContent& before, const FileContent& after)
{
    const auto sideOf = [&file](const char* name, const char* onlyHere, const FileContent& content) {
        const DiffFile whole{file, firstOffsetByName(file), content.size(),
                             [content] { return Result<FileContent>(content); }};
        return DiffSide{.name = sentence(name), .onlyHere = sentence(onlyHere), .files = {whole}};
    };
    return {.kind = parseFileName(file).kind,
            .sides = {sideOf(TR("Before"), TR("Only before"), before), sideOf(TR("After"), TR("Only after"), after)}};
}

} // namespace core
