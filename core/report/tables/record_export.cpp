#include "core/report/tables/record_export.h"

#include <fmt/format.h>

#include "core/base/escape.h"
#include "core/format/java_text.h"
#include "core/report/tables/record_rows.h"
#include "core/report/text/csv.h"

namespace core {

namespace {

/// C0 and C1 codes other than tabs and line ends, which a terminal would act on.
bool hasControlCodes(std::string_view utf8)
{
    for (std::size_t i = 0; i < utf8.size(); ++i) {
        const auto c = static_cast<unsigned char>(utf8[i]);
        if ((c < ' ' && c != '\t' && c != '\n' && c != '\r') || (i > 0 && utf8[i - 1] == '\xc2' && c < 0xa0)) {
            return true;
        }
    }
    return false;
}

/// Two cells: the content, and how to get the original bytes back from it.
std::string csvPayload(const std::optional<Bytes>& bytes)
{
    if (!bytes) {
        return ",null";
    }
    const std::string_view text = textOf(*bytes);
    if (isUtf8(text) && !hasControlCodes(text)) {
        return csvText(text) + (looksLikeFormula(text) ? ",escaped" : ",text");
    }
    std::string hex = "0x";
    appendPayloadText(hex, bytes, PayloadForm::Hex);
    return hex + ",hex";
}

std::string csvHeaders(const Record& record)
{
    std::string json = "[";
    for (const RecordHeader& header : record.headers) {
        json += json.size() > 1 ? ",[" : "[";
        appendPayloadJson(json, header.key, PayloadForm::Text);
        json += ',';
        appendPayloadJson(json, header.value, PayloadForm::Text);
        json += ']';
    }
    return csvText(json + ']');
}

} // namespace

std::string exportHeading(ExportFormat format)
{
    return format == ExportFormat::Csv ? "offset,timestamp,time,key,keyEncoding,value,valueEncoding,headers,producerId,"
                                         "control,segment,position,crcValid\r\n"
                                       : "";
}

std::string exportRecord(ExportFormat format, const SearchHit& hit, const InternalDecoder& decoder)
{
    const RecordPlace& place = hit.place;
    const Record& record = *hit.record;
    if (format == ExportFormat::Csv) {
        return fmt::format("{},{},{},{},{},{},{},{},{},{},{}\r\n", record.offset.value, record.timestamp.value,
                           record.timestamp.value < 0 ? "" : englishTime(record.timestamp.value),
                           csvPayload(record.key), csvPayload(record.value), csvHeaders(record), place.batch.producerId,
                           place.control ? controlTypeName(*place.control) : "", place.segment.value,
                           place.batch.pos.value, hit.crcValid);
    }
    Row row(recordColumns().size(), OutputFormat::Jsonl);
    fillRecordRow(row, {.segment = place.segment.value}, place.batch, record, decoder, PayloadForm::Text);
    std::string line;
    appendRowObject(line, recordColumns(), row);
    line.insert(line.size() - 1, fmt::format(R"(,"crcValid":{})", hit.crcValid));
    return line + '\n';
}

} // namespace core
