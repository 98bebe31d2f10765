// timers: stops libfaketime from changing kernel timers.
//
// libfaketime shifts every absolute timer by the wall clock offset, even timers of clocks that it does not fake.
// Swift's Task.sleep uses an absolute timer on the monotonic clock, so it would sleep for months. When preloaded before
// libfaketime, this library passes timers to the kernel unchanged. That is correct because casenode sets no wall clock
// timers.
//
// This library also prevents a deadlock before main(). On its first allocation, jemalloc reads the clock and creates a
// condition variable. libfaketime intercepts both calls and allocates memory while looking up the real functions. So
// this library handles both calls itself until its constructor, which forces the first allocation, has finished.
//
//     gcc -shared -fPIC -O2 -o libtimers.so timers.c
//     LD_PRELOAD="$PWD/libtimers.so libfaketimeMT.so.1" program

#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <sys/timerfd.h>
#include <time.h>
#include <unistd.h>

static int (*next_clock)(clockid_t, struct timespec *);
static int (*next_condition)(pthread_cond_t *, const pthread_condattr_t *);

__attribute__((constructor)) static void begin(void) {
    free(malloc(1));
    // Request the current symbol version. Plain dlsym could return the implementation from before 2003.
    void *condition = dlvsym(RTLD_NEXT, "pthread_cond_init", "GLIBC_2.3.2");
    if (condition == NULL) condition = dlsym(RTLD_NEXT, "pthread_cond_init");
    next_condition = (int (*)(pthread_cond_t *, const pthread_condattr_t *))condition;
    next_clock = (int (*)(clockid_t, struct timespec *))dlsym(RTLD_NEXT, "clock_gettime");
}

int clock_gettime(clockid_t clock, struct timespec *time) {
    if (next_clock != NULL) return next_clock(clock, time);
    return (int)syscall(SYS_clock_gettime, clock, time);
}

int pthread_cond_init(pthread_cond_t *condition, const pthread_condattr_t *attributes) {
    if (next_condition != NULL) return next_condition(condition, attributes);
    if (attributes != NULL) return EAGAIN;
    memset(condition, 0, sizeof *condition);
    return 0;
}

int timerfd_settime(int descriptor, int flags, const struct itimerspec *next,
                    struct itimerspec *previous) {
    return (int)syscall(SYS_timerfd_settime, descriptor, flags, next, previous);
}
