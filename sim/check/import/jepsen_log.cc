#include "sim/check/import/jepsen_log.h"

#include <algorithm>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/check/import/edn.h"

namespace ordain::check {
namespace {

constexpr std::string_view kLoggers = "jepsen.", kFirstLogger = "jepsen.util";
constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";

// Takes the next word off the front of `rest`; empty at the end.
std::string_view take_word(std::string_view& rest) {
  // find_first_of would call memchr for each character.
  const auto is_blank = [](char c) { return c == ' ' || c == '\t' || c == '\r'; };
  const auto begin = std::find_if_not(rest.begin(), rest.end(), is_blank);
  const auto end = std::find_if(begin, rest.end(), is_blank);
  rest = {end, rest.end()};
  return {begin, end};
}

bool is_number(std::string_view word) {
  return !word.empty() && word.find_first_not_of("0123456789") == std::string_view::npos;
}

// A line's event: "1 :invoke :write 3", and whether it stands as the old etcd logs have it.
struct Told {
  std::string_view event;
  bool of_etcd = false;
};

bool is_event_type(std::string_view word) {
  return word == ":invoke" || word == ":ok" || word == ":fail" || word == ":info";
}

bool tells_operation(std::string_view event) {
  const std::string_view process = take_word(event);
  const std::string_view type = take_word(event);
  return is_number(process) ? type.starts_with(':') : is_event_type(type);
}

Told event_of_first_logger(std::string_view line) {
  const size_t logger = line.find(kFirstLogger);
  if (logger == std::string_view::npos) return {line, false};
  std::string_view event = line.substr(logger + kFirstLogger.size());
  const bool of_etcd = event.starts_with(" - ");
  if (of_etcd) event.remove_prefix(3);
  if (event.starts_with(':')) event.remove_prefix(1);
  return {event, of_etcd};
}

// Since Jepsen 0.3.12, the logger has another name. A test's own loggers have similar names and
// may write anything, so of all those only a whole operation counts.
Told event_in(std::string_view line) {
  if (const Told told = event_of_first_logger(line); tells_operation(told.event)) return told;
  std::string_view event = line.substr(std::min(line.find(kLoggers), line.size()));
  take_word(event);
  if (event.starts_with(" - ")) event.remove_prefix(3);
  std::string_view rest = event;
  const std::string_view process = take_word(rest);
  const bool is_whole = (is_number(process) || process == ":nemesis") &&
                        is_event_type(take_word(rest)) && take_word(rest).starts_with(':');
  return {is_whole ? event : line, false};
}

class LogReader {
 public:
  LogReader(std::string_view text, const std::string& source)
      : text_(text), forms_("", source, FormReader::Dialect::Edn) {
    out_.record.source = source;
  }

  LogRecord run() {
    while (!text_.empty()) {
      const size_t end = std::min(text_.find('\n'), text_.size());
      ++line_;
      take_line(text_.substr(0, end));
      text_.remove_prefix(std::min(end + 1, text_.size()));
    }
    return std::move(out_);
  }

 private:
  [[noreturn]] void fail(std::string message, std::string allowed, std::string suggestion) const {
    throw InputError(
        out_.record.source,
        problem_at_line(line_, std::move(message), std::move(allowed), std::move(suggestion)));
  }
  void take_line(std::string_view line);
  void take(const Told& told);
  Event::Type type_of(std::string_view word) const;
  Value value_of(std::string_view text);

  std::string_view text_;
  FormReader forms_;
  LogRecord out_;
  uint32_t line_ = 0;
};

Event::Type LogReader::type_of(std::string_view word) const {
  if (word == ":invoke") return Event::Type::Invoke;
  if (word == ":ok") return Event::Type::Ok;
  if (word == ":fail") return Event::Type::Fail;
  if (word == ":info") return Event::Type::Info;
  fail("unknown event type \"" + std::string(word.substr(0, 40)) + "\"",
       ":invoke, :ok, :fail, :info", did_you_mean(word, {":invoke", ":ok", ":fail", ":info"}));
}

// The first form; what stands behind it is text for people.
Value LogReader::value_of(std::string_view text) {
  forms_.go_on(text, line_);
  const std::optional<Form> form = forms_.next();
  return form ? form->value : Value();
}

// Whether a failure gives its cas and no error.
bool is_pair_alone(std::string_view text) {
  const size_t end = text.find(']');
  return text.find('[') < end && text.find_first_not_of(" \t\r", end + 1) == std::string_view::npos;
}

// A byte order mark begins a file, also one that was appended to a file without a last line end.
void LogReader::take_line(std::string_view line) {
  while (!line.empty()) {
    const size_t end = std::min(line.find(kByteOrderMark), line.size());
    const Told told = event_in(line.substr(0, end));
    if (tells_operation(told.event)) take(told);
    line.remove_prefix(std::min(end + kByteOrderMark.size(), line.size()));
  }
}

void LogReader::take(const Told& told) {
  std::string_view rest = told.event;
  const std::string_view process = take_word(rest);
  Event event;
  event.line = line_;
  event.type = type_of(take_word(rest));
  if (!name_client(out_.record, value_of(process), event)) return;
  const std::string_view f = take_word(rest);
  if (!f.starts_with(':')) fail("the event has no operation name", ":read, :write, ...", "");
  event.f = std::string(f.substr(1));
  event.nil_is_unrecorded = event.f == "read" && !told.of_etcd;
  out_.of_etcd |= told.of_etcd;
  if (event.type == Event::Type::Invoke || event.type == Event::Type::Ok) {
    event.value = value_of(rest);
  } else if (told.of_etcd && event.type == Event::Type::Fail && event.f == "cas" &&
             is_pair_alone(rest)) {
    event.type = Event::Type::Ok;
    event.value = Value::boolean(false);
  }
  out_.record.events.push_back(std::move(event));
}

}  // namespace

LogRecord read_jepsen_log(std::string_view text, const std::string& source) {
  return LogReader(text, source).run();
}

std::string_view without_cut_line(std::string_view text) {
  constexpr std::string_view kEnds = "\n\r]})\"";
  if (text.empty() || kEnds.find(text.back()) != std::string_view::npos) return text;
  const size_t line_end = text.rfind('\n');
  const size_t begin = line_end == std::string_view::npos ? 0 : line_end + 1;
  return tells_operation(event_in(text.substr(begin)).event) ? text.substr(0, begin) : text;
}

bool is_jepsen_log(std::string_view first_line) {
  for (const char* level : {"INFO", "WARN", "ERROR", "DEBUG", "TRACE"})
    if (first_line.starts_with(level)) return true;
  const bool map = first_line.starts_with('{') || first_line.starts_with('[') ||
                   first_line.starts_with('(') || first_line.starts_with('#');
  return !map &&
         (tells_operation(first_line) || first_line.find("jepsen.") != std::string_view::npos);
}

}  // namespace ordain::check
