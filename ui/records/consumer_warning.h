#pragma once
// Above the list "As read_committed", which follows the transaction markers: what real consumers get instead, because
// an index is wrong.

#include "ui/widgets/banner.h"

namespace ui {

class Document;

class ConsumerWarning : public Banner {
public:
    ConsumerWarning(Document& document, QWidget* parent);

    /// Whether the list shows what a consumer should get.
    void setApplies(bool applies);

private:
    void showDifferences();

    Document& document_;
    bool applies_ = false;
};

} // namespace ui
