// jump: lets a test set a node's clock, and move it ahead without waiting.
//
// The file `jump` in the working directory holds two 64-bit numbers of seconds. The first shifts the wall clock. The second
// moves the wall clock and the boot clock together, which a node takes for a suspension and follows at once. libfaketime
// moves only the wall clock, and a node needs two seconds to believe each such jump.

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static volatile long *seconds;

__attribute__((constructor)) static void begin(void) {
    seconds = mmap(NULL, 2 * sizeof *seconds, PROT_READ, MAP_SHARED, open("jump", O_RDONLY), 0);
}

int clock_gettime(clockid_t clock, struct timespec *time) {
    int result = (int)syscall(SYS_clock_gettime, clock, time);
    if (seconds != NULL && clock == CLOCK_REALTIME) time->tv_sec += seconds[0] + seconds[1];
    if (seconds != NULL && clock == CLOCK_BOOTTIME) time->tv_sec += seconds[1];
    return result;
}
