#pragma once
// The schemas that are known, by what records call them: the entries of a registry, and the user's files.

#include <array>
#include <atomic>
#include <condition_variable>
#include <deque>
#include <map>
#include <mutex>
#include <unordered_map>

#include "core/format/values/json_value.h"
#include "core/format/values/value_schema.h"

namespace core {

class SchemaIndex;

/// One schema of a registry. It is compiled on first use.
struct SchemaEntry {
    struct Reference {
        std::string name;
        std::string subject;
        std::int32_t version;
        const SchemaEntry* target = nullptr; // what that version was when the schema was registered, if that is known
    };
    std::optional<std::int32_t> id;
    SchemaFormat format = SchemaFormat::Avro;
    std::string text;
    std::vector<Reference> references;
    std::string context;                         // ":.NAME:"; empty: the default one
    std::set<std::string, std::less<>> subjects; // without their context
    bool deleted = false;                        // its first record already says so
    bool encrypted = false;                      // it has encoding rules, which transform the whole payload
    const SchemaIndex* index = nullptr;
    mutable std::once_flag once;
    mutable std::optional<CompiledSchema> compiled;

    const CompiledSchema& schema() const;
    /// Whether it has the subject TOPIC-key or TOPIC-value, as the default naming strategy gives it.
    bool belongsTo(const std::string& topic, RecordPart part) const;
    /// A topic that it is registered for, if all its subjects name other topics than this one.
    std::string_view otherTopic(std::string_view topic, std::string_view typeName) const;
};

struct FoundSchema {
    const SchemaEntry* entry = nullptr;
    bool ambiguous = false; // other schemas have the same ID, and the subjects do not decide
};

class SchemaIndex {
public:
    /// An object with "schema", as in the registry's topic and in the answers of its API. Deleted schemas stay, because
    /// records outlive them.
    void add(JsonValue stored);
    void add(std::int32_t id, CompiledSchema schema);
    /// A record of the registry's topic. False if its key is not a registry's.
    bool add(const Record& record);

    /// By its ID or GUID.
    FoundSchema find(const Framing& framing, const std::string& topic, RecordPart part) const;
    bool empty() const { return entries_.empty(); }

private:
    friend struct SchemaEntry;
    /// A subject that was deleted for good counts its versions from 1 again.
    struct Version {
        const SchemaEntry* first;
        const SchemaEntry* current;
    };

    void addReferences(SchemaEntry& entry, JsonValue stored);
    SchemaEntry* indexLastEntryById();
    const Version* versionOf(const SchemaEntry& from, const SchemaEntry::Reference& reference) const;
    const SchemaEntry* targetOf(const SchemaEntry& from, const SchemaEntry::Reference& reference) const;
    CompiledSchema compile(const SchemaEntry& entry) const;

    std::deque<SchemaEntry> entries_;
    std::unordered_map<std::int32_t, std::vector<SchemaEntry*>> byId_;
    std::map<std::string, std::vector<SchemaEntry*>, std::less<>> byGuid_;
    std::map<std::string, std::map<std::int32_t, Version>> bySubject_;
    std::size_t storedBytes_ = 0; // of the references, which take more memory than their text
    mutable std::atomic<std::size_t> compiledBytes_ = 0;
};

/// What `--schema` gave.
class SchemaFiles {
public:
    SchemaIndex index;
    std::array<std::shared_ptr<const ValueSchema>, 2> byPart; // by RecordPart, for records that name no known schema
};

class SchemaSet {
public:
    using Loader = std::function<void(SchemaIndex&, const std::stop_token&)>;

    /// `load` reads the registry's topic, when a record first needs it. Either may be empty.
    SchemaSet(Loader load, std::shared_ptr<const SchemaFiles> given);

    const SchemaFiles& given() const { return *given_; }
    /// Null if it was cancelled.
    const SchemaIndex* stored(const std::stop_token& stop) const;
    /// The schema that an Avro container file brings along.
    CompiledSchema embedded(std::string_view text) const;

private:
    Loader load_;
    std::shared_ptr<const SchemaFiles> given_;
    mutable std::mutex mutex_;
    mutable std::condition_variable_any loaded_;
    mutable bool loading_ = false;
    mutable std::unique_ptr<const SchemaIndex> stored_;
    mutable std::atomic<bool> isStored_ = false;
    mutable std::map<std::string, CompiledSchema, std::less<>> embedded_;
    mutable std::size_t embeddedBytes_ = 0;
};

/// Of one schema with all that it refers to.
inline constexpr std::size_t kMostSchemaBytes = std::size_t{8} << 20;
inline constexpr std::size_t kMostSchemaSources = 1000;

/// Of a registry's entry.
SchemaFormat formatOfEntry(JsonValue stored);

} // namespace core
