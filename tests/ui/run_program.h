#pragma once

#include <QStringList>

#include <cstdio>
#include <sys/wait.h>

namespace test {

struct ProgramRun {
    static constexpr int kNotFound = 127;

    int exitCode = -1; // also if a signal has ended it
    QString output;    // both streams
};

/// Waits for the program's end. QProcess won't do, because the way it clones aborts the thread sanitizer.
inline ProgramRun runProgram(const QString& program, const QStringList& arguments)
{
    QByteArray command = "exec 2>&1 </dev/null";
    for (const QString& word : QStringList(program) + arguments) {
        command += " '" + word.toUtf8().replace('\'', R"('\'')") + '\'';
    }
    std::FILE* const pipe = ::popen(command.constData(), "r");
    if (pipe == nullptr) {
        return {};
    }

    QByteArray output;
    for (int byte = std::fgetc(pipe); byte != EOF; byte = std::fgetc(pipe)) {
        output += static_cast<char>(byte);
    }
    const int status = ::pclose(pipe);
    return {WIFEXITED(status) ? WEXITSTATUS(status) : -1, QString::fromUtf8(output)};
}

} // namespace test
