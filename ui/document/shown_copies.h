#pragma once
// Looks in jobs for the places from which the corrupt bytes of the open partition were copied: by their headers, then
// in the whole partition, and then in the rest of the case.

#include <QObject>

#include <memory>

#include "core/diagnosis/catalogue/finding.h"
#include "core/storage/damage/copied_sectors.h"

namespace ui {

class Document;

class ShownCopies : public QObject {
    Q_OBJECT
public:
    static ShownCopies& of(Document& document);

    /// So far.
    const core::CopiesBySegment& copies() const { return copies_; }
    /// The first one in this place of a finding, or null.
    const core::WrongBytes* copyAt(const core::Finding& finding, std::size_t place) const;
    bool isSearching() const { return running_ != nullptr; }

signals:
    void changed();

private:
    struct Search;
    enum class Reach : std::uint8_t { Headers, Partition, Case };

    explicit ShownCopies(Document& document);
    void takeFindings();
    void search(const std::shared_ptr<Search>& search, Reach reach);

    Document& document_;
    std::vector<std::pair<std::string, std::uint64_t>> places_; // that were searched for, by file and position
    core::CopiesBySegment copies_;
    std::shared_ptr<Search> running_;
};

} // namespace ui
