#pragma once
// The bytes of a log, uncompressed, as one bar of values, headers, keys and overhead, with its legend.

#include <QWidget>

#include <vector>

#include "core/format/field.h"
#include "core/remedy/size/size_profile.h"

namespace ui {

class SizePartsBar : public QWidget {
    Q_OBJECT
public:
    explicit SizePartsBar(QWidget* parent);

    void setProfile(const core::SizeProfile& profile);
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    struct Part {
        const char* name = nullptr; // a TR()
        std::uint64_t bytes = 0;
        core::FieldKind colour = core::FieldKind::Value;
    };

    void paintBar(QPainter& painter, const QRectF& bar) const;
    void paintLegend(QPainter& painter, const QRectF& legend) const;

    std::vector<Part> parts_;
    std::uint64_t total_ = 0;
};

} // namespace ui
