// Reports data that a program's functions cannot read, with its file and line.
#pragma once

#include <string>
#include <vector>

#include "protocols/mapreduce/job/table.h"
#include "protocols/rdd/program/serial.h"

namespace ordain::rdd {

// Returns for each of so many inputs whether the program takes its lines apart into fields.
std::vector<bool> inputs_read_by_fields(const Program& program, size_t inputs);

// Whether a serial evaluation could find anything to report.
bool has_data_checks(const Program& program);

// Returns the warnings among the findings of run_serially(program), whose blocks are the files of
// `read` that are not empty. Throws InputError for an error. `omission` gets the first element that
// a function leaves out, which is no error because earlier releases have accepted such scenarios.
std::vector<Problem> report_findings(const Findings& findings, const Program& program,
                                     const mapreduce::JobFiles& read, std::string& omission);

}  // namespace ordain::rdd
