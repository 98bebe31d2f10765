// jemalloc reads its settings from this symbol when the program starts; MALLOC_CONF overrides them.
// - oversize_threshold: the buffers of large requests and files return to the system as soon as they are freed.
// - background_thread: without it, freed memory returns only during later allocations, so an idle node keeps it.
const char *malloc_conf = "oversize_threshold:65536,background_thread:true";
