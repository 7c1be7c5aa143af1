#pragma once
// Advice on the settings of the indexes. It takes no room unless there is some.

#include <vector>

#include "core/base/text.h"
#include "ui/document/view.h"
#include "ui/widgets/elided_label.h"

namespace ui {

class IndexAdvice : public ElidedLabel {
    Q_OBJECT
public:
    IndexAdvice(const ViewContext& context, QWidget* parent);

    bool isLoaded() const { return !reading_; }

signals:
    void loadedChanged();

private:
    void load();
    void refresh();

    ViewContext context_;
    std::vector<core::Text> sentences_;
    bool stale_ = true;
    bool reading_ = false;
};

} // namespace ui
