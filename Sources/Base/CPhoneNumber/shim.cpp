#include "shim.h"

#include <phonenumbers/phonenumberutil.h>

using i18n::phonenumbers::PhoneNumber;
using i18n::phonenumbers::PhoneNumberUtil;

// Returns the main region of a calling code, such as "US" for 1, or "ZZ" for an unknown code.
static std::string region_of(int country_code) {
    std::string region;
    PhoneNumberUtil::GetInstance()->GetRegionCodeForCountryCode(country_code, &region);
    return region;
}

cphone_number cphone_read(const char *text, int country_code) {
    const PhoneNumberUtil &plans = *PhoneNumberUtil::GetInstance();
    PhoneNumber number;
    if (plans.Parse(text, region_of(country_code), &number) != PhoneNumberUtil::NO_PARSING_ERROR ||
        plans.IsPossibleNumberWithReason(number) != PhoneNumberUtil::IS_POSSIBLE) {
        return {};
    }
    int zeros = number.italian_leading_zero() ? number.number_of_leading_zeros() : 0;
    return {true, plans.IsValidNumber(number), number.country_code(), zeros, number.national_number()};
}

bool cphone_has_trunk_zero(int country_code) {
    std::string prefix;
    PhoneNumberUtil::GetInstance()->GetNddPrefixForRegion(region_of(country_code), true, &prefix);
    return prefix == "0";
}
