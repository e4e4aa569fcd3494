#include "sim/base/stack_frames.h"

#include <algorithm>
#include <functional>
#include <iterator>

#include "sim/base/strings.h"
#include "sim/base/text.h"

namespace ordain {
namespace {

using NameParts = std::initializer_list<std::string_view>;

bool has_any_part(std::string_view text, NameParts parts) {
  return std::any_of(parts.begin(), parts.end(),
                     [&](auto part) { return text.find(part) != text.npos; });
}

bool has_any_prefix(std::string_view text, NameParts prefixes) {
  return std::any_of(prefixes.begin(), prefixes.end(),
                     [&](auto prefix) { return text.starts_with(prefix); });
}

bool is_library_path(std::string_view path) {
  return has_any_prefix(path, {"/usr/lib/", "/usr/lib64/", "/lib/", "/lib64/", "/usr/src/rustc",
                               "library/std/", "library/core/", "library/alloc/", "library/test/",
                               "./libio/", "<frozen "}) ||
         has_any_part(
             path, {"/usr/include/", "/include/c++/", "/lib/gcc/", "/libsanitizer/",
                    "/compiler-rt/", "sysdeps/", "../csu/", "nptl/", "/libc.so", "/libpthread.so",
                    "/rustc/", "/rustlib/", "/.cargo/registry/", "/lib/python3"});
}

bool is_go_frame(const StackFrame& frame) {
  return frame.function.find('.') < frame.function.find_first_of("[(:<") ||
         frame.place.find(".go:") != std::string::npos;
}

// The C library has internal aliases for its functions, such as "__GI___libc_read".
std::string name_of_call(const StackFrame& frame) {
  if (is_go_frame(frame)) return frame.function;
  std::string name = short_function_name(frame.function);
  for (const std::string_view prefix : {"__GI_", "___", "__", "libc_"}) {
    if (name.starts_with(prefix) && !name.ends_with("__")) name.erase(0, prefix.size());
  }
  return name;
}

}  // namespace

// Templates are compiled into the program, so without a source only the name shows their owner.
bool StackFrame::is_own() const {
  if (is_in_go_test()) return true;
  if (is_go_frame(*this) && is_of_go_library(function)) return false;
  if (!place.empty()) return !is_library_path(place);
  return !has_any_prefix(short_function_name(function), {"std::", "core::", "alloc::", "_"});
}

bool StackFrame::takes_lock() const {
  const std::string name = lower_case(function);
  return place.empty() && has_any_part(name, {"mutex", "lock"}) &&
         !has_any_part(name, {"clock", "block"});
}

std::string StackFrame::text() const {
  constexpr size_t kLongestFunction = 100, kLongestPlace = 200;
  const size_t package = is_go_frame(*this) ? function.rfind('/', function.find('(')) + 1 : 0;
  std::string out = shortened(function.substr(package), kLongestFunction);
  if (!place.empty())
    out += (has_any_part(place, {":"}) ? " at " : " from ") + shortened(place, kLongestPlace);
  return out;
}

StackFrames folded_stack(const StackFrames& frames) {
  const auto own = std::find_if(frames.begin(), frames.end(), std::mem_fn(&StackFrame::is_own));
  if (own == frames.end()) return frames;
  StackFrames out;
  if (own != frames.begin()) out.push_back({name_of_call(own[-1])});
  std::copy_if(own, frames.end(), std::back_inserter(out), std::mem_fn(&StackFrame::is_own));
  return out;
}

bool is_of_go_library(std::string_view function) {
  constexpr std::string_view kFolders =
      " archive bufio bytes cmp compress container context crypto database debug embed encoding "
      "errors expvar flag fmt go hash html image index internal io iter log maps math mime net os "
      "path plugin reflect regexp runtime slices sort strconv strings sync syscall testing text "
      "time type unicode unique vendor weak ";
  function = function.substr(0, function.find_first_of("[(:"));
  const size_t slash = function.find('/'), dot = function.find('.');
  if (dot == function.npos) return true;  // the runtime's assembly code, or the compiler's
  const std::string folder(function.substr(0, slash != function.npos ? slash : dot));
  return function.starts_with("type.") || kFolders.find(' ' + folder + ' ') != kFolders.npos;
}

std::string without_brackets(std::string_view name, std::string_view open, std::string_view close) {
  std::string out;
  int depth = 0;
  for (const char c : name) {
    if (open.find(c) != open.npos) ++depth;
    if (depth == 0) out += c;
    if (depth > 0 && close.find(c) != close.npos) --depth;
  }
  return out;
}

std::string short_function_name(std::string_view demangled) {
  constexpr size_t kHashLength = 19;
  std::string name = without_brackets(demangled, "<([", ">)]");
  name.erase(name.find_last_not_of(" &") + 1);
  if (name.ends_with(" const")) name.erase(name.rfind(' '));
  if (name.find("operator ") == name.npos) name.erase(0, name.rfind(' ') + 1);
  if (const size_t hash = name.rfind("::h");
      hash != name.npos && hash + kHashLength == name.size() &&
      name.find_first_not_of("0123456789abcdef", hash + 3) == name.npos) {
    name.erase(hash);
  }
  return name.erase(0, name.find_first_not_of(':'));
}

}  // namespace ordain
