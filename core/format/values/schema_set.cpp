// SchemaIndex lists each schema of a registry in three ways: by ID and by GUID, as records name it, and by subject and
// version, as other schemas refer to it. Neither IDs nor versions are unique over the life of a registry, so an ID has
// a list of entries, and a reference remembers what its version was at the time.
//
// SchemaSet reads the registry's topic once, on the thread that first needs it. Other threads wait for that one.

#include "core/format/values/schema_set.h"

#include <algorithm>
#include <nettle/base64.h>
#include <nettle/md5.h>
#include <nettle/version.h>

namespace core {

namespace {

constexpr std::size_t kMostCompiledBytes = std::size_t{128} << 20;
constexpr std::size_t kMostSchemasOfId = 64;
constexpr std::size_t kMostStoredSchemas = 1'000'000;

struct QualifiedSubject {
    std::string context; // ":.NAME:"; empty for the default one
    std::string name;
};

/// A subject that does not begin with a context is in `enclosingContext`.
QualifiedSubject splitSubject(const std::string& subject, const std::string& enclosingContext = {})
{
    const std::size_t lastColon = subject.starts_with(":.") ? subject.find(':', 2) : std::string::npos;
    if (lastColon == std::string::npos) {
        return {.context = enclosingContext, .name = subject};
    }
    const std::string context = subject.substr(0, lastColon + 1);
    return {.context = context == ":.:" ? "" : context, .name = subject.substr(context.size())};
}

/// The GUID that Confluent's registry derives from a schema: the MD5 of its text, references, metadata and rules. The
/// order and the marker bytes must be exactly the registry's.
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

