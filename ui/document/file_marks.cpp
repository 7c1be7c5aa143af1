#include "ui/document/file_marks.h"

#include <algorithm>

#include "core/diagnosis/incidents/incident.h"
#include "core/format/layout.h"
#include "ui/document/names.h"
#include "ui/widgets/field_text.h"
#include "ui/widgets/words.h"

namespace ui {

std::vector<FileMark> marksIn(std::span<const core::Finding> findings, const QString& dir, const QString& file)
{
    const std::string dirName = encodedName(dir);
    const std::string fileName = encodedName(file);
    std::vector<FileMark> marks;
    for (const core::Finding& finding : findings) {
        if (finding.file != fileName || finding.dir != dirName || !core::isProblem(finding)) {
            continue;
        }
        for (std::size_t place = 0; place < finding.places.size(); ++place) {
            marks.push_back({core::markOf(finding, place), finding.places[place], lookOf(finding.severity),
                             core::blamesRecord(finding)});
        }
    }
    return marks;
}

const FileMark* markAt(std::span<const FileMark> marks, std::uint64_t pos, std::uint64_t length)
{
    const auto found = std::ranges::find_if(marks, [&](const FileMark& each) {
        return each.mark.pos < pos + length && pos < each.mark.pos + std::max<std::uint64_t>(each.mark.length, 1);
    });
    return found == marks.end() ? nullptr : &*found;
}

QString markValueText(const core::FieldSpec& field, std::int64_t value)
{
    return std::string_view(field.unit) == core::unit::kTime && value >= 0
               ? formatTime(value)
               : fieldValueText({.spec = &field, .value = value});
}

} // namespace ui
