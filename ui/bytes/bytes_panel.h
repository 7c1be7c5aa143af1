#pragma once
// The Bytes panel: the bytes of the selected file, or of the selected batch decompressed, with the path to the field
// that is selected. It follows the selection and sets it.

#include "core/records/query/match_finder.h"
#include "ui/bytes/byte_fetch.h"
#include "ui/bytes/hex_copy.h"
#include "ui/bytes/hex_view.h"
#include "ui/document/batch_indexes.h"
#include "ui/document/selected_unit.h"
#include "ui/document/view.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/panel_header.h"
#include "ui/widgets/section_header.h"

class QPushButton;

namespace ui {

class LogSteps;

class BytesPanel : public View {
    Q_OBJECT
public:
    BytesPanel(const ViewContext& context, QWidget* parent);

    bool isLoaded() const override;
    QWidget* titleBar() override { return header_; }

    HexView* hex() const { return hex_; }
    bool showsDecompressed() const { return source_.isStream(); }
    /// Until the user asks, a record of a compressed batch is shown decompressed.
    void setPrefersDecompressed(bool decompressed);
    QString pathText() const { return path_->text(); }

private:
    void registerActions();
    void retranslate();
    void applyPreferences();
    void follow(); // the unit changed
    void followSelection(const Selection& selection, QObject* origin);
    ByteSource wantedSource() const;
    void showPlace();
    void reveal();
    void showNote();
    void refreshHeader();
    void fetch(const std::vector<std::uint64_t>& numbers);
    void findRanges();
    void showMarks();
    void choose(std::uint64_t pos, std::uint64_t length);
    void chooseByte(std::uint64_t pos);
    /// The field of the selected record's key or value at this byte.
    std::optional<ByteSpan> innerFieldAt(std::uint64_t pos) const;
    bool showsRecordBytes() const;
    /// The next damaged or unparsed range; null if there is none.
    const HexRange* unparsed(int direction) const;
    void showMenu(const QPoint& position);
    void copy(CopyForm form);
    QString tipAt(std::uint64_t pos);
    std::shared_ptr<const BatchIndex> batchIndex() const;
    std::vector<ByteSpan> parentsOf(std::uint64_t pos, std::uint64_t length) const;

    SelectedUnit& unit_;
    LogSteps* steps_;
    HexCache cache_;
    SectionHeader* header_;
    ElidedLabel* path_;
    Stepper* batchStepper_;
    Stepper* problemStepper_;
    ChoiceButtons* space_;
    ChoiceButtons* form_;
    QWidget* note_;
    QLabel* noteGlyph_;
    ElidedLabel* noteText_;
    QPushButton* noteButton_;
    HexView* hex_;
    ByteSource source_;
    HitPositions hits_;
    core::MatchFinder finder_;
    std::optional<std::uint64_t> chosenByte_; // while its record is being read
    std::optional<bool> prefersDecompressed_;
    bool findingRanges_ = false;
    bool keepPlace_ = false; // the last selection came from here
    ByteSpan userRange_;     // selected byte by byte
    QString fetchFailure_;
};

} // namespace ui
