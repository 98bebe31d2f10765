#pragma once
#include <stdbool.h>

// libphonenumber has only a C++ interface. These functions are thread-safe. The first call loads the numbering plans.

#ifdef __cplusplus
extern "C" {
#endif

typedef struct {
    // The number has a length that its country uses. Otherwise the other fields are zero.
    bool is_possible;
    // The number is in a range that its country has given out, as far as the installed library knows.
    bool is_valid;
    int country_code;
    // Italian numbers keep their zeros behind the country code.
    int leading_zeros;
    unsigned long long national_number;
} cphone_number;

// Reads a number as it is dialled in the country with this calling code. With 0, the number must begin with a plus.
cphone_number cphone_read(const char *text, int country_code);

// Returns true if national numbers of the country with this calling code are dialled with a 0 in front.
bool cphone_has_trunk_zero(int country_code);

#ifdef __cplusplus
}
#endif
