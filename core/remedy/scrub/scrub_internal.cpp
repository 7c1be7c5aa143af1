// Scrubs the records of internal topics and of control batches. The check reads these, so they cannot become plain
// filler: they keep their numbers, ids and the names listed here. Other strings become pseudonyms, and secrets and
// opaque bytes become filler. A record that cannot be parsed exactly keeps nothing.

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

#include "core/format/control_layout.h"
#include "core/remedy/scrub/scrub_parts.h"
#include "core/storage/internal_topics/internal_record.h"
#include "core/storage/internal_topics/metadata_record.h"
#include "core/storage/internal_topics/privacy.h"
#include "core/storage/settings/settings.h"

namespace core {
namespace {

// Group and transactional ids select their coordinator by hash, so findings depend on their spelling.
constexpr auto kKeptStrings = std::to_array<std::string_view>(
    {"topic", "Topic", "Topics", "TopicName", "SubscribedTopicNames", "SourceTopics", "RepartitionSinkTopics", "group",
     "groupId", "GroupId", "TransactionalId", "protocolType", "protocol", "ServerAssignor"});
// In these metadata records, a Name is that of a topic, setting, feature or listener. Elsewhere it can be a user's.
constexpr std::array kKeptNames = {MetadataKey::Topic, MetadataKey::Config, MetadataKey::FeatureLevel,
                                   MetadataKey::RegisterBroker, MetadataKey::RegisterController};

bool isKeptString(const InternalRecord& record, const PayloadValue& parent, const PayloadValue& value)
{
    const std::string_view field = value.field->name;

    // SecretByName marks the value of a setting, whose name is in the field Name beside it. The value is kept only if
    // that name is not sensitive, and is a storage setting or has a number or a boolean as its value.
    if (value.field->privacy == Privacy::SecretByName) {
        const PayloadValue* const name = parent.find("Name");
        const bool number = value.text().find_first_not_of("-0123456789") == std::string_view::npos;
        return name != nullptr && !isPrivate(parent, value) &&
               (isSettingName(name->text()) || number || value.text() == "true" || value.text() == "false");
    }

    if (field == "Name" || field == "ResourceName") {
        return record.topic != InternalTopic::ClusterMetadata ||
               std::ranges::count(kKeptNames, static_cast<MetadataKey>(*record.type)) > 0;
    }
    return std::ranges::count(kKeptStrings, field) > 0;
}

/// The encoded size of a struct in an embedded protocol, which has fixed-width lengths.
std::size_t embeddedSize(const PayloadValue& parent)
{
    std::size_t size = 0;
    for (const PayloadValue& value : parent.of) {
        if (!value.inVersion) {
            continue;
        }
        const SchemaType type = value.field->type;
        const bool isArray = value.field->array && value.field != parent.field; // an element has the field of its array
        if (isArray) {
            // The length takes four bytes before an array or opaque bytes, and two before a string.
            size += 4 + value.bytes.size() + embeddedSize(value);
        } else if (type == SchemaType::String || type == SchemaType::Data) {
            size += (type == SchemaType::String ? 2 : 4) + value.bytes.size();
        } else {
            size += fixedBytes(type) + embeddedSize(value);
        }
    }
    return size;
}

/// Overwrites what is private in a message that has been copied whole.
void scrubFields(const Rewrite& rewrite, const InternalRecord& record, const PayloadValue& parent)
{
    for (const PayloadValue& value : parent.of) {
        if (value.field == nullptr || value.field->type == SchemaType::Data) { // an unknown tag, or opaque bytes
            rewrite.blank(value.bytes);

            // The bytes can embed a message, such as a consumer's subscription. Only its version and its fields are
            // restored, because a client may append anything after them.
            if (!value.of.empty()) {
                // The version takes the first two bytes.
                rewrite.keep(value.bytes.first(std::min(value.bytes.size(), 2 + embeddedSize(value.of.front()))));
                scrubFields(rewrite, record, value.of.front());
            }
        } else if (!value.of.empty()) {
            scrubFields(rewrite, record, value);
        } else if (value.field->type == SchemaType::String && !isKeptString(record, parent, value)) {
            if (value.field->privacy == Privacy::None) {
                rewrite.pseudonym(value.bytes);
            } else {
                rewrite.blank(value.bytes);
            }
        }
    }
}

/// Returns false, and leaves the filler, if the message was not parsed exactly.
bool scrubMessage(const Rewrite& rewrite, const InternalRecord& record, const std::optional<PayloadMessage>& message,
                  Bytes bytes)
{
    if (!message || !message->isExact()) {
        return false;
    }
    rewrite.keep(bytes);
    scrubFields(rewrite, record, message->root);
    return true;
}

/// Copies the fields of a KRaft control record from the cursor on: numbers as they are, strings and raw bytes as
/// pseudonyms. `value` begins with its version. Returns false if it ends too early.
bool copyFlexible(const Rewrite& rewrite, ByteCursor& cursor, Bytes value, std::span<const FlexField> fields)
{
    std::uint32_t count = 1; // of the elements or bytes of the next field
    for (const FlexField& field : fields) {
        if (field.sinceVersion > loadBe<std::int16_t>(value.data())) {
            continue;
        }

        const std::size_t start = cursor.position();
        const FieldType type = field.spec.type;
        std::uint32_t next = 1;
        bool read = true;
        if (type == FieldType::Group) {
            for (std::uint32_t i = 0; i < count && read; ++i) {
                read = copyFlexible(rewrite, cursor, value, field.items);
            }
        } else if (type == FieldType::Utf8 || type == FieldType::Raw) {
            read = cursor.read(count).has_value();
            rewrite.pseudonym(value.subspan(start, cursor.position() - start));
        } else {
            if (type == FieldType::UnsignedVarint) {
                // A varint gives the size of the next field. A compact string or array stores its size plus one.
                next = cursor.readUnsignedVarint().value_or(0);
                next -= field.rule == FlexField::Rule::SizePlusOne && next > 0 ? 1U : 0U;
            } else {
                cursor.read(fixedSize(type));
            }
            read = cursor.position() > start;
            rewrite.keep(value.subspan(start, cursor.position() - start));
        }

        if (!read) {
            return false;
        }
        count = next;
    }
    return true;
}

} // namespace

void scrubInternalRecord(const Rewrite& rewrite, const Record& record)
{
    const InternalRecord decoded = readInternalRecord(*rewrite.state.topic, record.key, record.value);
    const bool keyRead = !record.key || scrubMessage(rewrite, decoded, decoded.key, *record.key);
    if (!keyRead) {
        rewrite.pseudonym(*record.key);
    }
    if (!keyRead || (record.value && !scrubMessage(rewrite, decoded, decoded.value, *record.value))) {
        rewrite.state.lose(ScrubLoss::InternalRecords);
    }
}

void scrubControlRecord(const Rewrite& rewrite, const Record& record)
{
    const std::optional<std::int16_t> type = record.key ? controlType(*record.key) : std::nullopt;
    const ControlRecordSpec* const spec = type ? controlRecordSpec(*type) : nullptr;
    if (spec == nullptr) {
        // Of an unknown control record, only the version and the type in its key are kept.
        if (record.key && record.key->size() >= fixedBytes(kControlKey)) {
            copyBounded(*record.key, rewrite.target(*record.key), {{2}, {2}});
        }
        rewrite.state.lose(ScrubLoss::InternalRecords);
        return;
    }

    rewrite.keep(record.key->first(fixedBytes(kControlKey)));
    const Bytes value = record.value.value_or(Bytes());
    if (spec->isMarker()) {
        rewrite.keep(value.first(std::min<std::size_t>(value.size(), fixedBytes(kTransactionMarker))));
    } else if (ByteCursor cursor(value); value.size() < 2 || !copyFlexible(rewrite, cursor, value, spec->message)) {
        rewrite.blank(value);
        rewrite.state.lose(ScrubLoss::InternalRecords);
    }
}

} // namespace core
