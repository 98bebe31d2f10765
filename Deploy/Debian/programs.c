// The entry point of one executable that holds all three programs, and runs the one that it was called as.
// The packages then carry Swift's libraries and ICU's data once instead of three times.
#include <stdio.h>
#include <string.h>

// SwiftPM names each program's entry point after its module.
typedef int Main(int argc, char **argv);
Main casenode_main, casectl_main, casebench_main;

int main(int argc, char **argv) {
    const char *path = argc > 0 ? argv[0] : "", *slash = strrchr(path, '/');
    const char *name = slash ? slash + 1 : path;
    if (strstr(name, "casenode")) return casenode_main(argc, argv);
    if (strstr(name, "casectl")) return casectl_main(argc, argv);
    if (strstr(name, "casebench")) return casebench_main(argc, argv);
    fprintf(stderr, "%s: this file must be named casenode, casectl or casebench\n", name);
    return 64;
}
