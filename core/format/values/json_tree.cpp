// Reads JSON into a value tree with simdjson's On Demand parser. Its tokens point into the text, which gives the place
// of each field, and it skips what the tree has no room for without recursion, however deeply that is nested.

#include <simdjson.h>

#include "core/format/values/json_value.h"
#include "core/format/values/value_tree.h"

namespace core {

namespace {

namespace ondemand = simdjson::ondemand;

class JsonTreeReader {
public:
    explicit JsonTreeReader(std::string_view json)
        : json_(json.data(), json.size())
    {
    }

    std::optional<ValueField> read()
    {
        ondemand::value value;
        if (parser_.iterate(json_).get(document_) != simdjson::SUCCESS ||
            document_.get_value().get(value) != simdjson::SUCCESS) {
            return std::nullopt;
        }

        ValueField root;
        if (!readValue(value, root, 0) || nextTokenPos() != json_.size()) {
            return std::nullopt;
        }
        return root;
    }

private:
    std::size_t posOf(const char* token) const { return static_cast<std::size_t>(token - json_.data()); }

    std::size_t nextTokenPos()
    {
        const char* token = nullptr;
        return document_.current_location().get(token) == simdjson::SUCCESS ? posOf(token) : json_.size();
    }

    /// The text from `pos` to `end`, without the white space at its end.
    std::string_view trimmed(std::size_t pos, std::size_t end) const
    {
        const std::string_view text(json_.data() + pos, end - pos);
        return text.substr(0, text.find_last_not_of(" \t\r\n") + 1);
    }

    bool hasRoomIn(const ValueField& parent, int depth) const
    {
        return depth < kDeepestTreeField && parent.children.size() < kMostTreeChildren && fields_ < kMostFieldsInTree;
    }

    /// False if the JSON is invalid.
    bool readValue(ondemand::value value, ValueField& field, int depth)
    {
        const std::string_view token = value.raw_json_token();
        field.pos = posOf(token.data());
        if (!token.starts_with('{') && !token.starts_with('[')) {
            const std::string_view written = trimmed(field.pos, field.pos + token.size());
            field.length = written.size();
            return readScalar(value, written, field);
        }

        const bool valid = token.starts_with('{') ? readObject(value, field, depth) : readArray(value, field, depth);
        if (valid) {
            field.length = trimmed(field.pos, nextTokenPos()).size();
        }
        return valid;
    }

    static bool readScalar(ondemand::value value, std::string_view written, ValueField& field)
    {
        if (written.starts_with('"')) {
            std::string_view content;
            const bool valid = value.get_string().get(content) == simdjson::SUCCESS;
            field.kind = ValueField::Kind::String;
            field.setText(content);
            return valid;
        }

        // A number stays as it is written, because JSON allows more digits than any number type has.
        const bool isLiteral = written == "true" || written == "false" || written == "null";
        field.kind = isLiteral ? ValueField::Kind::Literal : ValueField::Kind::Number;
        field.setText(written);
        return isLiteral || isNonFiniteNumber(written) || compareDecimals(written, "0").has_value();
    }

    bool readObject(ondemand::value value, ValueField& field, int depth)
    {
        field.kind = ValueField::Kind::Object;
        ondemand::object object;
        if (value.get_object().get(object) != simdjson::SUCCESS) {
            return false;
        }

        for (auto next : object) {
            if (next.error() != simdjson::SUCCESS) {
                return false;
            }
            ++field.childCount;
            if (hasRoomIn(field, depth) && !readMember(next.value_unsafe(), addChild(field), depth + 1)) {
                return false;
            }
        }
        return true;
    }

    bool readMember(ondemand::field& member, ValueField& field, int depth)
    {
        const std::size_t openingQuote = posOf(member.key().raw()) - 1;
        std::string_view name;
        if (member.unescaped_key().get(name) != simdjson::SUCCESS || !readValue(member.value(), field, depth)) {
            return false;
        }
        field.name = name.substr(0, kLongestTreeText);
        field.length = field.end() - openingQuote;
        field.pos = openingQuote;
        return true;
    }

    bool readArray(ondemand::value value, ValueField& field, int depth)
    {
        field.kind = ValueField::Kind::Array;
        ondemand::array array;
        if (value.get_array().get(array) != simdjson::SUCCESS) {
            return false;
        }

        for (auto next : array) {
            if (next.error() != simdjson::SUCCESS) {
                return false;
            }
            const std::size_t index = field.childCount++;
            if (hasRoomIn(field, depth)) {
                ValueField& child = addChild(field);
                child.name = std::to_string(index);
                if (!readValue(next.value_unsafe(), child, depth + 1)) {
                    return false;
                }
            }
        }
        return true;
    }

    ValueField& addChild(ValueField& parent)
    {
        ++fields_;
        return parent.children.emplace_back();
    }

    simdjson::padded_string json_; // a copy, because simdjson reads past the end of its input
    ondemand::parser parser_;
    ondemand::document document_;
    std::size_t fields_ = 0;
};

} // namespace

std::optional<ValueField> treeOfJson(std::string_view json)
{
    const std::size_t first = json.find_first_not_of(" \t\r\n");
    const bool isContainer = first != std::string_view::npos && (json[first] == '{' || json[first] == '[');
    if (!isContainer || json.size() > kMostDecodedBytes) {
        return std::nullopt;
    }
    return JsonTreeReader(json).read();
}

} // namespace core
