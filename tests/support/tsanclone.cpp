// QProcess starts a child with clone(CLONE_VM). ThreadSanitizer treats every clone() as a fork, and its
// bookkeeping for the child then corrupts the parent's state. This definition takes precedence and gives the
// child its own memory.

#include <cstdarg>
#include <sched.h>

extern "C" int __clone(int (*function)(void *), void *stack, int flags, void *argument, ...);

extern "C" int clone(int (*function)(void *), void *stack, int flags, void *argument, ...) noexcept
{
    std::va_list arguments;
    va_start(arguments, argument);
    int *const pidDescriptor = va_arg(arguments, int *); // Qt passes CLONE_PIDFD.
    va_end(arguments);
    return __clone(function, stack, flags & ~CLONE_VM, argument, pidDescriptor);
}
