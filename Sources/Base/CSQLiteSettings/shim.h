#include <errno.h>
#include <fcntl.h>
#include <sqlite3.h>
#include <time.h>

// Settings that SQLite takes through variadic functions or untyped pointers, which Swift can't pass.

// Disables SQLite's memory statistics, which lock a global mutex on every allocation. Call this before any other SQLite
// function.
static inline int casecluster_sqlite_without_memory_count(void) {
    return sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0);
}

// Opens a file, and retries while the process or machine is out of file descriptors. That condition is temporary, but
// SQLite would report it like a disk failure.
static inline int casecluster_open_when_possible(const char *path, int flags, int mode) {
    const struct timespec pause = {0, 10 * 1000 * 1000};
    int descriptor;
    while ((descriptor = open(path, flags, mode)) < 0 && (errno == EMFILE || errno == ENFILE))
        nanosleep(&pause, 0);
    return descriptor;
}

// Makes SQLite open files with `casecluster_open_when_possible`. Call it after all `sqlite3_config` calls. It
// initializes SQLite, which then rejects further configuration.
static inline int casecluster_sqlite_waits_for_descriptors(void) {
    sqlite3_vfs *files = sqlite3_vfs_find("unix");
    if (!files || files->iVersion < 3) return SQLITE_NOTFOUND;
    return files->xSetSystemCall(
        files, "open", (sqlite3_syscall_ptr)casecluster_open_when_possible);
}
