// The distribution's Qt is built without the thread sanitizer, which therefore misses that starting a task, finishing
// it and queuing a call order two threads. These wrappers tell it, so that no report has to be suppressed.

#include <QCoreApplication>
#include <QEvent>
#include <QFutureInterface>
#include <QThreadPool>

#include <dlfcn.h>

// The linter has no sanitizer headers.
extern "C" void __tsan_acquire(void*); // NOLINT
extern "C" void __tsan_release(void*); // NOLINT

namespace {

template <class Result, class... Args>
Result callQt(const char* symbol, Args... args)
{
    return reinterpret_cast<Result (*)(Args...)>(::dlsym(RTLD_NEXT, symbol))(args...);
}

char queuedCalls = 0;

bool beforeEvent(void** arguments)
{
    if (static_cast<QEvent*>(arguments[1])->type() == QEvent::MetaCall) {
        __tsan_acquire(&queuedCalls);
    }
    return false;
}

[[maybe_unused]] const bool kRegistered = QInternal::registerCallback(QInternal::EventNotifyCallback, beforeEvent);

} // namespace

bool QMetaObject::invokeMethodImpl(QObject* object, QtPrivate::QSlotObjectBase* slot, Qt::ConnectionType type,
                                   void* ret)
{
    __tsan_release(&queuedCalls);
    return callQt<bool>(
        "_ZN11QMetaObject16invokeMethodImplEP7QObjectPN9QtPrivate15QSlotObjectBaseEN2Qt14ConnectionTypeEPv", object,
        slot, type, ret);
}

/// postToGuiThread() queues its call by a connection.
QMetaObject::Connection QObject::connectImpl(const QObject* sender, void** signal, const QObject* receiver,
                                             void** slotPtr, QtPrivate::QSlotObjectBase* slot, Qt::ConnectionType type,
                                             const int* types, const QMetaObject* senderMetaObject)
{
    if (type == Qt::QueuedConnection) {
        __tsan_release(&queuedCalls);
    }
    return callQt<QMetaObject::Connection>(
        "_ZN7QObject11connectImplEPKS_PPvS1_S3_PN9QtPrivate15QSlotObjectBaseEN2Qt14ConnectionTypeEPKiPK11QMetaObject",
        sender, signal, receiver, slotPtr, slot, type, types, senderMetaObject);
}

void QThreadPool::start(std::function<void()> functionToRun, int priority)
{
    class Task : public QRunnable {
    public:
        explicit Task(std::function<void()> work)
            : work_(std::move(work))
        {
        }
        void run() override
        {
            __tsan_acquire(this);
            work_();
        }

    private:
        std::function<void()> work_;
    };

    auto* const task = new Task(std::move(functionToRun));
    __tsan_release(task);
    start(task, priority);
}

void QFutureInterfaceBase::reportStarted()
{
    callQt<void>("_ZN20QFutureInterfaceBase13reportStartedEv", this);
    __tsan_release(d);
}

/// The first call of a task on its worker thread.
__attribute__((no_sanitize("thread"))) bool QFutureInterfaceBase::isCanceled() const
{
    __tsan_acquire(d);
    return queryState(Canceled);
}

void QFutureInterfaceBase::reportFinished()
{
    __tsan_release(d);
    callQt<void>("_ZN20QFutureInterfaceBase14reportFinishedEv", this);
}

void QFutureInterfaceBase::waitForFinished()
{
    callQt<void>("_ZN20QFutureInterfaceBase15waitForFinishedEv", this);
    __tsan_acquire(d);
}

void QFutureInterfaceBase::waitForResult(int resultIndex)
{
    callQt<void>("_ZN20QFutureInterfaceBase13waitForResultEi", this, resultIndex);
    __tsan_acquire(d);
}

bool QFutureInterfaceBase::derefT() const noexcept
{
    __tsan_release(d);
    const bool shared = callQt<bool>("_ZNK20QFutureInterfaceBase6derefTEv", this);
    __tsan_acquire(d);
    return shared;
}
