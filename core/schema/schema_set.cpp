#include "core/schema/schema_set.h"

#include <algorithm>
#include <nettle/base64.h>
#include <nettle/md5.h>
#include <nettle/version.h>

namespace core {

namespace {

constexpr std::size_t kMostCompiledBytes = std::size_t{128} << 20;
constexpr std::size_t kMostSchemasOfId = 64;
constexpr std::size_t kMostStoredSchemas = 1'000'000;

/// The context and the rest. A context is ":.NAME:" at the start; the default one becomes empty.
std::pair<std::string, std::string> splitSubject(const std::string& subject, const std::string& unqualified = {})
{
    const std::size_t length = subject.starts_with(":.") ? subject.find(':', 2) + 1 : 0;
    return {length == 0 ? unqualified : length == 3 ? "" : subject.substr(0, length), subject.substr(length)};
}

/// The GUID that Confluent's registry derives from a schema with its references, metadata and rules.
class DerivedGuid {
public:
    std::string of(const SchemaEntry& entry, JsonValue stored)
    {
        md5_init(&context_);
        add(entry.text);
        for (const SchemaEntry::Reference& reference : entry.references) {
            std::array<std::byte, 4> version = {};
            storeBe(version.data(), reference.version);
            add(reference.name);
            add(reference.subject);
            add(textOf(version));
        }
        if (const JsonValue metadata = stored["metadata"]; metadata.isObject()) {
            add("\x01");
            addMembers(metadata, {"tags", "properties", "sensitive"});
        }
        if (const JsonValue rules = stored["ruleSet"]; rules.isObject()) {
            add("\x01");
            for (const char* const phase : {"migrationRules", "domainRules", "encodingRules"}) {
                for (const JsonValue rule : rules[phase].children()) {
                    addMembers(rule, {"name", "doc", "kind", "mode", "type", "tags", "params", "expr", "onSuccess",
                                      "onFailure", "disabled"});
                }
            }
        }
        std::string guid(MD5_DIGEST_SIZE, '\0');
#if NETTLE_VERSION_MAJOR >= 4
        md5_digest(&context_, reinterpret_cast<std::uint8_t*>(guid.data()));
#else
        md5_digest(&context_, guid.size(), reinterpret_cast<std::uint8_t*>(guid.data()));
#endif
        return guid;
    }

private:
    void add(std::string_view text)
    {
        md5_update(&context_, text.size(), reinterpret_cast<const std::uint8_t*>(text.data()));
    }

    void addMembers(JsonValue object, std::initializer_list<const char*> names)
    {
        for (const char* const name : names) {
            add(flattened(object[name]));
        }
    }

    /// The registry keeps maps and sets sorted.
    static std::string flattened(JsonValue value)
    {
        std::vector<std::pair<std::string, std::string>> parts;
        for (const JsonValue child : value.children()) {
            const Result<JsonDocument> name = readJsonDocument('"' + std::string(child.name()) + '"');
            parts.emplace_back(name ? name.value().root().text() : "", flattened(child));
        }
        std::ranges::sort(parts);
        std::string text = value.isString() ? value.text() : value.json() == "true" ? "\x01" : "";
        for (const auto& [name, content] : parts) {
            text.append(name).append(content);
        }
        return text;
    }