    /// All names and strings in `value`, one after another. The registry keeps maps and sets sorted.
    static std::string flattened(JsonValue value)
    {
        std::vector<std::pair<std::string, std::string>> parts;
        for (const JsonValue child : value.children()) {
            // Parsing the name as a string removes its escapes.
            const Result<JsonDocument> name = readJsonDocument('"' + std::string(child.name()) + '"');
            parts.emplace_back(name ? name.value().root().text() : "", flattened(child));
        }
        std::ranges::sort(parts);

        std::string text;
        if (value.isString()) {
            text = value.text();
        } else if (value.json() == "true") {
            text = "\x01";
        }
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
/// The record of a deletion is no new registration, so its targets are not compared. Nor are unknown ones.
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

/// The 16 bytes by which a header names this schema.
std::string guidOfEntry(const SchemaEntry& entry, JsonValue stored)
{
    if (stored["guid"].isString()) {
        return guidBytes(stored["guid"].text());
    }
    if (stored["md5"].isString()) {
        return bytesOfBase64(stored["md5"].text());
    }
    return DerivedGuid().of(entry, stored);
}

/// An estimate of the memory that the compiled regular expressions of a JSON Schema take.
std::size_t bytesOfPatterns(std::span<const SchemaSource> sources)
{
    constexpr std::size_t kBytesPerPattern = 64 << 10;
    std::size_t bytes = 0;
    for (const SchemaSource& source : sources) {
        for (std::size_t at = 0; (at = source.text.find("\"pattern\"", at + 1)) != std::string_view::npos;) {
            bytes += kBytesPerPattern;
        }
    }
    return bytes;
}

} // namespace

SchemaFormat formatOfEntry(JsonValue stored)
{
    const std::string type = stored["schemaType"].text();
    if (type == "PROTOBUF") {
        return SchemaFormat::Protobuf;
    }
    return type == "JSON" ? SchemaFormat::Json : SchemaFormat::Avro;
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
                       : makeError(error.code, TR("in %1: %2"),
                                   {arg::path(std::string(sources[source].name.substr(0, 200))), arg::error(error)});
}

const CompiledSchema& SchemaEntry::schema() const
{
    std::call_once(once, [this] {
        // The entry for --schema ID=FILE comes compiled, and has no index.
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

    // A subject names a topic as TOPIC-key, TOPIC-value or TOPIC-TYPE. Any other subject can serve every topic.
    std::string_view other;
    for (const std::string_view subject : subjects) {
        const std::size_t dash = subject.rfind('-');
        const std::string_view end = subject.substr(dash + 1);
        if (dash == std::string_view::npos || (end != "key" && end != "value" && end != typeName)) {
            return {};
        }
        other = other.empty() ? subject.substr(0, dash) : other;
    }
    return topic.empty() ? std::string_view() : other; // an unknown topic may be that one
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

    const QualifiedSubject subject = splitSubject(stored["subject"].text());
    SchemaEntry* entry = &entries_.emplace_back();
    entry->id = stored["id"].integer();
    entry->format = formatOfEntry(stored);
    entry->text = stored["schema"].text();
    entry->context = subject.context;
    entry->deleted = stored["deleted"].json() == "true";
    entry->encrypted = !stored["ruleSet"]["encodingRules"].children().empty();
    entry->index = this;
    addReferences(*entry, stored);
    if (entry->id) {
        entry = indexLastEntryById();
    }

    entry->subjects.insert(subject.name);
    const std::int32_t version = stored["version"].integer().value_or(0);
    std::map<std::int32_t, Version>& versions = bySubject_[subject.context + subject.name];
    versions.emplace(version, Version{.first = entry, .current = entry});
    versions.at(version).current = entry;

    std::vector<SchemaEntry*>& sameGuid = byGuid_[guidOfEntry(*entry, stored)];
    if (sameGuid.size() < kMostSchemasOfId && std::ranges::count(sameGuid, entry) == 0) {
        sameGuid.push_back(entry);
    }
}

void SchemaIndex::addReferences(SchemaEntry& entry, JsonValue stored)
{
    for (const JsonValue reference : stored["references"].children()) {
        if (reference["subject"].isString() && entry.references.size() <= kMostSchemaSources) {
            entry.references.push_back({.name = reference["name"].text(),
                                        .subject = reference["subject"].text(),
                                        .version = reference["version"].integer().value_or(-1)});
            const Version* const version = versionOf(entry, entry.references.back());
            entry.references.back().target = version != nullptr ? version->current : nullptr;
        }
    }
    storedBytes_ += entry.references.size() * sizeof(SchemaEntry::Reference);
}

/// The registry writes a schema again for each subject that it gets, and when it is deleted. If the last entry is such
/// a repetition, it is removed and the known one is returned.
SchemaEntry* SchemaIndex::indexLastEntryById()
{
    SchemaEntry* const entry = &entries_.back();
    std::vector<SchemaEntry*>& sameId = byId_[*entry->id];
    const auto known =
        std::ranges::find_if(sameId, [entry](const SchemaEntry* other) { return repeatsEntry(*other, *entry); });
    if (known != sameId.end()) {
        entries_.pop_back();
        return *known;
    }
    if (sameId.size() < kMostSchemasOfId) {
        sameId.push_back(entry);
    }
    return entry;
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

    // Each context counts its IDs from 1, and so does a registry that has lost its topic. A schema of this topic wins,
    // then one of the default context, and then the latest. The choice is ambiguous if only the last rule made it.
    FoundSchema best{same.front()};
    const auto rank = [&](const SchemaEntry* entry) {
        return std::pair(entry->belongsTo(topic, part), entry->context.empty());
    };
    for (const SchemaEntry* const other : same.subspan(1)) {
        if (rank(other) >= rank(best.entry)) {
            // Equal texts can still differ in what their references lead to.
            const bool differs = best.ambiguous || other->text != best.entry->text || !other->references.empty();
            best = {.entry = other, .ambiguous = rank(other) == rank(best.entry) && differs};
        }
    }
    return best;
}

const SchemaIndex::Version* SchemaIndex::versionOf(const SchemaEntry& from,
                                                   const SchemaEntry::Reference& reference) const
{
    const QualifiedSubject subject = splitSubject(reference.subject, from.context);
    const auto versions = bySubject_.find(subject.context + subject.name);
    if (versions == bySubject_.end()) {
        return nullptr;
    }
    const bool meansLatest = reference.version < 0;
    const auto found = meansLatest ? std::prev(versions->second.end()) : versions->second.find(reference.version);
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
        return makeError(Errc::Unsupported, TR("its rules encrypt or encode the whole payload"));
    }

    // The sources are the schema and all that it refers to, directly or not.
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

    // Compiled schemas are never freed, so all of them share one limit.
    if (entry.format == SchemaFormat::Json) {
        compiledBytes_ += bytesOfPatterns(sources);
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

    // If another thread is loading, this one waits. It takes over if that thread is cancelled.
    std::unique_lock lock(mutex_);
    if (!loaded_.wait(lock, stop, [this] { return !loading_; }) || isStored_) {
        return stored_.get();
    }
    loading_ = true;
    lock.unlock();

    // The guard wakes the waiting threads even after an exception.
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
