// jemalloc reads its settings from this symbol when the program starts; MALLOC_CONF overrides them.
// The threshold returns the buffers of large requests and files to the system as soon as they are freed.
// Leave background_thread off: it deadlocks with libfaketime, with which the tests move a node's clock.
const char *malloc_conf = "oversize_threshold:65536";
