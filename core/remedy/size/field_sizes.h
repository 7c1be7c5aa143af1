#pragma once
// Which top-level fields of JSON values take the bytes, estimated from a sample of each size class.

#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "core/base/byte_cursor.h"
#include "core/remedy/size/size_classes.h"

namespace core {

struct FieldShare {
    std::string name = {};
    double share = 0; // of the size of the records, from 0 to 1
};

class FieldSizes {
public:
    FieldSizes();
    FieldSizes(const FieldSizes&) = delete;
    FieldSizes& operator=(const FieldSizes&) = delete;
    ~FieldSizes();

    void add(Bytes value, std::uint64_t recordBytes);
    /// Among the records of this size class and above. Nothing if none of the sample is a JSON object.
    std::optional<FieldShare> largestField(std::size_t fromClass) const;
    /// The share of all records that is the "schema" beside a "payload", as Kafka Connect's JsonConverter writes them.
    double connectSchemaShare() const;

private:
    struct Parser;
    struct Sample {
        std::uint64_t recordsSeen = 0;
        std::uint64_t recordBytes = 0;
        std::map<std::string, std::uint64_t, std::less<>> fieldBytes = {};
    };

    void addFields(Sample& sample, Bytes value, std::uint64_t weight);

    std::unique_ptr<Parser> parser_;
    std::array<Sample, kSizeClasses> samples_;
};

} // namespace core
