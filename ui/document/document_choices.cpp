// What the user has told the document about its files. It is a part of the work on the case, so it outlasts the window.

#include "ui/document/document.h"
#include "ui/document/kept_work.h"

namespace ui {

const core::Settings& Document::givenSettings() const
{
    return work_->get().choices.settings;
}

void Document::setGivenSettings(const core::Settings& given)
{
    work_->edit([given](CaseWork& work) { work.choices.settings = given; });
    takeChoices();
}

std::optional<core::TimestampMs> Document::now() const
{
    return work_->get().choices.now;
}

void Document::setNow(std::optional<core::TimestampMs> time)
{
    if (time != now()) {
        work_->edit([time](CaseWork& work) { work.choices.now = time; });
        takeChoices();
    }
}

core::StartOptions::Source Document::statedSource() const
{
    return work_->get().source;
}

void Document::setStatedSource(core::StartOptions::Source source)
{
    if (source != statedSource()) {
        work_->stateSource(source, hasGlance() ? glance_->identityOfRoots : 0);
        takeChoices();
    }
}

const std::string& Document::pastedLog() const
{
    return work_->get().choices.pastedLog;
}

void Document::setPastedLog(const std::string& text)
{
    work_->edit([text](CaseWork& work) { work.choices.pastedLog = text; });
    reloadAfterChange({});
}

void Document::takeChoices()
{
    if (case_ != nullptr && stage_ != Stage::Opening && stage_ != Stage::Failed) {
        adoptCase();
    }
}

} // namespace ui
