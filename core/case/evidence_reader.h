#pragma once
// Reads one text, such as a file or a pipe, and adds it to the evidence as what it turns out to be.

#include "core/case/case_evidence.h"
#include "core/case/sent_files/evidence_kind.h"
#include "core/case/server_log/log_reader.h"
#include "core/io/text_blocks.h"

namespace core {

/// Takes the blocks of one text through sink(), and changes the evidence only in finish().
class EvidenceReader {
public:
    /// `source` is the name by which findings refer to the text.
    EvidenceReader(CaseEvidence& evidence, std::string source, EvidenceOrigin origin);

    /// The sink asks for no more blocks once the text is known to be no evidence.
    TextSink sink();

    /// Adds the text to the evidence, and tells whether it is evidence. `read` is how reading the blocks has ended.
    bool finish(const Status& read);

private:
    bool take(std::string_view block);
    bool readsOnAfterZeros() const;
    void decideKind();
    bool isScannedAsLog() const;

    void listIfExpected(const Status& read);
    void addLog(LogDigest log);
    void addFileList();
    void addSettings();

    CaseEvidence& evidence_;
    std::string source_;
    EvidenceOrigin origin_;

    std::optional<EvidenceKind> kind_; // nothing while the sample is collected
    bool isText_ = true;
    std::uint64_t bytes_ = 0;
    std::string heldText_; // the sample, and then all of a settings file
    MessageScanner scanner_;
    FileListReader listReader_;
};

/// Reads the content of a file, which may be compressed, with an EvidenceReader. Tells whether it is evidence.
bool addEvidenceContent(CaseEvidence& evidence, const FileContent& content, const std::string& source,
                        EvidenceOrigin origin, const RunContext& context);

/// Notes when the file at `path` was last written. Of several files with one `source`, the newest counts.
void noteModifiedTime(CaseEvidence& evidence, const std::string& source, const std::string& path);

Error notTextError(const std::string& name);

} // namespace core
