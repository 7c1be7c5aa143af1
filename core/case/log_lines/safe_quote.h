#pragma once
// The form in which words from a log or a settings file may be shown. People paste findings into tickets and chats, so
// a quote must not give away credentials or the content of records.

#include <string>
#include <string_view>

namespace core {

/// Masks credentials and record content with "***", and escapes control characters. A long text is shortened so that
/// the words in `decisive`, by which the message was recognised, stay.
std::string safeQuote(std::string_view text, std::string_view decisive = {});

/// Replaces host names and IP addresses by HOST, and masks the names of users.
/// safeQuote() leaves those in, because the operator needs them. A report that is meant for others applies this too.
std::string withoutHosts(std::string quote);

} // namespace core
