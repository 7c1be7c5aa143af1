// The files of --schema. Their content decides what they are.
//   1. add() reads each file. The entries of a registry's export go straight into the index, by their IDs. Any other
//      schema is kept as a "loose" one.
//   2. finish() adds the files that .proto files import, and compiles each loose schema with all others of its format.
//   3. Each loose schema is assigned to its target: all keys, all values, or one schema ID.

#include "core/storage/input/schema_files.h"

#include <algorithm>
#include <re2/re2.h>

#include "core/format/values/schema_set.h"
#include "core/io/path.h"
#include "core/io/saved_text.h"

namespace core {

namespace {

/// A schema that no registry entry describes.
struct LooseSchema {
    std::string path;
    std::string target = {};  // "key", "value" or an ID; empty for a file that was imported
    std::string message = {}; // of Protobuf
    SchemaFormat format = SchemaFormat::Avro;
    std::string name = {};
    std::string text = {};
};

/// Takes [key=|value=|ID=]FILE[#MESSAGE] apart, unless a file has the whole argument as its name.
LooseSchema splitSchemaArgument(const std::string& argument)
{
    static const RE2 kParts(R"((?s)(?:(key|value|\d{1,9})=)?(.*?)(?:#([\w.]+))?)", RE2::Latin1);
    LooseSchema loose{argument};
    if (!realPath(argument)) {
        RE2::FullMatch(argument, kParts, &loose.target, &loose.path, &loose.message);
    }
    loose.target = loose.target.empty() ? "value" : loose.target;
    loose.name = lastName(loose.path);
    return loose;
}

/// Tells a JSON Schema from an Avro schema, where every object has a "type" and none has the type "object".
bool isJsonSchemaDocument(JsonValue root)
{
    return root["$schema"] || root["properties"].isObject() || root["type"].json() == "\"object\"" ||
           (root.isObject() && !root["type"]) || (root["type"].json() == "\"array\"" && root["items"]["properties"]);
}

/// The text without what `curl -i` or a chat puts around a schema. That is overwritten with blanks, so that errors have
/// the line numbers of the file.
std::string unwrappedSchemaText(std::string_view text)
{
    static const RE2 kHttpHead(R"((HTTP/[\d.]+ \d{3}[^"\n]*\n(?:[\w-]+:[^\n]*\n)*\r?\n))", RE2::Latin1);
    static const RE2 kFenced(R"((?m)^ {0,3}(?:```|~~~)+ *(\w*).*\n((?s:.*?))^ {0,3}(?:```|~~~).*)", RE2::Latin1);
    std::string plain(text);
    const auto blank = [&](const char* from, const char* to) {
        std::replace_if(
            plain.begin() + (from - text.data()), plain.begin() + (to - text.data()), [](char c) { return c != '\n'; },
            ' ');
    };

    // If there are Markdown code blocks, only their content stays. Shell blocks hold commands, not the schema.
    re2::StringPiece rest(text.data(), text.size());
    re2::StringPiece language;
    const char* kept = text.data(); // the end of the last block that stays
    for (re2::StringPiece code; RE2::FindAndConsume(&rest, kFenced, &language, &code);) {
        if (kept == text.data() && std::string_view(kept, code.data()).find("/*") != std::string_view::npos) {
            return plain; // an example in a comment
        }
        if (language != "sh" && language != "bash" && language != "shell") {
            blank(kept, code.data());
            kept = code.data() + code.size();
        }
    }
    if (kept != text.data()) {
        blank(kept, text.data() + text.size());
    }

    // A file of several HTTP responses has a status line and headers before each.
    rest = {text.data(), text.size()};
    const bool isHttp = plain.compare(std::min(plain.find_first_not_of(" \t\r\n"), plain.size()), 5, "HTTP/") == 0;
    for (re2::StringPiece head; isHttp && RE2::FindAndConsume(&rest, kHttpHead, &head);) {
        blank(head.data(), head.data() + head.size());
    }
    return plain;
}

