#include "ui/bytes/diff_pin.h"

#include "core/report/pins/pinned_difference.h"
#include "core/segment/open_input.h"
#include "ui/bytes/diff_panel.h"
#include "ui/document/document.h"
#include "ui/document/names.h"
#include "ui/look/widgets.h"
#include "ui/pins/pinning.h"

namespace ui {

namespace {

constexpr std::ptrdiff_t kItemsBeforePinned = 5; // a batch can have more differences than a figure has room for

core::Result<core::DiffInput> sidesOfPin(const Glance& glance, const Pin& pin, const core::RunContext& context)
{
    const auto own = glance.partition != nullptr
                         ? core::Result<core::PartitionDir>(*glance.partition)
                         : core::partitionToCompare(core::selectPartition(glance.opened, pin.home), pin.home);
    if (!own) {
        return own.error();
    }
    const std::string other = encodedName(pin.compared.other);
    const core::Result<core::Opened> opened = glance.map->find(other) != nullptr
                                                  ? core::selectPartition(glance.opened, other)
                                                  : core::openInput(other, context);
    const auto replica = opened ? core::partitionToCompare(opened.value(), own.value().dir) : opened.error();
    if (!replica) {
        return replica.error();
    }
    return core::diffOfReplicas(own.value(), replica.value(), {encodedName(pin.compared.ownFile), opened.value().file});
}

core::Result<core::PinDrawing> drawPinnedPair(const core::Difference& difference, const Pin& pin,
                                              const core::RunContext& context)
{
    // Retention changes the numbers of a log's pairs, but not their offsets.
    const bool hasOffset = pin.place.offset && difference.input().holdsBatches();
    const std::optional<core::DiffStretch> stretch = hasOffset ? difference.stretchOfOffset(*pin.place.offset, context)
                                                               : difference.stretchOfPair(pin.compared.pair, context);
    const core::Error gone{core::Errc::Io, "the difference is gone"};
    if (!stretch) {
        return gone;
    }

    constexpr std::size_t kMostItems = 30;
    const std::uint64_t pair = stretch->first.number;
    const core::Result<core::DiffRows> rows = core::readDiffRows(
        difference, core::InternalDecoder(std::nullopt),
        {.anchor = {pair, pin.compared.part}, .itemsBefore = kItemsBeforePinned, .itemsAfter = kMostItems}, context);
    if (!rows) {
        return rows.error();
    }
    std::vector<core::DiffItem> items = rows.value().items;
    std::erase_if(items, [pair](const core::DiffItem& each) { return each.id.pair != pair; });
    if (std::ranges::count(items, core::DiffItemKind::Heading,
                           [](const core::DiffItem& each) { return each.id.kind; }) == 0) {
        return gone;
    }
    // Without the pinned offset, the stretch is a later difference, which the caption is not about.
    if (hasOffset && std::ranges::count(items, pin.place.offset, &core::DiffItem::offset) == 0) {
        return gone;
    }
    return core::drawDifference(difference.input(), items);
}

} // namespace

void offerDifferencePin(const ViewContext& context, DiffPanel& panel, const std::function<QString()>& other)
{
    DiffView* const view = &panel.view();
    QToolButton* const button = newPinButton(context, &panel, "diff.pin", [context, view, other] {
        const core::DiffItem* const current = view->currentItem();
        if (current == nullptr || !context.document.hasGlance()) {
            return;
        }
        const Pin pin{.kind = Pin::Kind::Difference,
                      .page = other ? QStringLiteral("compare") : QString(),
                      .place = {.offset = current->offset},
                      .compared = {.other = other ? other() : QString(),
                                   .ownFile = decodedName(context.document.glance().opened.file),
                                   .pair = current->id.pair,
                                   .part = current->id.part}};

        std::vector<core::DiffItem> items = view->currentItems();
        const std::ptrdiff_t before = std::ranges::find(items, current->id, &core::DiffItem::id) - items.begin();
        items.erase(items.begin(), items.begin() + std::max<std::ptrdiff_t>(0, before - kItemsBeforePinned));
        pinFigure(context, view, pin, [difference = view->difference(), items](const core::RunContext&) {
            return core::drawDifference(difference->input(), items);
        });
    });
    panel.toolbar().addWidget(button);
    pinOnShortcut(context, &panel, button);
    button->setEnabled(false);
    QObject::connect(view, &DiffView::changed, button,
                     [view, button] { button->setEnabled(view->currentItem() != nullptr); });
}

PinWork drawingOfDifference(const Document& document, const Pin& pin)
{
    return [glance = document.sharedGlance(), pin](const core::RunContext& context) {
        const core::Result<core::DiffInput> sides = sidesOfPin(*glance, pin, context);
        const auto found = sides ? core::Difference::find(sides.value(), context) : sides.error();
        return found ? drawPinnedPair(*found.value(), pin, context) : found.error();
    };
}

} // namespace ui
