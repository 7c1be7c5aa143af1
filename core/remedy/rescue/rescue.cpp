#include "core/remedy/rescue/rescue.h"

#include "core/broker/startup/start_model.h"
#include "core/io/copy_tree.h"
#include "core/io/lock.h"
#include "core/io/system.h"
#include "core/remedy/rescue/kept_segments.h"

namespace core {

namespace {

/// Refused unless this user can see the broker's open files.
OtherProcess visibleBrokerOf(const std::vector<std::string>& logDirs)
{
    for (const std::string& logDir : logDirs) {
        const std::optional<int> id = processThatLocks(logDir);
        const std::optional<OtherProcess> broker = id ? processWithId(*id) : std::nullopt;
        if (broker && broker->showsOpenFiles()) {
            return *broker;
        }
        if (broker) {
            throw makeError(Errc::Refused,
                            TR("the broker has user ID %1 and group ID %2, and this command has %3 and "
                               "%4, so it cannot see the broker's open files. Run it with the broker's "
                               "user and group, or as root on the host"),
                            {arg::number(broker->uid), arg::number(broker->gid), arg::number(sys::userId()),
                             arg::number(sys::groupId())});
        }
    }
    throw makeError(Errc::Refused,
                    TR("this user sees no process that has %1 locked. If the broker still runs, run "
                       "this command on its host, with its user and group or as root"),
                    {arg::path(logDirs.front())});
}

std::vector<std::string> absoluteLogDirs(const std::vector<std::string>& logDirs)
{
    std::vector<std::string> paths;
    for (const std::string& logDir : logDirs) {
        const std::optional<std::string> path = realPath(logDir);
        if (!path) {
            throw ioError("open", logDir, errno);
        }
        paths.push_back(*path);
    }
    return paths;
}

class RescueRun {
public:
    RescueRun(const RescueRequest& request, const RunContext& context, const std::function<void(const Text&)>& say)
        : context_(context)
        , say_(say)
        , logDirs_(absoluteLogDirs(request.logDirs))
        , folder_(request.folder, logDirs_.front())
        , earlierProcess_(earlierProcessIn(folder_))
        , broker_(visibleBrokerOf(logDirs_))
        , segments_(broker_, logDirs_)
    {
    }

    void run()
    {
        segments_.look();
        if (segments_.deletedCount() == 0) {
            say_(sentence(TR("The broker has no deleted segment open, so there is nothing to rescue.")));
            return;
        }
        segments_.requireRoom(folder_);
        prepareFolder();

        constexpr int kPauseMs = 200;
        while (!copyOrTellWhyNot()) {
            sys::pause(kPauseMs);
        }
        say_(sentence(segments_.incomplete().empty()
                          ? TR("The broker has ended, and the copies in %1 are complete. Before it "
                               "starts again, repeat this command with --put-back.")
                          : TR("The broker has ended, and the copies in %1 have all that the disk could "
                               "read. Before it starts again, repeat this command with --put-back."),
                      {arg::path(folder_.path())}));
    }

private:
    /// The folder of a broker that has ended may have the only copy of its records.
    static std::string earlierProcessIn(const RescueFolder& folder)
    {
        std::string process = folder.read(RescueFolder::kProcess);
        if (!process.empty() && !isProcessRunning(process)) {
            throw makeError(Errc::Refused,
                            TR("%1 has the copies from a broker that has ended. Add --put-back to put "
                               "those back, or name another folder for a new rescue"),
                            {arg::path(folder.path())});
        }
        return process;
    }

    void prepareFolder()
    {
        if (earlierProcess_ != broker_.identity) {
            orThrow(mayWriteDirectory(folder_.path()));
        }
        folder_.makeDirectory("");
        if (!folder_.tryLock()) {
            throw makeError(Errc::Refused,
                            TR("another rescue is copying into %1. To see how far it is, end that "
                               "process and repeat this command"),
                            {arg::path(folder_.path())});
        }
        folder_.write(RescueFolder::kProcess, broker_.identity);
        folder_.write(RescueFolder::kNode, nodeOfLogDir(logDirs_.front()));
    }

    /// Returns whether that was the last copy.
    bool copyOrTellWhyNot()
    {
        if (context_.stopRequested()) {
            throw makeError(Errc::Cancelled, TR("the copy was cancelled"));
        }
        try {
            return copy();
        } catch (const Error& error) {
            if (!hasFailed_ && error.code != Errc::Cancelled) {
                say_(sentence(TR("Do not stop the broker or this command: %1. The command keeps the "
                                 "files open, and tries again."),
                              {arg::error(error)}));
            }
            hasFailed_ = true;
            announced_ = 0;
            return false;
        }
    }

    bool copy()
    {
        // The first copy can take long. Those of new records would only make the progress line flicker.
        const RunContext context = announced_ == 0 ? context_ : context_.withoutProgress();
        if (!isProcessRunning(broker_.identity)) {
            segments_.look();
            segments_.copyFinally(folder_, context);
            tellOfUnreadPages();
            folder_.write(RescueFolder::kComplete, "");
            return true;
        }

        if (hasFailed_) { // the copy may fail again, and the broker goes on rolling and deleting segments
            segments_.look();
        }
        const std::size_t copied = segments_.deletedCount();
        segments_.copy(folder_, context);
        tellOfUnreadPages();
        segments_.look();
        if (segments_.deletedCount() == copied && announced_ != copied) {
            announce();
            announced_ = copied;
            hasFailed_ = false;
        }
        return false;
    }

    void tellOfUnreadPages()
    {
        for (const std::string& copy : segments_.incomplete()) {
            if (toldIncomplete_.insert(copy).second) {
                say_(sentence(TR("The disk could not read all of %1, so its copy has zeros there. The "
                                 "check after --put-back names the records that this costs."),
                              {arg::path(copy)}));
            }
        }
    }

    void announce() const
    {
        say_({{TR_N("Copied %n deleted segments (%1) to %2."), "Copied %n deleted segment (%1) to %2."},
              {arg::fileSize(segments_.deletedBytes()), arg::path(folder_.path())},
              static_cast<std::int64_t>(segments_.deletedCount())});
        say_(sentence(broker_.endsThisProcess
                          ? TR("Do not stop the broker yet: this command runs in its container or "
                               "service, and would end with it. Repeat it on the host. If you cannot, "
                               "stop all producers and wait a few seconds before you stop the broker.")
                          : TR("You can stop the broker now, from another terminal. Leave this command "
                               "running: it copies new records and later deletions until the broker "
                               "has ended.")));
    }

    const RunContext& context_;
    const std::function<void(const Text&)>& say_;
    const std::vector<std::string> logDirs_;
    RescueFolder folder_;
    const std::string earlierProcess_; // empty in a new folder
    const OtherProcess broker_;
    KeptSegments segments_;
    std::set<std::string> toldIncomplete_;
    std::size_t announced_ = 0; // the segments of which the user knows that they are saved
    bool hasFailed_ = false;    // and the user knows that
};

} // namespace

Status rescueSegments(const RescueRequest& request, const RunContext& context,
                      const std::function<void(const Text&)>& say)
{
    try {
        RescueRun(request, context, say).run();
        return Done{};
    } catch (const Error& error) {
        return makeError(error.code, TR("do not stop the broker yet: %1"), {arg::error(error)});
    }
}

} // namespace core
