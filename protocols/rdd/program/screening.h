// Checks elements before a function reads them, so that a text is never taken for the number 0.
// Every task leaves out the same elements. The serial evaluation reports them (check_data.h).
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "protocols/rdd/program/dataset.h"

namespace ordain::rdd {

// What the checks have found at one place of a program.
struct SiteFindings {
  std::string call;  // "field 3"
  std::map<Fit, Screening> first;
};
// By site: the number of a dataset or its output_site(), or action_site() of an action.
using Findings = std::map<uint32_t, SiteFindings>;
constexpr uint32_t output_site(uint32_t dataset) { return (uint32_t{1} << 30) + dataset; }
constexpr uint32_t action_site(uint32_t action) { return (uint32_t{1} << 31) + 2 * action; }

void add_findings(const Findings& more, Findings& to);

enum class ElementPart : uint8_t { whole, value };

// Returns the elements that the call may read, with numbers in their shortest spelling.
Bytes screened(const Bytes& elements, const Call& call, const Arguments& arguments,
               ElementPart part, uint32_t site, Findings& findings);

// Notes whether a dataset's function made anything from the elements of one partition.
void screen_output(const Program& program, uint32_t dataset, std::string_view input,
                   std::string_view output, Findings& findings);

// Checks that an element's key is a number. The first also gives its shortest spelling.
Screening check_summand(const Element& element, const Arguments& arguments);
Screening check_sort_key(const Element& element, const Arguments& arguments);
// Checks that the numbered field is a number or has no digits. screened() leaves out nothing for
// it.
Screening check_optional_number(const Element& element, const Arguments& arguments);
// Whether the dataset is a filter with its argument in quotes, which count as part of the text.
bool is_quoted_filter(const Dataset& dataset);
// Describes a text that is not a number.
Screening not_a_number(Fit fit, std::string_view text);
// Returns a field in quotes, readable and short.
std::string quoted_field(std::string_view text);

}  // namespace ordain::rdd
