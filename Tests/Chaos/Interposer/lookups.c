// lookups: simulates a name server that answers while the program exits.
//
// A getaddrinfo for the port LATE_PORT waits for the exit, and the exit waits until the caller has used the answer.
//
//     gcc -shared -fPIC -o lookups.so lookups.c -ldl
//     LATE_PORT=7410 LD_PRELOAD=$PWD/lookups.so program
#define _GNU_SOURCE
#include <dlfcn.h>
#include <netdb.h>
#include <semaphore.h>
#include <stdlib.h>
#include <string.h>

static sem_t exiting, used;
static _Atomic int waiting;
static _Thread_local int is_late;

__attribute__((constructor)) static void start(void) {
    sem_init(&exiting, 0, 0);
    sem_init(&used, 0, 0);
}

__attribute__((destructor)) static void end(void) {
    if (!waiting) abort();  // The test would show nothing.
    for (; waiting; waiting--) {
        sem_post(&exiting);
        sem_wait(&used);
    }
}

int getaddrinfo(const char *host, const char *port, const struct addrinfo *hints, struct addrinfo **found) {
    is_late = port && strcmp(port, getenv("LATE_PORT")) == 0;
    if (is_late) {
        waiting++;
        sem_wait(&exiting);
    }
    return ((typeof(&getaddrinfo))dlsym(RTLD_NEXT, "getaddrinfo"))(host, port, hints, found);
}

void freeaddrinfo(struct addrinfo *found) {
    ((typeof(&freeaddrinfo))dlsym(RTLD_NEXT, "freeaddrinfo"))(found);
    if (is_late) sem_post(&used);
}
