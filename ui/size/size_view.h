#pragma once
// The Size page: why a partition is as big as it is, and what would make it smaller. It reads the partition on a
// worker, and only while the page is visible.

#include <QTimer>

#include <memory>

#include "core/size/size_answer.h"
#include "ui/document/view.h"
#include "ui/size/measure_card.h"

class QLabel;
class QPushButton;

namespace ui {

class LinkButton;
class PanelHeader;
class SizePartsBar;
class SizeTable;
class StatePage;
class WriteRateChart;

class SizeView : public View {
    Q_OBJECT
public:
    SizeView(const ViewContext& context, QWidget* parent);

    bool isLoaded() const override { return !stale_ && !loading_; }
    /// Null while the partition is read, and if that failed.
    const core::SizeAnswer* answer() const { return answer_.get(); }

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    QWidget* makeCauses();
    QWidget* makeMeasures();

    void invalidate();
    void load();
    void showProgress();
    void chooseTimeAxis();

    void refresh();
    void showRecordSizes();
    void showLargestRecords();
    void showTopKeys();
    void showMeasures();
    static QStringList caveatsOf(const std::vector<core::SizeMeasure>& measures);
    MeasureCard::Action actionOf(const core::SizeMeasure& measure);
    std::function<void()> linkToFilter(const std::string& filter);

    StatePage* state_;
    QWidget* body_;
    WriteRateChart* chart_;

    PanelHeader* causesHeader_;
    QLabel* headline_;
    QLabel* details_;
    SizePartsBar* parts_;
    SizeTable* sizes_;
    SizeTable* largest_;
    SizeTable* keys_;

    PanelHeader* measuresHeader_;
    QPushButton* copyPicture_;
    QWidget* cards_;
    QLabel* caveat_;
    LinkButton* retention_;

    std::shared_ptr<const core::SizeAnswer> answer_;
    QString failure_;
    QTimer progress_;
    bool stale_ = true;
    bool loading_ = false;
    bool hasSeenAxis_ = false;       // since the page came to the front; after that the user chooses
    bool hasChosenTimeAxis_ = false; // for the timeline, which was on offsets before
};

} // namespace ui
