// Kafka and its clients put secrets into their errors in many forms, so there is a regular expression for each form,
// with an example above it. They are applied in their order, and only to the few lines that are shown. To mask another
// name of a secret, add it to `secret` in maskCredentials(); to mask another form, add a row there.
//
// A quote is masked before it is shortened, since shortening could remove the name by which a secret is known.

#include "core/case/log_lines/safe_quote.h"

#include <algorithm>
#include <re2/re2.h>

#include "core/base/escape.h"
#include "core/base/pieces.h"
#include "core/case/log_lines/shorten_quote.h"

namespace core {

namespace {

/// A pattern and what replaces it. The pattern ignores case unless it begins with (?-i), and its dot matches a newline.
/// It works on bytes, because a log need not be valid UTF-8. Its first group is usually the name, which stays.
struct QuoteMask {
    QuoteMask(const std::string& regex, const char* replacement)
        : pattern("(?is)" + regex, RE2::Latin1)
        , rewrite(replacement)
    {
    }
    RE2 pattern;
    const char* rewrite;
};

/// In "RequestHeader(apiKey=PRODUCE, ...", apiKey is the type of a request and no secret. The name is dropped, so that
/// the masks leave the type and the rest of the line alone.
void protectRequestTypes(std::string& text)
{
    static const RE2 requestType(R"(\b(Request|Response)Header\(apiKey=([A-Z_]+),)", RE2::Latin1);
    RE2::GlobalReplace(&text, requestType, R"(\1Header(\2,)");
}

void maskCredentials(std::string& text)
{
    // A name that contains one of these words.
    static const std::string secret =
        R"([\w.-]*(?:passw(?:or)?d|pwd|passphrase|secret|token|credentials?|jaas\.config|)"
        R"(user\.info|authorization|\bsalt\b|(?:api|access|account|private|keystore|stored|server)[._-]?key)[\w.-]*)";
    // A value in double or single quotes, whose closing one may be cut off, or else the rest of the line.
    // A password can contain blanks, so without quotes nothing shows where it ends.
    static const std::string value = R"re((?:\\?"(?:\\.|[^"])*"?|'[^']*'?|[^\n]+))re";

    // Each row sees what the rows above have left. A new row goes at the end, where it cannot hide a name from them.
    static const QuoteMask masks[] = {
        // An entry of a config as the admin client prints it: name=ssl.key.password, value=VALUE
        {"(name='?" + secret + R"(\b.*?\bvalue=))" + value, R"(\1***)"},
        // ssl.key.password=VALUE, token -> VALUE, "secret": VALUE
        {"(" + secret + R"((?:\\?["']?\s*(?:=|->)|\\?["']\s*:)\s*))" + value, R"(\1***)"},
        // --password VALUE
        {"(--" + secret + " +)" + value, R"(\1***)"},
        // password "VALUE"
        {R"re((\bpassw(?:or)?d +)"[^"]*"?)re", R"(\1***)"},
        // Kafka's JAAS parser quotes a part of a badly quoted password.
        {"(Value not specified for key ').*(' in JAAS)", R"(\1***\2)"},
        // password: VALUE. This has fewer names, since a colon also follows the class of an exception.
        {R"((\b[\w.-]*(?:passw(?:or)?d|secret|token|authorization|api[._-]?key)\\?["']?\s*:\s*))" + value, R"(\1***)"},
        // A JAAS login module names its users in the options that hold their passwords, user_NAME=VALUE,
        {R"((\buser_)[\w.@-]+(\s*=\s*))" + value, R"(\1***\2***)"},
        // and in username="NAME" and principal="NAME",
        {R"re((\b(?:username|principal)\s*=\s*)(?:\\?"[^"]*"?|'[^']*'?))re", R"(\1***)"},
        // also without quotes.
        {R"((LoginModule\b.*?\busername\s*=\s*)[^\s;]+)", R"(\1***)"},
        // A ConfigException quotes the value before the name.
        {"(Invalid value ).*( for configuration " + secret + ")", R"(\1***\2)"},
        // https://user:PASSWORD@host
        {R"((://[^/\s:@]*:)[^\s]*@)", R"(\1***@)"},
        // Any parameter of a URL can grant access.
        {R"re((\w://[^\s?#"']*[?#])[^\s"')\]]+)re", R"(\1***)"},
        // The same parameters outside a URL: sig=VALUE
        {R"((\b(?:[\w-]*signature|sig|pass|passcode|cookie|sessionkey)\s*=\s*)[^\s&;,]+)", R"(\1***)"},
        // The header of a request: Cookie: VALUE
        {R"((\bcookie: *)[^\n]+)", R"(\1***)"},
        // An identity of ZooKeeper: digest user:PASSWORD
        {R"re((digest\b["',:= ]+[^\s:"']+:)[^\s"'][^\s,"']*)re", R"(\1***)"},
        // curl -u user:PASSWORD
        {R"(((?:^|\s)(?:-u|--user) +[^\s:]+:)\S+)", R"(\1***)"},
        // jdbc:oracle:thin:user/PASSWORD@host
        {R"((jdbc:oracle:\w+:[^\s/@]+/)\S*@)", R"(\1***@)"},
        // <password>VALUE</password>
        {"(<" + secret + ">)[^<]+", R"(\1***)"},
        // password 'VALUE'
        {R"re((\bpassw(?:or)?d +)'[^']*'?)re", R"(\1***)"},
        // The rest is known by its shape: a JWT, a key of AWS, and a token of GitHub, Slack or Vault,
        {R"((?-i)\b(?:eyJ[\w-]{8,}\.[\w.-]+|A[KS]IA[A-Z0-9]{16}|gh[pousr]_\w{20,}|xox[a-z]-[\w-]{10,}|hv[sb]\.[\w-]{20,}))",
         "***"},
        // Basic authentication, whose Base64 is told from a word by a capital, a digit or a sign inside it,
        {R"((?-i)(\bBasic +)[A-Za-z0-9+/]+[A-Z0-9+/][A-Za-z0-9+/]{6,}=*)", R"(\1***)"},
        // a bearer token,
        {R"((\bbearer +)[\w.~+/=-]{8,})", R"(\1***)"},
        // and a key in PEM.
        {"(-----BEGIN [A-Z ]*KEY-----).*", R"(\1***)"},
    };
    for (const QuoteMask& mask : masks) {
        RE2::GlobalReplace(&text, mask.pattern, mask.rewrite);
    }
}

