#include "core/storage/segment/batch_row.h"

#include "core/format/record.h"
#include "core/storage/segment/decode.h"

namespace core {

BatchRow batchRow(Bytes log, const BatchHeader& header, bool crcValid)
{
    BatchRow row{header, crcValid, std::nullopt};
    if (header.isControl() && header.codec() == CodecId::None) {
        RecordReader reader(payloadOf(log, header), header);
        const Record* const first = reader.next();
        if (first != nullptr && first->key) {
            row.control = controlType(*first->key);
        }
    }
    return row;
}

BatchRow checkedBatchRow(Bytes log, const BatchHeader& header)
{
    const Bytes stored = log.subspan(static_cast<std::size_t>(header.pos.value), header.size);
    return batchRow(log, header, computeBatchCrc(stored, header.magic) == header.crc);
}

} // namespace core
