#include "core/records/statistics/outliers.h"

#include <algorithm>
#include <cstring>

#include "core/base/hash.h"

namespace core {

namespace {

constexpr std::size_t kMostShapes = 256;
constexpr std::size_t kMostComparedProducers = 4096;
constexpr std::size_t kMostExamples = 5;
constexpr std::size_t kMostLookedAt = 256; // bytes at the start of a key or value
constexpr std::size_t kUuidTextBytes = 36;
constexpr std::uint32_t kMostSchemaId = 10'000'000;
constexpr std::uint64_t kLeastRecords = 200;
constexpr std::uint64_t kOverwhelming = 990; // per mille of all records
constexpr std::uint64_t kFew = 10;           // the same, at most, of an outlier
constexpr std::uint64_t kNearlyAll = 998;    // the others, where one deviation is enough
constexpr std::int64_t kOffsetsAfter = 100;  // that the log went on as before

bool isUuid(Bytes bytes)
{
    if (bytes.size() != kUuidTextBytes) {
        return false;
    }
    for (std::size_t i = 0; i < bytes.size(); ++i) {
        const auto c = static_cast<char>(bytes[i]);
        const bool dash = i == 8 || i == 13 || i == 18 || i == 23;
        const bool hex = (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f') || (c >= 'A' && c <= 'F');
        if (dash ? c != '-' : !hex) {
            return false;
        }
    }
    return true;
}

/// Whether all of these bytes are printable ASCII. There are at least as many as a Block has.
template <class Block>
bool isPrintable(Bytes bytes)
{
    const auto aboveSpace = [&](std::size_t pos) {
        Block block;
        std::memcpy(&block, bytes.data() + pos, sizeof block);
        return block - ' ';
    };
    Block highest = aboveSpace(bytes.size() - sizeof(Block));
    for (std::size_t pos = 0; pos + sizeof(Block) < bytes.size(); pos += sizeof(Block)) {
        const Block next = aboveSpace(pos);
        highest = next > highest ? next : highest;
    }
    const auto found = highest > '~' - ' ';
    std::array<std::uint64_t, 2> words = {};
    std::memcpy(words.data(), &found, sizeof found);
    return (words[0] | words[1]) == 0;
}

using Block16 [[gnu::vector_size(16)]] = std::uint8_t;
using Block8 [[gnu::vector_size(8)]] = std::uint8_t;

/// Of at least 8 bytes.
bool startsPrintable(Bytes bytes)
{
    return bytes.size() >= 16 ? isPrintable<Block16>(bytes.first(std::min(bytes.size(), kMostLookedAt)))
                              : isPrintable<Block8>(bytes);
}

/// UTF-8 without control characters but blanks, at the start at least.
bool isText(Bytes bytes)
{
    const std::size_t end = std::min(bytes.size(), kMostLookedAt);
    if (end >= 8 && startsPrintable(bytes)) {
        return true;
    }
    for (std::size_t i = 0; i < end;) {
        if (i + 8 <= end && isPrintable<Block8>(bytes.subspan(i, 8))) {
            i += 8;
            continue;
        }
        const auto lead = static_cast<std::uint8_t>(bytes[i]);
        const std::size_t length = lead < 0x80                   ? 1
                                   : lead >= 0xc2 && lead < 0xe0 ? 2
                                   : lead >= 0xe0 && lead < 0xf0 ? 3
                                   : lead >= 0xf0 && lead < 0xf5 ? 4
                                                                 : 0;
        const bool control = lead < 0x20 && lead != '\t' && lead != '\n' && lead != '\r';
        if (length == 0 || control || lead == 0x7f) {
            return false;
        }
        for (std::size_t follow = 1; follow < length; ++follow) {
            if (i + follow >= bytes.size()) {
                return false;
            }
            if ((static_cast<std::uint8_t>(bytes[i + follow]) & 0xc0) != 0x80) {
                return false;
            }
        }
        i += length;
    }
    return true;
}

bool isJson(Bytes bytes)
{
    const auto first = static_cast<char>(bytes.front());
    const auto last = static_cast<char>(bytes.back());
    return (first == '{' && last == '}') || (first == '[' && last == ']');
}

/// A hash of the name of the first field of an object; 0 where it cannot be seen at once.
std::uint32_t firstFieldOf(Bytes bytes)
{
    const auto* const data = reinterpret_cast<const char*>(bytes.data());
    const std::string_view start(data, std::min(bytes.size(), kMostLookedAt));
    const std::size_t open = start[1] == '"' ? 1 : start.find_first_not_of(" \t\r\n", 1);
    if (start.front() != '{' || open == std::string_view::npos || start[open] != '"') {
        return 0;
    }
    const std::size_t close = start.find('"', open + 1);
    if (close == std::string_view::npos) {
        return 0;
    }
    return static_cast<std::uint32_t>(hashOf(bytes.subspan(open, close - open)));
}

bool isBinary(ShapeKind kind)
{
    return kind == ShapeKind::Bytes4 || kind == ShapeKind::Bytes8 || kind == ShapeKind::Bytes16 ||
           kind == ShapeKind::Binary;
}

/// Whether records of one shape may well be of the same making as those of the other.
bool fits(const Shape& theirs, const Shape& others, bool isValue)
{
    if (theirs == others || others.kind == ShapeKind::Mixed || theirs.kind == ShapeKind::Mixed ||
        theirs.kind == ShapeKind::Short) {
        return true;
    }
    if (isValue && theirs.kind == ShapeKind::Null) {
        return true; // a tombstone
    }
    // Binary values of any length are now and then of one of these.
    return isBinary(theirs.kind) && others.kind == ShapeKind::Binary;
}

template <class Value>
struct Majority {
    Value value = {};
    std::uint64_t share = 0; // per mille
};

/// The value that most records have, by batches that have it throughout.
template <class Value, class Of>
Majority<Value> majorityOf(const ShapeCounter& counter, Of of)
{
    std::map<Value, std::uint64_t> records;
    for (const auto& [shape, count] : counter.counts()) {
        records[of(shape)] += count.records;
    }
    const auto most = std::ranges::max_element(records, {}, [](const auto& each) { return each.second; });
    if (most == records.end() || counter.records() == 0) {
        return {};
    }
    return {most->first, most->second * 1000 / counter.records()};
}

} // namespace

Shape shapeOf(const std::optional<Bytes>& bytes)
{
    if (!bytes) {
        return {ShapeKind::Null};
    }
    if (bytes->size() < 4) {
        return {ShapeKind::Short};
    }
    if (isText(*bytes)) {
        if (isJson(*bytes)) {
            return {ShapeKind::Json, firstFieldOf(*bytes)};
        }
        return {isUuid(*bytes) ? ShapeKind::Uuid : ShapeKind::Text};
    }
    switch (bytes->size()) {
    case 4:
        return {ShapeKind::Bytes4};
    case 8:
        return {ShapeKind::Bytes8};
    case 16:
        return {ShapeKind::Bytes16};
    default:
        break;
    }
    if (bytes->size() > 5 && bytes->front() == std::byte{0}) {
        const auto id = loadBe<std::uint32_t>(bytes->data() + 1);
        if (id > 0 && id <= kMostSchemaId) {
            return {ShapeKind::SchemaId, id};
        }
    }
    return {ShapeKind::Binary};
}

void ShapeCounter::beginBatch()
{
    batch_ = {};
    batchRecords_ = 0;
}

[[gnu::noinline]] void ShapeCounter::joinAny(Shape& shape, std::optional<Bytes> bytes, JsonStart& last)
{
    shape = shape == shapeOf(bytes) ? shape : Shape{ShapeKind::Mixed};
    if (shape.kind != ShapeKind::Json || bytes->size() < sizeof last.bytes || !textOf(*bytes).starts_with("{\"")) {
        return;
    }
    if (const std::size_t close = textOf(*bytes).find('"', 2); close < sizeof last.bytes) {
        last = {{}, {}, shape.mark};
        std::memcpy(last.bytes.data(), bytes->data(), close + 1);
        std::memset(last.mask.data(), 0xff, close + 1);
    }
}

/// The usual case, printable ASCII like the one before, costs no call.
inline void ShapeCounter::join(Shape& shape, const std::optional<Bytes>& bytes, JsonStart& last)
{
    if (!bytes) {
        shape = shape.kind == ShapeKind::Null ? shape : Shape{ShapeKind::Mixed};
        return;
    }
    const Bytes text = *bytes;
    bool alike = false;
    if (shape.kind == ShapeKind::Text) {
        alike = text.size() >= 8 && text.size() != kUuidTextBytes && !isJson(text);
    } else if (shape.kind == ShapeKind::Json && text.size() >= sizeof last.bytes) {
        std::array<std::uint64_t, 2> start = {};
        std::memcpy(start.data(), text.data(), sizeof start);
        alike = (start[0] & last.mask[0]) == last.bytes[0] && (start[1] & last.mask[1]) == last.bytes[1] &&
                last.mark == shape.mark && text.back() == std::byte{'}'};
    }
    if (alike ? !startsPrintable(text) : shape.kind != ShapeKind::Mixed) {
        joinAny(shape, text, last);
    }
}

void ShapeCounter::add(const Record& record)
{
    std::uint64_t headers = 0;
    for (const RecordHeader& each : record.headers) {
        headers = hashOf(headers, hashOf(each.key)) | 1;
    }
    if (batchRecords_++ == 0) {
        batch_ = {shapeOf(record.key), shapeOf(record.value), headers, false};
        example_.keyBytes = record.key ? record.key->size() : 0;
        example_.valueBytes = record.value ? record.value->size() : 0;
        return;
    }
    join(batch_.key, record.key, keyStart_);
    join(batch_.value, record.value, valueStart_);
    if (batch_.headers != headers) {
        batch_.headers = 0;
        batch_.mixedHeaders = true;
    }
}

void ShapeCounter::endBatch(const BatchHeader& header, Offset first)
{
    if (batchRecords_ == 0) {
        return;
    }
    records_ += batchRecords_;
    last_ = std::max(last_, header.lastOffset);
    if (Count* const count = countOf(batch_)) {
        ++count->batches;
        count->records += batchRecords_;
        count->last = std::max(count->last, header.lastOffset);
        if (count->examples.size() < kMostExamples) {
            example_.first = first;
            example_.last = header.lastOffset;
            example_.producerId = header.producerId;
            count->examples.push_back(example_);
        }
    }
    if (header.producerId >= 0) {
        noteProducer(header.producerId, batch_);
    }
}

void ShapeCounter::noteProducer(std::int64_t producerId, const std::optional<BatchShape>& shape)
{
    const auto [known, isNew] = producers_.emplace(producerId, shape);
    if (!isNew && known->second != shape) {
        known->second.reset();
    }
    if (producers_.size() > kMostComparedProducers) {
        producersFull_ = true;
        producers_.clear();
    }
}

ShapeCounter::Count* ShapeCounter::countOf(const BatchShape& shape)
{
    if (full_) {
        return nullptr;
    }
    Count& count = counts_[shape];
    if (counts_.size() > kMostShapes) {
        full_ = true;
        counts_.clear();
        return nullptr;
    }
    return &count;
}

void ShapeCounter::merge(const ShapeCounter& other)
{
    records_ += other.records_;
    last_ = std::max(last_, other.last_);
    if (other.full_) {
        full_ = true;
        counts_.clear();
    }
    for (const auto& [shape, theirs] : other.counts_) {
        if (Count* const count = countOf(shape)) {
            count->batches += theirs.batches;
            count->records += theirs.records;
            count->last = std::max(count->last, theirs.last);
            for (const Example& each : theirs.examples) {
                if (count->examples.size() < kMostExamples) {
                    count->examples.push_back(each);
                }
            }
        }
    }
    producersFull_ = producersFull_ || other.producersFull_;
    for (const auto& [producer, shape] : other.producers_) {
        noteProducer(producer, shape);
    }
}

bool ShapeCounter::onlyIn(std::int64_t producerId, const BatchShape& shape) const
{
    const auto known = producers_.find(producerId);
    return !producersFull_ && known != producers_.end() && known->second == shape;
}

std::vector<Outlier> outliersOf(const ShapeCounter& counter)
{
    std::vector<Outlier> outliers;
    if (counter.full() || counter.records() < kLeastRecords) {
        return outliers;
    }
    const auto key = majorityOf<Shape>(counter, [](const BatchShape& shape) { return shape.key; });
    const auto value = majorityOf<Shape>(counter, [](const BatchShape& shape) { return shape.value; });
    const auto headers = majorityOf<std::pair<bool, std::uint64_t>>(
        counter, [](const BatchShape& shape) { return std::pair(shape.mixedHeaders, shape.headers); });
    for (const auto& [shape, count] : counter.counts()) {
        if (count.records * 1000 > kFew * counter.records()) {
            continue;
        }
        Outlier outlier{shape, count.batches, count.records, count.examples};
        if (key.share >= kOverwhelming && !fits(shape.key, key.value, false)) {
            outlier.deviations.push_back({Deviation::Of::Key, shape.key, key.value, key.share});
        }
        if (value.share >= kOverwhelming && !fits(shape.value, value.value, true)) {
            outlier.deviations.push_back({Deviation::Of::Value, shape.value, value.value, value.share});
        }
        if (headers.share >= kOverwhelming && !headers.value.first && !shape.mixedHeaders &&
            shape.headers != headers.value.second) {
            outlier.deviations.push_back({Deviation::Of::Headers, {}, {}, headers.share});
        }
        const bool onceOnly = counter.last() - count.last >= kOffsetsAfter;
        if (outlier.deviations.empty() ||
            (outlier.deviations.size() == 1 && (!onceOnly || outlier.deviations.front().share < kNearlyAll))) {
            continue;
        }
        const std::int64_t producer = count.examples.front().producerId;
        outlier.producerOnlyHere = producer >= 0 && counter.onlyIn(producer, shape);
        outliers.push_back(std::move(outlier));
    }
    std::ranges::sort(outliers, {}, [](const Outlier& each) { return each.examples.front().first; });
    return outliers;
}

std::string shapeName(const Shape& shape)
{
    return english(shapeText(shape));
}

Text shapeText(const Shape& shape)
{
    switch (shape.kind) {
    case ShapeKind::Null:
        return sentence(TR("null"));
    case ShapeKind::Short:
        return sentence(TR("up to 3 bytes"));
    case ShapeKind::SchemaId:
        return sentence(TR("schema id %1"), {arg::number(shape.mark)});
    case ShapeKind::Json:
        return sentence(TR("JSON"));
    case ShapeKind::Uuid:
        return sentence(TR("a UUID"));
    case ShapeKind::Text:
        return sentence(TR("text"));
    case ShapeKind::Bytes4:
        return sentence(TR("4 bytes"));
    case ShapeKind::Bytes8:
        return sentence(TR("8 bytes"));
    case ShapeKind::Bytes16:
        return sentence(TR("16 bytes"));
    case ShapeKind::Binary:
        return sentence(TR("binary"));
    case ShapeKind::Mixed:
        break;
    }
    return sentence(TR("mixed"));
}

} // namespace core