    md5_ctx context_ = {};
};

std::string bytesOfBase64(const std::string& text)
{
    std::string bytes(BASE64_DECODE_LENGTH(text.size()) + 1, '\0');
    std::size_t size = bytes.size();
    base64_decode_ctx context{};
    base64_decode_init(&context);
    const bool valid = base64_decode_update(&context, &size, reinterpret_cast<std::uint8_t*>(bytes.data()), text.size(),
                                            text.data()) != 0;
    return bytes.substr(0, valid ? size : 0);
}

/// Whether `later` only repeats `known`. It does not if it was registered again after what it refers to has changed.
bool repeatsEntry(const SchemaEntry& known, const SchemaEntry& later)
{
    const auto same = [&later](const SchemaEntry::Reference& a, const SchemaEntry::Reference& b) {
        return a.name == b.name && a.subject == b.subject && a.version == b.version &&
               (later.deleted || a.target == b.target || a.target == nullptr || b.target == nullptr);
    };
    return known.context == later.context && known.text == later.text &&
           std::ranges::equal(known.references, later.references, same);
}

std::string guidBytes(std::string text)
{
    std::erase(text, '-');
    std::string bytes;
    for (std::size_t i = 0; i + 2 <= text.size(); i += 2) {
        unsigned byte = 0;
        std::from_chars(&text[i], &text[i + 2], byte, 16);
        bytes += static_cast<char>(byte);
    }
    return bytes;
}

} // namespace

SchemaFormat formatOfEntry(JsonValue stored)
{
    const std::string type = stored["schemaType"].text();
    return type == "PROTOBUF" ? SchemaFormat::Protobuf : type == "JSON" ? SchemaFormat::Json : SchemaFormat::Avro;
}

CompiledSchema compileSchema(SchemaFormat format, std::span<const SchemaSource> sources, std::string_view message)
{
    std::size_t bytes = 0;
    for (const SchemaSource& source : sources) {
        bytes += source.text.size();
    }
    if (bytes > kMostSchemaBytes || sources.size() > kMostSchemaSources) {
        return makeError(Errc::Unsupported, kSchemaTooLargeText);
    }
    if (format == SchemaFormat::Protobuf) {
        return compileProtobuf(sources, message);
    }
    return format == SchemaFormat::Avro ? compileAvro(sources) : compileJsonSchema(sources);
}

Error errorOfSource(std::span<const SchemaSource> sources, std::size_t source, const Error& error)
{
    return source == 0 ? error
                       : makeError(error.code, CORE_TEXT("core", "in %1: %2"),
                                   {arg::path(std::string(sources[source].name.substr(0, 200))), arg::error(error)});
}

const CompiledSchema& SchemaEntry::schema() const
{
    std::call_once(once, [this] {
        if (!compiled) {
            compiled = index->compile(*this);
        }
    });
    return *compiled;
}

bool SchemaEntry::belongsTo(const std::string& topic, RecordPart part) const
{
    return subjects.contains(topic + (part == RecordPart::Key ? "-key" : "-value"));
}

std::string_view SchemaEntry::otherTopic(std::string_view topic, std::string_view typeName) const
{
    // The subjects of this topic are sorted together, and spare the look at all others.
    for (auto own = subjects.lower_bound(topic); own != subjects.end() && own->starts_with(topic); ++own) {
        if (own->rfind('-') == topic.size()) {
            return {};
        }
    }
    std::string_view other;
    for (const std::string_view subject : subjects) {
        const std::size_t dash = subject.rfind('-');
        const std::string_view end = subject.substr(dash + 1);
        if (dash == std::string_view::npos || (end != "key" && end != "value" && end != typeName)) {
            return {};
        }
        other = other.empty() ? subject.substr(0, dash) : other;
    }
    return topic.empty() ? topic : other;
}

bool SchemaIndex::add(const Record& record)
{
    const Result<JsonDocument> key = readJsonDocument(textOf(record.key.value_or(Bytes())));
    const std::string type = key ? key.value().root()["keytype"].text() : "";
    if (type == "SCHEMA" && record.value) {
        if (const Result<JsonDocument> value = readJsonDocument(textOf(*record.value))) {
            add(value.value().root());
        }
    }
    return !type.empty();
}

void SchemaIndex::add(JsonValue stored)
{
    if (!stored["schema"].isString() || entries_.size() >= kMostStoredSchemas || storedBytes_ > kMostCompiledBytes) {
        return;
    }
    const auto [context, subject] = splitSubject(stored["subject"].text());
    SchemaEntry* entry = &entries_.emplace_back();
    entry->id = stored["id"].integer();
    entry->format = formatOfEntry(stored);
    entry->text = stored["schema"].text();
    entry->context = context;
    entry->deleted = stored["deleted"].json() == "true";
    entry->encrypted = !stored["ruleSet"]["encodingRules"].children().empty();
    entry->index = this;
    for (const JsonValue reference : stored["references"].children()) {
        if (reference["subject"].isString() && entry->references.size() <= kMostSchemaSources) {
            entry->references.push_back(
                {reference["name"].text(), reference["subject"].text(), reference["version"].integer().value_or(-1)});
            const Version* const version = versionOf(*entry, entry->references.back());
            entry->references.back().target = version != nullptr ? version->current : nullptr;
        }
    }
    storedBytes_ += entry->references.size() * sizeof(SchemaEntry::Reference);
    if (entry->id) {
        std::vector<SchemaEntry*>& same = byId_[*entry->id];
        const auto known =
            std::ranges::find_if(same, [entry](const SchemaEntry* other) { return repeatsEntry(*other, *entry); });
        if (known != same.end()) {
            entry = *known;
            entries_.pop_back();
        } else if (same.size() < kMostSchemasOfId) {
            same.push_back(entry);
        }
    }
    entry->subjects.insert(subject);
    const std::int32_t version = stored["version"].integer().value_or(0);
    bySubject_[context + subject].emplace(version, Version{entry, entry}).first->second.current = entry;
    const std::string guid = stored["guid"].isString()  ? guidBytes(stored["guid"].text())
                             : stored["md5"].isString() ? bytesOfBase64(stored["md5"].text())
                                                        : DerivedGuid().of(*entry, stored);
    if (std::vector<SchemaEntry*>& same = byGuid_[guid];
        same.size() < kMostSchemasOfId && std::ranges::count(same, entry) == 0) {
        same.push_back(entry);
    }
}

void SchemaIndex::add(std::int32_t id, CompiledSchema schema)
{
    SchemaEntry& entry = entries_.emplace_back();
    entry.id = id;
    entry.compiled = std::move(schema);
    byId_[id] = {&entry};
}

FoundSchema SchemaIndex::find(const Framing& framing, const std::string& topic, RecordPart part) const
{
    std::span<SchemaEntry* const> same;
    if (const auto found = framing.id ? byId_.find(*framing.id) : byId_.end(); found != byId_.end()) {
        same = found->second;
    } else if (const auto named = byGuid_.find(textOf(framing.key)); !framing.key.empty() && named != byGuid_.end()) {
        same = named->second;
    }
    if (same.empty()) {
        return {};
    }
    // Each context counts its IDs from 1, and so does a registry that has lost its topic.
    FoundSchema best{same.front()};
    const auto rank = [&](const SchemaEntry* entry) {
        return std::pair(entry->belongsTo(topic, part), entry->context.empty());
    };
    for (const SchemaEntry* const other : same.subspan(1)) {
        if (rank(other) >= rank(best.entry)) {
            const bool differs = best.ambiguous || other->text != best.entry->text || !other->references.empty();
            best = {other, rank(other) == rank(best.entry) && differs};
        }
    }
    return best;
}

const SchemaIndex::Version* SchemaIndex::versionOf(const SchemaEntry& from,
                                                   const SchemaEntry::Reference& reference) const
{
    const auto [context, subject] = splitSubject(reference.subject, from.context);
    const auto versions = bySubject_.find(context + subject);
    if (versions == bySubject_.end()) {
        return nullptr;
    }
    const auto found =
        reference.version < 0 ? std::prev(versions->second.end()) : versions->second.find(reference.version);
    return found == versions->second.end() ? nullptr : &found->second;
}

/// Exports have any order, and compaction keeps the last record of a version, so the target may come later.
const SchemaEntry* SchemaIndex::targetOf(const SchemaEntry& from, const SchemaEntry::Reference& reference) const
{
    const Version* const version = reference.target == nullptr ? versionOf(from, reference) : nullptr;
    if (version == nullptr) {
        return reference.target;
    }
    // IDs grow, so a higher one has replaced the version that a deleted schema meant.
    const SchemaEntry* const target = version->first;
    return from.deleted && target->context == from.context && target->id > from.id ? nullptr : target;
}

CompiledSchema SchemaIndex::compile(const SchemaEntry& entry) const
{
    if (entry.encrypted) {
        return makeError(Errc::Unsupported, CORE_TEXT("core", "its rules encrypt or encode the whole payload"));
    }
    std::vector<const SchemaEntry*> needed{&entry};
    std::vector<SchemaSource> sources{{"", entry.text}};
    std::set<const SchemaEntry*> seen{&entry};
    std::size_t bytes = 0;
    for (std::size_t i = 0; i < needed.size() && bytes <= kMostSchemaBytes && compiledBytes_ <= kMostCompiledBytes;
         ++i) {
        bytes += needed[i]->text.size() + needed[i]->references.size() * sizeof(SchemaEntry::Reference);
        for (const SchemaEntry::Reference& reference : needed[i]->references) {
            // A missing one is told for the records that use one of its types.
            const SchemaEntry* const target = targetOf(*needed[i], reference);
            if (target != nullptr && seen.insert(target).second) {
                needed.push_back(target);
                sources.push_back({reference.name, target->text});
            }
        }
    }
    constexpr std::size_t kBytesPerPattern = 64 << 10; // of a compiled regular expression
    for (const SchemaSource& source : entry.format == SchemaFormat::Json ? sources : std::vector<SchemaSource>()) {
        for (std::size_t at = 0; (at = source.text.find("\"pattern\"", at + 1)) != std::string_view::npos;) {
            compiledBytes_ += kBytesPerPattern;
        }
    }
    if ((compiledBytes_ += std::min(bytes, kMostSchemaBytes)) > kMostCompiledBytes || bytes > kMostSchemaBytes) {
        return makeError(Errc::Unsupported, kSchemaTooLargeText);
    }
    return compileSchema(entry.format, sources);
}

SchemaSet::SchemaSet(Loader load, std::shared_ptr<const SchemaFiles> given)
    : load_(std::move(load))
    , given_(given != nullptr ? std::move(given) : std::make_shared<const SchemaFiles>())
{
}

const SchemaIndex* SchemaSet::stored(const std::stop_token& stop) const
{
    if (isStored_) {
        return stored_.get();
    }
    std::unique_lock lock(mutex_);
    if (!loaded_.wait(lock, stop, [this] { return !loading_; }) || isStored_) {
        return stored_.get();
    }
    loading_ = true;
    lock.unlock();
    // Also after an exception, or the others would wait for ever.
    const auto release = [&lock](const SchemaSet* set) {
        if (!lock) {
            lock.lock();
        }
        set->loading_ = false;
        set->loaded_.notify_all();
    };
    const std::unique_ptr<const SchemaSet, decltype(release)> guard(this, release);
    auto index = std::make_unique<SchemaIndex>();
    if (load_) {
        load_(*index, stop);
    }
    lock.lock();
    if (!stop.stop_requested()) {
        stored_ = std::move(index);
        isStored_ = true;
    }
    return stored_.get();
}

CompiledSchema SchemaSet::embedded(std::string_view text) const
{
    constexpr std::size_t kBytesOfEntry = 256;
    const std::lock_guard lock(mutex_);
    if (const auto known = embedded_.find(text); known != embedded_.end()) {
        return known->second;
    }
    if (embeddedBytes_ + text.size() > kMostSchemaBytes) {
        return makeError(Errc::Unsupported, kSchemaTooLargeText);
    }
    embeddedBytes_ += text.size() + kBytesOfEntry;
    const SchemaSource source{"", text};
    return embedded_.emplace(text, compileSchema(SchemaFormat::Avro, {&source, 1})).first->second;
}

} // namespace core
