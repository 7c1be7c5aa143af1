#include "core/report/command_output/outlier_rows.h"

namespace core {

namespace {

const char* ofName(Deviation::Of of)
{
    switch (of) {
    case Deviation::Of::Key:
        return "key";
    case Deviation::Of::Value:
        return "value";
    case Deviation::Of::Headers:
        break;
    }
    return "headers";
}

} // namespace

void writeOutliers(JsonWriter& json, const std::vector<Outlier>& outliers)
{
    json.beginArray();
    for (const Outlier& outlier : outliers) {
        json.beginObject();
        json.member("batches", outlier.batches);
        json.member("records", outlier.records);
        json.key("first").beginArray(); // at most five batches
        for (const ShapeCounter::Example& example : outlier.examples) {
            json.beginObject();
            json.member("offset", example.first.value);
            json.member("lastOffset", example.last.value);
            json.member("producerId", example.producerId);
            json.member("keyBytes", example.keyBytes);
            json.member("valueBytes", example.valueBytes);
            json.endObject();
        }
        json.endArray();
        json.key("deviations").beginArray();
        for (const Deviation& deviation : outlier.deviations) {
            const bool shapes = deviation.of != Deviation::Of::Headers;
            json.beginObject();
            json.member("of", ofName(deviation.of));
            json.member("is", shapes ? std::optional(shapeName(deviation.theirs)) : std::nullopt);
            json.member("others", shapes ? std::optional(shapeName(deviation.others)) : std::nullopt);
            json.member("sharePerMille", deviation.share);
            json.endObject();
        }
        json.endArray();
        json.member("producerOnlyHere", outlier.producerOnlyHere);
        json.endObject();
    }
    json.endArray();
}

} // namespace core
