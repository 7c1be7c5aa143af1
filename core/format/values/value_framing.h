#pragma once
// What serializers put around a payload to name its schema (schemas 1).

#include <vector>

#include "core/format/values/schema_decoder.h"

namespace core {

/// A guess from the headers and the first bytes: a bare payload can start like any framing.
struct Framing {
    FramingKind kind = FramingKind::None;
    bool inHeader = false;
    bool unlikely = false;  // a bare payload is more probable
    Bytes bytes = {};       // the payload, or the header's value
    std::size_t length = 0; // of `bytes`, up to the end of the schema's name
    std::optional<std::int32_t> id = {};
    Bytes key = {};                // instead of an ID: a GUID, or a fingerprint
    std::string_view message = {}; // of Protobuf, from a header
    bool json = false;             // Avro in its JSON encoding
    bool packed = false;           // see unpack()

    bool namesSchema() const { return id || !key.empty(); }
};

/// "AWS Glue"; empty for Confluent's, which is the usual one.
std::string_view framingName(FramingKind kind);

Framing framingOf(const Record& record, RecordPart part, Bytes payload);
/// False only if framingOf() finds none. It is much quicker, for filters that ask about every record.
bool mayHaveFraming(const Record& record, Bytes payload);
/// The same for the framings that are in the headers. All others have a byte that is no text among their first four.
bool mayHaveFramingHeader(const Record& record);

struct Unpacked {
    std::vector<std::byte> bytes = {};
    // Only of a container file.
    std::string_view schema = {};
    std::optional<std::uint64_t> objects = {};
    // If it fails.
    Decoding::State state = Decoding::State::Decoded;
    Text why = {};
};

/// The compressed payload of Glue, or the objects of all blocks of an Avro container file.
Unpacked unpack(const Framing& framing);

} // namespace core
