#pragma once
// What lies behind the switch "Latest per key": the job that finds the latest record of each key in view, the field
// for the time whose state is wanted, and what has to be said about the result.

#include <QObject>

#include "core/records/query/latest_records.h"
#include "ui/document/view.h"

namespace ui {

class Banner;
class FilterField;

class LatestPerKey : public QObject {
    Q_OBJECT
public:
    LatestPerKey(const ViewContext& context, QWidget* parent);

    /// These two are for the owner to place. The banner tells why a key may have another value, or may be missing.
    FilterField* untilField() const { return field_; }
    Banner* doubts() const { return doubts_; }
    void setUntil(std::optional<core::TimestampMs> time);
    /// Starts the search, unless it has been made or is running with these options.
    void setWanted(bool isWanted, bool stopsAtCorruption);
    /// Other records are in view now.
    void forget();
    void retranslate();

    bool isSearching() const { return isSearching_; }
    /// Null unless they are wanted and found.
    std::shared_ptr<const core::LatestRecords> records() const { return isWanted_ ? records_ : nullptr; }
    /// Why records that are wanted cannot be listed. Empty if they can.
    QString obstacle() const { return isWanted_ ? obstacle_ : QString(); }
    /// How records() were chosen.
    QString explanation() const;

signals:
    void changed(); // the list needs other rows
    void failed();

private:
    using Options = std::pair<std::optional<core::TimestampMs>, bool>; // until, and whether it stops at corruption

    void readUntil();
    void search(const Options& options);
    void showDoubts();

    ViewContext context_;
    FilterField* field_;
    Banner* doubts_;
    std::optional<core::TimestampMs> until_;
    std::optional<Options> searched_; // those of records_, of the running job, or of a refusal
    std::shared_ptr<const core::LatestRecords> records_;
    QString obstacle_;
    bool isWanted_ = false;
    bool isSearching_ = false;
    bool isFieldFaulty_ = false;
};

} // namespace ui
