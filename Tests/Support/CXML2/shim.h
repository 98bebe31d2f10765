#include <libxml/xmlversion.h>

// libxml2's headers would include the system's ICU, whose declarations clash with Foundation's own
// copy. They need it only for the last fields of a struct that the tests never touch.
#undef LIBXML_ICU_ENABLED

#include <libxml/HTMLparser.h>

// xmlFree is a global variable, which Swift 6 does not let concurrent code read.
static inline void release_xml_text(xmlChar *text) { xmlFree(text); }
