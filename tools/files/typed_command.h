// Commands that the program prints for people to type: "ordain run ...", or with the name of a
// project's own program.
#pragma once

#include <map>
#include <string>
#include <vector>

namespace ordain {

void set_program_name(const std::string& name);
// Sets the values of --var that are no secrets, once the cluster file has been read.
void set_public_variables(const std::map<std::string, std::string>& values);

// "ordain replay "; of no verb "ordain ".
std::string command_of(const std::string& verb);

// Returns "--env NAME" or "--var NAME" for NAME=VALUE. It keeps only a public value (variables.h).
std::string variable_option(const std::string& option, const std::string& variable);

// A word of a command line as a shell reads it back. It is never an option: a file whose name
// begins with "-" gets "./" in front.
std::string shell_word(const std::string& text);
// The same for any text. The result is printable UTF-8, so it survives in JSON and XML.
std::string shell_quoted(const std::string& text);

}  // namespace ordain