class SchemaFileReader {
public:
    Status add(LooseSchema loose)
    {
        ASSIGN_OR_RETURN(const FileContent file, openSavedText(loose.path));

        // The last alternative is a file descriptor in base64. JSON that begins with a slash begins with a comment.
        static const RE2 kProto(R"(\b(syntax|edition)\s*=|\b(message|enum)\s+\w+\s*\{|^[\w+/=\s]+$)", RE2::Latin1);
        const std::string_view saved = textOf(file.bytes());
        const bool binary = isDescriptorSet(saved);
        loose.text = binary ? std::string(saved) : unwrappedSchemaText(saved);
        const char first = loose.text[std::min(loose.text.find_first_not_of(" \t\r\n"), loose.text.size())];
        const bool json = loose.path.ends_with(".avsc") ||
                          std::string_view("{[\"").find(first) != std::string_view::npos ||
                          (first == '/' && readJsonDocument(loose.text));
        if (!binary && !json && !loose.path.ends_with(".proto") && !RE2::PartialMatch(loose.text, kProto)) {
            return unusable(loose, makeError(Errc::Malformed, TR("it is neither JSON nor Protobuf")));
        }

        if (binary || !json) {
            loose.format = SchemaFormat::Protobuf;
            loose_.push_back(std::move(loose));
            return Done{};
        }
        const Status added = addJson(loose);
        return added ? added : unusable(loose, added.error());
    }

    Result<std::shared_ptr<const SchemaFiles>> finish()
    {
        const std::size_t given = loose_.size();
        for (std::size_t i = 0; i < loose_.size(); ++i) {
            addImports(i);
        }

        std::vector<CompiledSchema> schemas;
        schemas.reserve(given);
        std::set<std::size_t> used;
        for (std::size_t i = 0; i < given; ++i) {
            schemas.push_back(compile(i, used));
        }

        // A file that only supplies types to another one is the last choice, and may have nothing but enums.
        for (const bool supplies : {false, true}) {
            for (std::size_t i = 0; i < given; ++i) {
                if (used.contains(i) == supplies && schemas[i]) {
                    assign(loose_[i].target, schemas[i].value());
                } else if (!used.contains(i) && !schemas[i]) {
                    return unusable(loose_[i], schemas[i].error());
                }
            }
        }
        return std::shared_ptr<const SchemaFiles>(files_);
    }

private:
    static Error unusable(const LooseSchema& loose, const Error& why)
    {
        return makeError(why.code, TR("%1 is not a usable schema: %2"), {arg::path(loose.path), arg::error(why)});
    }

    /// An export may be one value after another, as the console consumer prints the registry's topic.
    Status addJson(const LooseSchema& loose)
    {
        bool exported = false;
        for (std::size_t pos = 0; pos < loose.text.size();) {
            const bool first = pos == 0;
            ASSIGN_OR_RETURN(const JsonDocument document, readJsonDocument(loose.text, &pos));
            const JsonValue root = document.root();
            exported = addEntries(root, loose) || exported;

            const bool isOnlyValue = first && pos == loose.text.size();
            if (!exported && isOnlyValue) {
                if (root.isObject() && root["error_code"]) { // the registry's answer to a request that failed
                    break;
                }
                loose_.push_back(loose);
                loose_.back().format = isJsonSchemaDocument(root) ? SchemaFormat::Json : SchemaFormat::Avro;
                return Done{};
            }
        }
        return exported ? Status(Done{}) : makeError(Errc::Malformed, TR("it holds no schema"));
    }

