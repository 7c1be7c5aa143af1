#pragma once
// Recognises which kind of evidence a text is, by its first bytes.

#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>

namespace core {

/// A text is recognised by so many of its first bytes.
inline constexpr std::size_t kEvidenceSampleBytes = 65'536;

/// How a text came to be read. The less the user has said about it, the more it must prove to count as evidence.
enum class EvidenceOrigin : std::uint8_t {
    GivenAsLog, // the user said that it is a log, as with `explain`
    Named,      // it was among the paths
    Found       // it lay in a folder or an archive
};

enum class EvidenceKind : std::uint8_t {
    None,
    Log,
    MaybeLog, // its start is not recognised, and the whole text decides; only EvidenceReader concludes this
    Properties,
    Deployment,     // an environment file, a compose file or YAML with settings of a broker or of topics
    DescribeOutput, // of kafka-topics.sh or kafka-configs.sh
    FileList
};

/// `sample` is the start of the text, of at most kEvidenceSampleBytes.
EvidenceKind kindOfEvidence(std::string_view sample, EvidenceOrigin origin);

/// Tells whether the text is JSON that Seglens has written. That can quote a server log, but is none.
bool startsAsOwnResult(std::string_view sample);

/// Tells whether these first bytes of a file are text, and not binary data, a segment or an archive.
bool startsAsText(std::string_view sample);

/// Tells whether the file is named as brokers and their services name their logs and settings, also when these are
/// rotated or compressed.
bool isNamedLikeEvidence(std::string_view path);

/// Removes the byte order mark, and the zero that UTF-16 adds to each ASCII character.
std::string asSingleBytes(std::string_view text);

bool containsAnyOf(std::string_view text, std::initializer_list<std::string_view> parts);

} // namespace core