/// Masks the content of records, as clients, Streams, Connect and their parsers print it. Nothing shows where that
/// ends, so the rest of the text goes.
void maskRecordContent(std::string& text)
{
    static const QuoteMask masks[] = {
        // key=..., value: ..., payload=..., headers=...
        // "key" must not be the end of a longer name such as ssl.key. The other three words must follow the start, a
        // sign such as "(", or a blank that does not have a quote two characters before it. So "Record(topic=a,
        // value=x)" is masked, and "name='retention.ms', value=1", which is a setting, is not.
        {R"re(((?:(?:^|[^\w.-])keys?|(?:^|[^']. |[^\w. -])(?:values?|payload|headers))\\?["']?\s*[=:]\s*).+)re",
         R"(\1***)"},
        // The wordings that put no "=" or ":" before the content.
        {R"((\brecord \(key |\bfor key |\bwith key |deserialize data |Unrecognized token |\[Source: ).+)", R"(\1***)"},
        // Kafka repeats what it cannot parse in a checkpoint or partition.metadata, which a record may have
        // overwritten.
        {R"((Malformed line in [\w ]*file(?: [(\[].*?[)\]])?: ).+)", R"(\1***)"},
        {R"((Input string (?:with prefix )?`)[^`]*)", R"(\1***)"},
    };
    for (const QuoteMask& mask : masks) {
        RE2::GlobalReplace(&text, mask.pattern, mask.rewrite);
    }

    // The same for a number. Kubernetes' tcp://HOST:PORT and the mark of an unfinished repair explain the error.
    static const RE2 knownInput(R"(For input string: "(?:tcp://|Seglens ))");
    static const RE2 input(R"((For input string: ").+)", RE2::Latin1);
    if (!RE2::PartialMatch(text, knownInput)) {
        RE2::Replace(&text, input, R"(\1***)");
    }
}

} // namespace

std::string safeQuote(std::string_view text, std::string_view decisive)
{
    std::string quote(withoutBlanks(text));
    protectRequestTypes(quote);
    maskCredentials(quote);

    // The keys and values in a ConfigException are those of settings, and name the cause of a failed startup.
    if (quote.find("ConfigException") == std::string::npos) {
        maskRecordContent(quote);
    }

    std::ranges::replace(quote, '\t', ' ');
    shortenQuote(quote, decisive);
    return escapeName(quote);
}

std::string withoutHosts(std::string quote)
{
    // The first group of each is what stays before the host.
    static const RE2 hosts[] = {
        // The host of a URL or a listener: PLAINTEXT://HOST
        RE2(R"((://(?:[^/\s@]*@)?)[\w.-]+)", RE2::Latin1),
        // An IPv4 or IPv6 address, with the name that Java prints before it: kafka-1/10.0.0.1
        RE2(R"(()[\w.-]*/?(?:\b\d{1,3}(?:\.\d{1,3}){3}\b|\[[0-9a-fA-F]*:[0-9a-fA-F:%]*:[0-9a-fA-F%]*\]))", RE2::Latin1),
        // A name that only the words before it show to be a host: host=HOST
        // Java can repeat the name, as in "UnknownHostException: kafka-1: kafka-1: Name or service not known".
        RE2(R"((UnknownHostException: |No subject alternative DNS name matching |\bhost(?:name)? ?[=:] ?'?)[\w.-]+(?:: [\w.-]+:)?)",
            RE2::Latin1),
    };
    for (const RE2& host : hosts) {
        RE2::GlobalReplace(&quote, host, R"(\1HOST)");
    }

    // A name with a port: kafka-1:9092. It must have a letter near its start, which a time such as 10:00 has not.
    static const RE2 withPort(R"(\b(?:\d+[A-Za-z]{2}|[A-Za-z])[\w.-]*(/<unresolved>)?(:\d{2,5}\b))", RE2::Latin1);
    RE2::GlobalReplace(&quote, withPort, R"(HOST\1\2)");

    // A principal of Kafka's authorizer.
    static const RE2 user(R"(\bUser:[^\s)\]]+)", RE2::Latin1);
    RE2::GlobalReplace(&quote, user, "User:***");
    return quote;
}

} // namespace core
