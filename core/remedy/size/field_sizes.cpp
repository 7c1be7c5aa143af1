#include "core/remedy/size/field_sizes.h"

#include <algorithm>
#include <bit>
#include <simdjson.h>

namespace core {

namespace {

constexpr std::uint64_t kSamplesPerDoubling = 64;
constexpr std::size_t kLargestSampledValue = std::size_t{2} << 20; // the parser takes about 15 times as much
constexpr std::size_t kMostFieldNames = 256;                       // an object can have IDs as its names
constexpr std::size_t kLongestFieldName = 100;
constexpr std::size_t kBytesAroundField = 4; // two quotes, a colon and a comma

} // namespace

struct FieldSizes::Parser {
    simdjson::dom::parser json;
};

FieldSizes::FieldSizes()
    : parser_(std::make_unique<Parser>())
{
}

FieldSizes::~FieldSizes() = default;

void FieldSizes::add(Bytes value, std::uint64_t recordBytes)
{
    // The sample thins out as the class grows. Each record in it stands for those that were skipped.
    Sample& sample = samples_[sizeClassOf(recordBytes)];
    const std::uint64_t stride = std::max<std::uint64_t>(std::bit_floor(sample.recordsSeen) / kSamplesPerDoubling, 1);
    // The stride is a power of two, so the mask gives the remainder.
    if ((sample.recordsSeen++ & (stride - 1)) != 0) {
        return;
    }

    sample.recordBytes += recordBytes * stride;
    if (textOf(value).starts_with('{') && value.size() <= kLargestSampledValue) {
        addFields(sample, value, stride);
    }
}

void FieldSizes::addFields(Sample& sample, Bytes value, std::uint64_t weight)
{
    // parse() copies its input, so nothing is read past the end of a mapped file.
    const std::string_view text = textOf(value);
    simdjson::dom::object object;
    if (parser_->json.parse(text.data(), text.size()).get(object) != simdjson::SUCCESS) {
        return;
    }

    for (const simdjson::dom::key_value_pair field : object) {
        auto known = sample.fieldBytes.find(field.key);
        if (known == sample.fieldBytes.end()) {
            if (sample.fieldBytes.size() == kMostFieldNames || field.key.size() > kLongestFieldName) {
                continue;
            }
            known = sample.fieldBytes.emplace(field.key, 0).first;
        }
        known->second += (field.key.size() + simdjson::minify(field.value).size() + kBytesAroundField) * weight;
    }
}

double FieldSizes::connectSchemaShare() const
{
    std::uint64_t recordBytes = 0;
    std::uint64_t schemaBytes = 0;
    for (const Sample& sample : samples_) {
        recordBytes += sample.recordBytes;
        const auto schema = sample.fieldBytes.find("schema");
        if (schema != sample.fieldBytes.end() && sample.fieldBytes.contains("payload")) {
            schemaBytes += schema->second;
        }
    }
    return schemaBytes == 0 ? 0 : std::min(static_cast<double>(schemaBytes) / static_cast<double>(recordBytes), 1.0);
}

std::optional<FieldShare> FieldSizes::largestField(std::size_t fromClass) const
{
    std::uint64_t recordBytes = 0;
    std::map<std::string_view, std::uint64_t> fieldBytes;
    for (std::size_t sizeClass = fromClass; sizeClass < kSizeClasses; ++sizeClass) {
        recordBytes += samples_[sizeClass].recordBytes;
        for (const auto& [name, bytes] : samples_[sizeClass].fieldBytes) {
            fieldBytes[name] += bytes;
        }
    }
    if (fieldBytes.empty()) {
        return std::nullopt;
    }

    const auto largest = std::ranges::max_element(fieldBytes, {}, [](const auto& entry) { return entry.second; });
    const double share = static_cast<double>(largest->second) / static_cast<double>(recordBytes);
    return FieldShare{.name = std::string(largest->first), .share = std::min(share, 1.0)};
}

} // namespace core
