#pragma once
// What fills the disks: a bar for each broker, and one legend with the sums. With several brokers, a click on a bar
// chooses that broker.

#include <QWidget>

#include "core/diagnosis/inventory/disk_use.h"
#include "ui/document/scope.h"

class QGridLayout;

namespace ui {

class SectionHeader;

class DiskBars : public QWidget {
    Q_OBJECT
public:
    explicit DiskBars(QWidget* parent);

    /// The legend is about the `chosen` broker, or else about all.
    void setDisks(const core::Inventory& inventory, const CaseMap& map, std::optional<std::size_t> chosen);

signals:
    void brokerClicked(std::size_t broker);

private:
    class Bar;
    class Legend;
    void arrange();

    SectionHeader* header_ = nullptr;
    QGridLayout* grid_;
    Legend* legend_;
    std::vector<Bar*> bars_; // as in CaseMap::brokers
    int columns_ = 0;        // of the grid
};

} // namespace ui