    /// Adds the registry entries at any depth of `json`. False if it has none.
    bool addEntries(JsonValue json, const LooseSchema& file)
    {
        if (json["type"] || json["$schema"]) { // a schema itself
            return false;
        }
        if (!json["schema"].isString()) {
            return std::ranges::count_if(json.children(), [&](JsonValue child) { return addEntries(child, file); }) > 0;
        }
        if (json["id"].integer()) {
            files_->index.add(json);
        } else if (loose_.size() < kMostLooseSchemas) { // the answer to GET /schemas/ids/ID
            loose_.push_back(
                {file.path, file.target, file.message, formatOfEntry(json), file.name, json["schema"].text()});
        }
        return true;
    }

    /// Looks beside the .proto file and above it, since imports count from the root of its source tree.
    void addImports(std::size_t index)
    {
        static const RE2 kImport(R"re(\bimport\s+(?:public\s+|weak\s+)?["'](\w[\w./-]*\.proto)["'])re", RE2::Latin1);
        if (loose_[index].format != SchemaFormat::Protobuf || isDescriptorSet(loose_[index].text)) {
            return;
        }
        const std::string text = loose_[index].text;
        const std::string path = realPath(loose_[index].path).value_or("/");
        re2::StringPiece rest(text);
        for (std::string name; loose_.size() < kMostSchemaSources && RE2::FindAndConsume(&rest, kImport, &name);) {
            const bool wanted = name.find("..") == std::string::npos && !name.starts_with("google/protobuf/");
            for (std::string dir = path; wanted && dir.size() > 1;) {
                dir = parentPath(dir);
                if (const std::optional<std::string> found = realPath(joinPath(dir, name))) {
                    addImport(*found, name);
                    break;
                }
            }
        }
    }

    void addImport(const std::string& path, const std::string& name)
    {
        if (std::ranges::any_of(loose_, [&path](const LooseSchema& known) { return realPath(known.path) == path; })) {
            return;
        }
        const Result<FileContent> file = openSavedText(path);
        if (file && file.value().size() <= kMostSchemaBytes) {
            loose_.push_back({path, {}, {}, SchemaFormat::Protobuf, name, std::string(textOf(file.value().bytes()))});
        }
    }

    /// Compiles one loose schema with all others of its format, and adds those that it needs to `used`.
    CompiledSchema compile(std::size_t index, std::set<std::size_t>& used) const
    {
        const LooseSchema& loose = loose_[index];
        std::vector<std::size_t> looseOfSource{index};
        std::vector<SchemaSource> sources{{loose.name, loose.text}};
        for (std::size_t i = 0; i < loose_.size(); ++i) {
            if (i != index && loose_[i].format == loose.format) {
                looseOfSource.push_back(i);
                sources.push_back({loose_[i].name, loose_[i].text});
            }
        }
        CompiledSchema schema = compileSchema(loose.format, sources, loose.message);
        for (const std::size_t source : schema ? schema.value()->usedSources : std::set<std::size_t>()) {
            used.insert(looseOfSource[source]);
        }
        return schema;
    }

    void assign(const std::string& target, const std::shared_ptr<const ValueSchema>& schema)
    {
        if (target != "key" && target != "value") {
            files_->index.add(std::stoi(target), schema);
            return;
        }
        const RecordPart part = target == "key" ? RecordPart::Key : RecordPart::Value;
        std::shared_ptr<const ValueSchema>& slot = files_->byPart[static_cast<std::size_t>(part)];
        if (slot == nullptr) { // the first file for a part wins
            slot = schema;
        }
    }

    static constexpr std::size_t kMostLooseSchemas = 64; // each is compiled with all the others

    std::shared_ptr<SchemaFiles> files_ = std::make_shared<SchemaFiles>();
    std::vector<LooseSchema> loose_;
};

} // namespace

Result<std::shared_ptr<const SchemaFiles>> readSchemaFiles(const std::vector<std::string>& arguments)
{
    SchemaFileReader reader;
    for (const std::string& argument : arguments) {
        RETURN_IF_ERROR(reader.add(splitSchemaArgument(argument)));
    }
    return reader.finish();
}

} // namespace core
