#pragma once

#include <QProcess>

namespace test {

/// QProcess normally clones a child that shares its memory, which aborts the thread sanitizer. It forks if it has a
/// function to run in the child.
class ForkedProcess : public QProcess {
public:
    ForkedProcess()
    {
        setChildProcessModifier([] {});
    }
};

} // namespace test
