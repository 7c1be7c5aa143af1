#include "core/diagnosis/catalogue/stored_wording.h"

namespace core {

namespace {

struct StoredTitle {
    std::string_view variant;
    std::string_view title;
};

/// Only the variants that add traits are listed.
constexpr StoredTitle kStoredTitles[] = {
    {"controllers-empty", "The controllers have lost the metadata"},
    {"known", "Copy of a running broker"},
    {"overdue", "Expired records are not deleted"},
    {"zookeeper", "Log directory from ZooKeeper mode, settings for KRaft"},
    {"zookeeper-set-aside", "Log directory from ZooKeeper mode was started with KRaft"},
};

} // namespace

Traits traitsOfStoredTitle(std::string_view id, std::string_view title)
{
    const CheckRow* const row = findRow(id);
    for (const StoredTitle& stored : kStoredTitles) {
        if (row == nullptr || stored.title != title) {
            continue;
        }
        for (const FindingText& variant : row->variants) {
            if (variant.variant == stored.variant) {
                return variant.traits;
            }
        }
    }
    return {};
}

bool isStoredFixByFetching(std::string_view how)
{
    return how == "Nothing to repair: the broker fetches the partition from the leader once it runs.";
}

std::string withoutQuoteOfFile(std::string sentence)
{
    for (const std::string_view lead :
         {"which is no batch: ", "Expected version 0, found: ", "Expected NAME: VALUE, found: ",
          "fields, but the line is: ", "Not a number, or out of range: ", "space or tab before or after it: ",
          "The entry count is not a number: ", ".id is not a number: ", "neither 0 nor 1: ",
          "four hexadecimal digits: ", "not a non-negative integer: ", "22 characters of base64: "}) {
        if (const std::size_t at = sentence.find(lead); at != std::string::npos) {
            sentence.replace(at + lead.size(), std::string::npos, "***.");
        }
    }
    return sentence;
}

} // namespace core
