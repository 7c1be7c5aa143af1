#include "core/storage/segment/control_records.h"

#include "core/format/control_fields.h"
#include "core/format/control_layout.h"

namespace core {

bool isInvalidControlRecord(const BatchHeader& batch, const Record& record)
{
    if (!batch.isControl() || batch.producerId >= 0) {
        return false;
    }
    const std::optional<std::int16_t> type = record.key ? controlType(*record.key) : std::nullopt;
    if (!type) {
        return true;
    }
    if (controlRecordSpec(*type) == nullptr) {
        return false;
    }
    return !record.value || !isValidControlValue(*type, *record.value);
}

} // namespace core
