// A framing is in the headers of a record, or it is a prefix of the payload: magic bytes and then the name of the
// schema. Two framings also pack the payload. Glue may compress it, and an Avro container file holds it in blocks.

#include "core/format/values/value_framing.h"

#include <algorithm>
#include <zlib.h>

#include "core/format/codec/codec.h"
#include "core/format/values/value_format.h"
#include "core/format/values/value_writer.h"

namespace core {

namespace {

struct FramingPrefix {
    FramingKind kind;
    std::string_view magic;
    std::size_t nameBytes; // after the magic
    bool isId = false;     // otherwise the name is a GUID or a fingerprint
    bool packed = false;
};

/// The first that fits counts. Apicurio's ID has 8 bytes, and begins like the ID 0, which no registry gives out.
constexpr auto kFramingPrefixes = std::to_array<FramingPrefix>({
    {.kind = FramingKind::Apicurio, .magic = {"\0\0\0\0\0", 5}, .nameBytes = 4, .isId = true},
    {.kind = FramingKind::Confluent, .magic = {"\0", 1}, .nameBytes = 4, .isId = true},
    {.kind = FramingKind::Confluent, .magic = "\x01", .nameBytes = 16},
    {.kind = FramingKind::Glue, .magic = {"\x03\0", 2}, .nameBytes = 16},
    {.kind = FramingKind::Glue, .magic = "\x03\x05", .nameBytes = 16, .packed = true},
    {.kind = FramingKind::SingleObject, .magic = "\xc3\x01", .nameBytes = 8},
    {.kind = FramingKind::Container, .magic = "Obj\x01", .nameBytes = 0, .packed = true},
});

/// By the first byte of a payload.
constexpr auto kStartsFraming = [] {
    std::array<bool, 256> starts = {};
    for (const FramingPrefix& prefix : kFramingPrefixes) {
        starts[static_cast<std::uint8_t>(prefix.magic[0])] = true;
    }
    return starts;
}();

/// `bytes` is the payload, or with `inHeader` the value of Confluent's header, which has the same form.
Framing prefixFraming(Bytes bytes, bool inHeader)
{
    Framing framing{
        .kind = inHeader ? FramingKind::Confluent : FramingKind::None, .inHeader = inHeader, .bytes = bytes};
    for (const FramingPrefix& prefix : kFramingPrefixes) {
        const std::size_t length = prefix.magic.size() + prefix.nameBytes;
        if (bytes.size() < length || textOf(bytes)[0] != prefix.magic[0] || !textOf(bytes).starts_with(prefix.magic) ||
            (inHeader && prefix.kind != FramingKind::Confluent)) {
            continue;
        }
        framing.kind = prefix.kind;
        framing.length = length;
        framing.packed = prefix.packed;
        if (prefix.isId) {
            framing.id = loadBe<std::int32_t>(&bytes[prefix.magic.size()]);
        } else {
            framing.key = bytes.subspan(prefix.magic.size(), prefix.nameBytes);
        }
        break;
    }

    // Glue's UUIDs are random ones, of version 4. Without a header, other bytes need a plausible ID or a long magic.
    const bool hasLongMagic = framing.kind == FramingKind::SingleObject || framing.kind == FramingKind::Container;
    if (framing.kind == FramingKind::Glue) {
        framing.unlikely = (framing.key[6] >> 4) != std::byte{4} || (framing.key[8] >> 6) != std::byte{2};
    } else if (!inHeader && !hasLongMagic) {
        framing.unlikely = schemaIdOf(bytes) == 0;
    }
    return framing;
}

/// Appends to `out`. `windowBits` is zlib's way to say whether the stream has a header.
Decompressed::State inflateValue(Bytes input, int windowBits, std::vector<std::byte>& out)
{
    z_stream stream = {};
    if (inflateInit2(&stream, windowBits) != Z_OK) { // NOLINT: zlib's macro has the C cast
        throw std::bad_alloc();
    }
    stream.next_in = const_cast<Bytef*>(reinterpret_cast<const Bytef*>(input.data()));
    stream.avail_in = static_cast<uInt>(input.size());

    int code = Z_OK;
    while (code == Z_OK && out.size() <= kMostDecodedBytes) {
        const std::size_t room = std::clamp<std::size_t>(stream.total_out, 1024, 1 << 20);
        out.resize(out.size() + room);
        stream.next_out = reinterpret_cast<Bytef*>(out.data() + out.size() - room);
        stream.avail_out = static_cast<uInt>(room);
        code = inflate(&stream, Z_NO_FLUSH);
        out.resize(out.size() - stream.avail_out);
    }
    inflateEnd(&stream);

    if (code == Z_STREAM_END) {
        return Decompressed::State::Whole;
    }
    return code == Z_OK ? Decompressed::State::OverLimit : Decompressed::State::Damaged;
}

/// After its magic, an Avro container file has a map of metadata and a sync marker. Blocks follow, each with a count of
/// objects, a length, the data, and the marker again.
class ContainerReader {
public:
    ContainerReader(Bytes bytes, Unpacked& into)
        : cursor_(bytes)
        , into_(into)
    {
    }

