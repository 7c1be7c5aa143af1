#pragma once
// The broker that the window has in mind (release, kind of start) and what it does at its next start on the opened
// partition: predicted on the document's pool, kept by release line and kind of start. Part of the document.

#include <QObject>
#include <QString>

#include <array>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <utility>

#include "core/case/case.h"
#include "core/diagnosis/check_partition/start_predictor.h"
#include "core/storage/internal_topics/cluster_state.h"

namespace ui {

class Document;
struct Glance;

/// `line` is an index into core::releaseLines().
core::Release releaseOfLine(std::size_t line);
/// The reverse, for any patch of the line. Nothing for a line that Kafka has not had.
std::optional<std::size_t> lineOfRelease(const core::Release& release);

using core::StartHandle;

/// The log dir as a start would leave it.
struct LogDirAfter {
    std::shared_ptr<const core::Directory> directory;
    std::string dir; // the opened partition, as it is called then
};

class Starts : public QObject {
    Q_OBJECT
public:
    using Kind = core::StartOptions::Kind;

    explicit Starts(Document& document);

    /// What the user chose, or else what the files show.
    core::Release release() const { return releaseAt(line()); }
    QString releaseName() const { return QString::fromStdString(core::releaseLines()[line()]); }
    std::size_t line() const { return chosenLine_.value_or(foundLine_); } // in core::releaseLines()
    std::optional<core::Release> chosenRelease() const;
    Kind kind() const { return kind_; }
    bool foundClean() const { return foundClean_; } // the marker of a clean shutdown is there
    bool isClean() const { return kind_ == Kind::Auto ? foundClean_ : kind_ == Kind::Clean; }
    /// Another kind of start than the files say.
    bool isChanged() const { return isClean() != foundClean_ || (foundMixed_ && kind_ != Kind::Auto); }
    /// Some of the log dirs were shut down cleanly and others not; each is judged by its own files.
    bool isMixed() const { return foundMixed_ && kind_ == Kind::Auto; }

    /// The root files or the user say whether the last shutdown was clean.
    bool isKindKnown() const { return rootFiles_ || kind_ != Kind::Auto; }

    void setLine(std::size_t line);
    void setKind(Kind kind);

    /// For the chosen release and kind; null: not known yet, or failed.
    StartHandle current() const { return at(line(), isClean()); }
    StartHandle at(std::size_t line, bool clean) const;
    QString failure() const; // of the current one: a sentence
    bool isPredicting() const { return predicting_; }
    /// All release lines, clean and unclean; arrive one by one.
    void predictAll();
    bool isPredictingAll() const { return predictingAll_; }
    bool hasAll() const;
    /// So much that it is read for every release only when asked.
    bool isLarge() const;
    /// Once more, after it failed or was stopped.
    void predictAgain();

    /// Makes the log dir as the chosen start leaves it.
    void makeAfter(QObject* receiver, std::function<void(const core::Result<LogDirAfter>&)> done);

    /// The topic's settings are known now. Predictions wait for them.
    void settingsChanged();
    /// The document has other files now. Before anybody hears of them.
    void adopt(const Glance& glance);
    /// Takes over the Kafka version that the files show.
    void adopt(const core::Case& subject);

signals:
    void contextChanged(); // release or kind of start
    void predicted();      // the chosen startup is known, or known to fail
    void otherPredicted(); // only the Startup page shows those of other versions

private:
    using Key = std::pair<std::size_t, bool>; // release line, clean
    void predictCurrent();
    void keep(const Key& key, const StartHandle& start);
    void change(std::optional<std::size_t> chosen, Kind kind);
    core::Release releaseAt(std::size_t line) const { return line == foundLine_ ? found_ : releaseOfLine(line); }
    /// For a worker: making the options looks at the disk.
    std::function<core::StartPredictor()> predictorFor(const Key& key) const;

    Document& document_;
    std::optional<std::size_t> chosenLine_;
    core::Release found_ = core::kNewestRelease;
    std::size_t foundLine_ = 0;
    Kind kind_ = Kind::Auto;
    bool foundClean_ = false;
    bool foundMixed_ = false;
    bool rootFiles_ = false;
    std::map<Key, StartHandle> known_;
    std::optional<core::Error> failure_;
    bool predicting_ = false;
    bool predictingAll_ = false;
    quint64 round_ = 0; // grows with the files: what was predicted for older ones is dropped
};

} // namespace ui
