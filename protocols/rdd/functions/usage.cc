#include "protocols/rdd/functions/usage.h"

#include "protocols/rdd/functions/checks.h"

namespace ordain::rdd {

void add_function_usage(Functions& to) {
  constexpr bool kByFields = true;
  to.usage.insert({{"words", {}},
                   {"pair", {Takes::fields, check_pair, kByFields}},
                   {"field", {Takes::field, check_fields, kByFields}},
                   {"contains", {Takes::text}},
                   {"starts_with", {Takes::text}},
                   {"one", {}},
                   {"swap", {}},
                   {"key", {}},
                   {"value", {}},
                   {"has_number", {Takes::field, check_optional_number, kByFields}},
                   {"average", {Takes::nothing, check_point, kByFields}},
                   {"numbers", {Takes::nothing, check_point, kByFields}},
                   {"decimals", {Takes::nothing, check_scaled_key}},
                   {"rank_one", {}},
                   {"contributions", {Takes::nothing, check_rank}},
                   {"damped", {Takes::nothing, check_rank_sum}},
                   {"nearest", {Takes::variable, check_scaled_key, kByFields}},
                   {"mean", {Takes::nothing, check_scaled_value}},
                   {"gradient", {Takes::variable, check_scaled_key, kByFields}},
                   {"minus", {Takes::variable, check_scaled_key}},
                   {"sum", {Takes::nothing, check_summand, kByFields}},
                   {"largest", {Takes::nothing, check_comparable, kByFields}},
                   {"smallest", {Takes::nothing, check_comparable, kByFields}},
                   {"add", {Takes::nothing, check_summands, kByFields}}});
}

}  // namespace ordain::rdd