    Decompressed::State readAll()
    {
        constexpr std::size_t kSyncBytes = 16;
        const std::optional<Bytes> sync = readMetadata() ? cursor_.read(kSyncBytes) : std::nullopt;
        Decompressed::State state = sync ? Decompressed::State::Whole : Decompressed::State::Damaged;

        std::uint64_t objects = 0;
        while (state == Decompressed::State::Whole && !cursor_.atEnd()) {
            const std::int64_t count = cursor_.readVarlong().value_or(-1);
            const std::optional<Bytes> block = readSized();
            if (count < 0 || !block || textOf(cursor_.read(kSyncBytes).value_or(Bytes())) != textOf(*sync)) {
                return Decompressed::State::Damaged;
            }

            // The count comes from the data, and must not overflow the sum.
            objects += std::min<std::uint64_t>(static_cast<std::uint64_t>(count), std::uint64_t{1} << 32);
            state = addBlock(*block);
        }
        into_.objects = objects;
        return state;
    }

    std::string_view codec() const { return codec_; }

private:
    std::optional<Bytes> readSized()
    {
        return cursor_.read(static_cast<std::size_t>(cursor_.readVarlong().value_or(-1)));
    }

    /// The map has Avro's blocks of entries, up to a count of 0. After a negative count comes the size of the block.
    bool readMetadata()
    {
        std::optional<std::int64_t> count;
        while ((count = cursor_.readVarlong()) && *count != 0 && (*count > 0 || cursor_.readVarlong())) {
            for (std::int64_t left = *count; left != 0; left += left < 0 ? 1 : -1) {
                const std::optional<Bytes> name = readSized();
                const std::optional<Bytes> value = readSized();
                if (!name || !value) {
                    return false;
                }
                into_.schema = textOf(*name) == "avro.schema" ? textOf(*value) : into_.schema;
                codec_ = textOf(*name) == "avro.codec" ? textOf(*value) : codec_;
            }
        }
        return count == 0;
    }

    Decompressed::State addBlock(Bytes block)
    {
        constexpr std::size_t kSnappyChecksumBytes = 4;
        if (into_.bytes.size() > kMostDecodedBytes) {
            return Decompressed::State::OverLimit;
        }
        if (codec_ == "deflate") {
            return inflateValue(block, -MAX_WBITS, into_.bytes);
        }

        // Avro puts a checksum after snappy's data. The codecs are called as for a batch of the current format.
        constexpr std::int8_t kBatchMagic = 2;
        std::vector<std::byte> plain;
        Decompressed::State state = Decompressed::State::Whole;
        if (codec_ == "snappy" || codec_ == "zstandard") {
            const bool snappy = codec_ == "snappy";
            block = block.first(block.size() - std::min(block.size(), snappy ? kSnappyChecksumBytes : 0));
            const std::size_t limit = kMostDecodedBytes - into_.bytes.size();
            state = decompress(snappy ? CodecId::Snappy : CodecId::Zstd, kBatchMagic, block, limit, plain).state;
            block = plain;
        } else if (codec_ != "null") {
            return Decompressed::State::UnknownCodec;
        }
        into_.bytes.insert(into_.bytes.end(), block.begin(), block.end());
        return state;
    }

