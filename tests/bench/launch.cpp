// Usage: daybook-bench-launch PROGRAM [ARGUMENT...]
//
// Runs PROGRAM, and then prints the wall time in milliseconds and the peak memory in bytes to standard error.
// This is a separate, small executable because on Linux a child inherits the peak memory of its parent.

#include <chrono>
#include <cstdio>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

namespace {

[[noreturn]] void execProgram(char **program)
{
    execv(program[0], program);
    std::perror(program[0]);
    _exit(127);
}

} // namespace

int main(int argc, char **argv)
{
    if (argc < 2)
        return 2;
    const auto start = std::chrono::steady_clock::now();
    const pid_t child = fork();
    if (child == 0)
        execProgram(argv + 1);
    int status = 0;
    rusage usage{};
    if (child < 0 || wait4(child, &status, 0, &usage) != child)
        return 1;
    const std::chrono::duration<double, std::milli> elapsedTime = std::chrono::steady_clock::now() - start;
    std::fprintf(stderr, "\n%.3f %ld\n", elapsedTime.count(), usage.ru_maxrss * 1024L);
    return WIFEXITED(status) ? WEXITSTATUS(status) : 1;
}
