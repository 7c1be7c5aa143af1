// The distribution's Qt is built without the thread sanitizer, which therefore misses that starting a future, finishing
// it and queuing a call order two threads. These wrappers tell it, so that no report has to be suppressed.

#include <QCoreApplication>
#include <QEvent>
#include <QFutureInterface>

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
