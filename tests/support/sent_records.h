#pragma once
// What the producers of the fixture known/traffic have sent, by their own delivery reports.

#include <cstdint>
#include <fstream>
#include <string>
#include <vector>

#include "tests/support/fixtures.h"

namespace test {

struct SentRecord {
    std::string topic;
    std::size_t partition = 0;
    std::int64_t offset = 0;
    std::int64_t time = 0;
    std::string key;
    std::string status; // a field of its value
    std::string source; // a header
    std::string fate;   // sent, aborted or compacted
};

/// Those that are still in the log of the topic.
inline std::vector<SentRecord> recordsSentTo(const std::string& topic)
{
    std::ifstream table(fixture("known/traffic") + "/sent.tsv");
    std::string heading;
    std::getline(table, heading);

    std::vector<SentRecord> records;
    for (SentRecord each; table >> each.topic >> each.partition >> each.offset >> each.time >> each.key >>
                          each.status >> each.source >> each.fate;) {
        if (each.topic == topic && each.fate != "compacted") {
            records.push_back(each);
        }
    }
    return records;
}

} // namespace test