    ByteCursor cursor_;
    Unpacked& into_;
    std::string_view codec_ = "null";
};

} // namespace

std::string_view framingName(FramingKind kind)
{
    switch (kind) {
    case FramingKind::Apicurio:
        return "Apicurio";
    case FramingKind::Glue:
        return "AWS Glue";
    case FramingKind::SingleObject:
        return "Avro single object";
    case FramingKind::Container:
        return "Avro container file";
    case FramingKind::Gzip:
        return "gzip";
    case FramingKind::Utf16:
        return "UTF-16";
    case FramingKind::None:
    case FramingKind::Confluent:
        break;
    }
    return "";
}

Framing framingOf(const Record& record, RecordPart part, Bytes payload)
{
    const bool key = part == RecordPart::Key;
    const std::string_view ofApicurio = key ? "apicurio.key." : "apicurio.value.";
    std::optional<Bytes> ofConfluent;
    Framing apicurio{.kind = FramingKind::Apicurio};

    // Confluent has one header with the whole framing. Apicurio has a header for each of its parts.
    for (const RecordHeader& header : record.headers) {
        const std::string_view name = textOf(header.key);
        const Bytes value = header.value.value_or(Bytes());
        if (header.value && name == (key ? "__key_schema_id" : "__value_schema_id")) {
            ofConfluent = value;
        } else if (name == (key ? "apicurio.protobuf.type.key" : "apicurio.protobuf.type")) {
            apicurio.message = textOf(value);
        } else if (name.starts_with(ofApicurio)) {
            const std::string_view what = name.substr(ofApicurio.size());
            const bool isId = what == "globalId" || what == "contentId";
            apicurio.inHeader = apicurio.inHeader || isId || what == "artifactId" || what == "contentHash";
            apicurio.json = apicurio.json || (what == "encoding" && textOf(value) == "JSON");
            if (isId && value.size() == 8 && loadBe<std::int32_t>(value.data()) == 0) { // a long that fits an int
                apicurio.id = loadBe<std::int32_t>(&value[4]);
            }
        }
    }

    if (!ofConfluent && apicurio.inHeader) {
        return apicurio;
    }
    return prefixFraming(ofConfluent.value_or(payload), ofConfluent.has_value());
}

bool mayHaveFramingHeader(const Record& record)
{
    const auto mayNameSchema = [](const RecordHeader& header) {
        return textOf(header.key).starts_with("__") || textOf(header.key).starts_with("apicurio.");
    };
    return std::ranges::any_of(record.headers, mayNameSchema);
}

bool mayHaveFraming(const Record& record, Bytes payload)
{
    return (!payload.empty() && kStartsFraming[static_cast<std::uint8_t>(payload[0])]) || mayHaveFramingHeader(record);
}

Unpacked unpack(const Framing& framing)
{
    Unpacked result;
    const Bytes rest = framing.bytes.subspan(framing.length);
    const bool glue = framing.kind == FramingKind::Glue;
    ContainerReader container(rest, result);
    Decompressed::State state = Decompressed::State::OverLimit;
    if (rest.size() <= kMostDecodedBytes) {
        state = glue ? inflateValue(rest, MAX_WBITS, result.bytes) : container.readAll();
    }

    if (state == Decompressed::State::Damaged) {
        result.state = Decoding::State::Mismatch;
        result.why = sentence(glue ? TR("The zlib data after the AWS Glue header is corrupt.")
                                   : TR("This Avro container file is corrupt or incomplete."));
    } else if (state != Decompressed::State::Whole) {
        result.state = Decoding::State::Unknown;
        result.why = state == Decompressed::State::OverLimit
                         ? sentence(kValueTooLargeText)
                         : sentence(TR("This is an Avro container file with the codec %1, which "
                                       "Seglens cannot read."),
                                    {arg::path(std::string(container.codec().substr(0, 40)))});
    }
    return result;
}

} // namespace core
