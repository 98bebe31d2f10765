#include <libxml/HTMLparser.h>

// xmlFree is a global variable, which Swift 6 does not let concurrent code read.
static inline void release_xml_text(xmlChar *text) { xmlFree(text); }
