#include "ui/window/screenshot.h"

#include <QPixmap>

#include "ui/lesson/lesson_view.h"
#include "ui/timeline/timeline_view.h"
#include "ui/window/main_window.h"

namespace ui {

namespace {

constexpr int kRoundMs = 25;
/// Views ask for more when they are shown for the first time: the window has to stay quiet for a few rounds.
constexpr int kQuietRounds = 4;

const ViewSpec* wantedView(const QString& id, const Document& document)
{
    const ViewSpec* const page = findPage(id, document);
    return page != nullptr ? page : findView(id);
}

/// On the Indexes page, an offset is also looked up.
void selectTarget(Workspace& workspace, const GoTarget& target)
{
    const auto lookUp = [&workspace, target] {
        if (workspace.page() == u"indexes" && target.kind == GoTarget::Kind::Offset) {
            workspace.pages().lookUp(target);
        }
    };
    QObject::connect(&workspace.navigator(), &Navigator::arrived, &workspace, lookUp, Qt::SingleShotConnection);
    workspace.navigator().go(target);
}

} // namespace

void selectWhenLoaded(const ScreenshotRequest& request, MainWindow& window)
{
    if (!request.select) {
        return;
    }
    // The check of a large partition can take minutes, so only its files are waited for.
    auto* const timer = new QTimer(&window);
    QObject::connect(timer, &QTimer::timeout, &window, [timer, &window, target = *request.select] {
        Workspace* const workspace = window.workspace();
        const bool hasFiles = workspace != nullptr && workspace->document().hasGlance();
        if (!hasFiles && !window.isLoaded()) {
            return;
        }
        timer->stop();
        timer->deleteLater();
        if (hasFiles) {
            selectTarget(*workspace, target);
        }
    });
    timer->start(kRoundMs);
}

Screenshot::Screenshot(const ScreenshotRequest& request, MainWindow& window)
    : request_(request)
    , window_(window)
{
    window_.setWindowState(Qt::WindowNoState); // presenter mode would fill the screen
    window_.resize(request_.size);
    window_.show();
    if (!request_.view.isEmpty()) {
        window_.showPage(request_.view);
    }
    clock_.start();
    timer_.setInterval(kRoundMs);
    connect(&timer_, &QTimer::timeout, this, &Screenshot::step);
    timer_.start();
}

void Screenshot::select()
{
    selected_ = true;
    Workspace* workspace = window_.workspace();
    if (workspace == nullptr || !request_.select) {
        return;
    }
    selecting_ = true;
    connect(&workspace->navigator(), &Navigator::arrived, this, [this] { selecting_ = false; });
    connect(&workspace->navigator(), &Navigator::failed, this, [this](const QString& sentence) {
        selecting_ = false;
        failure_ = sentence;
    });
    selectTarget(*workspace, *request_.select);
}

void Screenshot::step()
{
    Workspace* workspace = window_.workspace();
    if (clock_.elapsed() > kMostMs) {
        failure_ = tr("%1 did not finish loading within %n second(s).", nullptr, kMostMs / 1000)
                       .arg(workspace == nullptr ? request_.file : workspace->document().path());
    } else if (window_.lesson() != nullptr) {
        failure_ = window_.lesson()->failure();
    } else if (workspace != nullptr && workspace->document().stage() == Document::Stage::Failed &&
               workspace->document().mergedResults() == nullptr) {
        failure_ = workspace->document().failure();
    } else if (workspace != nullptr && !request_.view.isEmpty() && workspace->isLoaded() &&
               findView(workspace->page()) != wantedView(request_.view, workspace->document()) &&
               request_.view != QLatin1String("help")) {
        failure_ = tr("%1 has no view \"%2\".").arg(workspace->document().path(), request_.view);
    }
    if (!failure_.isEmpty()) {
        timer_.stop();
        emit done(failure_);
        return;
    }
    if (!window_.isLoaded() || selecting_) {
        quiet_ = 0;
        return;
    }
    if (!selected_) {
        select();
        return;
    }
    if (const int level = std::exchange(request_.zoom, 0); level > 0 && workspace != nullptr) {
        TimelineCanvas* const canvas = static_cast<TimelineView*>(workspace->timeline())->canvas();
        canvas->zoomTo(static_cast<TimelineLevel>(level - 1), canvas->choice().offset.value_or(canvas->data().from));
        return;
    }
    if (++quiet_ < kQuietRounds) {
        return;
    }
    timer_.stop();
    const bool saved = window_.grab().save(request_.file);
    emit done(saved ? QString() : tr("%1 could not be written.").arg(request_.file));
}

} // namespace ui
