#pragma once
// Bytes beside their decoded fields: the third mode of the Records page, the corrupt bytes on Health, and the bytes of
// a lesson. It reads the rows in jobs, follows the selection and sets it.

#include <QTimer>

#include "core/report/bytes/byte_rows.h"
#include "ui/bytes/hex_copy.h"
#include "ui/document/selected_unit.h"
#include "ui/document/view.h"

namespace ui {

class ByteRowsView;
class BytesPanel;
class FaultBanner;
class SectorLane;
class ShownCopies;

/// One corrupt place of a finding.
struct ShownFault {
    core::BytePlace place = {};
    QString finding = {}; // its id
    bool stopsConsumers = false;
    friend bool operator==(const ShownFault&, const ShownFault&) = default;
};

class ByteRowsPage : public View {
    Q_OBJECT
public:
    ByteRowsPage(const ViewContext& context, QWidget* parent);

    /// Whether the selection lies in a log whose bytes this page can show, or in no file at all.
    static bool canShow(const Selection& selection, const Document& document);

    bool isLoaded() const override;
    ByteRowsView* rows() const { return rows_; }
    FaultBanner* banner() const { return banner_; }
    /// It hides the batches without a match. While the bytes are searched, it only marks records.
    void setFilter(core::BatchFilter filter, bool searchesBytes);
    /// For a lesson: what is selected at first is also unfolded and explained.
    void teachSelection() { teaches_ = true; }
    /// For Health. The page then stays at this fault, and no longer follows the selection.
    void setFault(const ShownFault& fault);

signals:
    /// For the readable records of a corrupt batch or range.
    void exportWanted(const core::ListPlace& unit);

private:
    void restart();
    void readAgain();
    void read();
    void followSelection();
    void selectCurrent();
    void showFaultInView();
    void showOtherFile(bool shows);
    void takeMatches();
    void goToSector(std::uint64_t pos);
    void goToSource(const core::WrongBytes& copy);
    std::multimap<core::Offset, core::Mark> exactMarks() const;
    void registerActions();
    void showMenu(const QPoint& position);
    void copy(CopyForm form);

    SelectedUnit& unit_;
    ShownCopies& copies_;
    FaultBanner* banner_;
    SectorLane* sectors_;
    ByteRowsView* rows_;
    BytesPanel* otherFile_ = nullptr; // in place of the rows, for a match outside the logs
    QTimer later_;
    std::shared_ptr<const core::ByteRowReader> reader_;
    core::BatchFilter filter_;
    bool searchesBytes_ = false;
    core::CopiesBySegment shownCopies_;
    std::multimap<core::Offset, core::Mark> marks_;
    std::optional<std::string> partition_; // the directory whose rows are shown
    bool isStale_ = true;                  // nothing is read while the page is hidden
    bool selectionMoved_ = true;           // by someone else, and the rows have not followed yet
    bool isAtMatch_ = false;               // the selection is one of a search of the bytes
    bool teaches_ = false;
    std::optional<ShownFault> fault_;
};

} // namespace ui
