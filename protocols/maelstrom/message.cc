#include "protocols/maelstrom/message.h"

#include <charconv>
#include <nlohmann/json.hpp>

#include "sim/base/error.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/scenario/finite_numbers.h"
#include "sim/scenario/json_reader.h"
#include "sim/world/driver_node.h"

namespace ordain::maelstrom {
namespace {

constexpr size_t kQuotedLineBytes = 160;

std::string quoted_line(const std::string& line) {
  std::string out = shortened(line, kQuotedLineBytes);
  for (char& c : out) {
    if (static_cast<unsigned char>(c) < ' ') c = '?';
  }
  return out;
}

}  // namespace

void write_tree(JsonWriter& out, const Value& value, const Value* omitted) {
  switch (value.kind) {
    case Value::Kind::null:
      return out.null();
    case Value::Kind::boolean:
      return out.boolean(value.flag);
    case Value::Kind::number:
      if (const std::optional<uint64_t> number = parse_u64(value.text))
        return out.unsigned_integer(*number);  // it may stand for a story's word
      return out.number(value.text);
    case Value::Kind::string:
      return out.string(value.text);
    case Value::Kind::array:
      for (size_t i = out.begin_list(value.items.size()); i < value.items.size(); ++i) {
        write_tree(out, value.items[i]);
      }
      return out.end_array();
    case Value::Kind::object:
      out.begin_object();
      for (size_t i = 0; i < value.items.size(); ++i) {
        if (&value.items[i] == omitted) continue;
        out.key(value.keys[i].name);
        write_tree(out, value.items[i]);
      }
      return out.end_object();
  }
}

std::string Roster::name(NodeId node) const {
  if (node.value < servers && node.value < names.size()) return names[node.value];
  if (node.value < servers) return "n" + std::to_string(node.value);
  if (is_client(node)) return "c" + std::to_string(node.value - servers + 1);
  if (node == driver()) return std::string(kDriverName);
  return std::string(kServices.at(node.value - servers - clients));
}

std::vector<std::string> Roster::server_names() const {
  std::vector<std::string> out;
  out.reserve(servers);
  for (uint32_t i = 0; i < servers; ++i) out.push_back(name(NodeId(i)));
  return out;
}

NodeId Roster::driver() const {
  return has_driver ? NodeId(servers + clients + uint32_t{kServices.size()}) : kNoNode;
}

std::string Roster::server_range() const {
  return name(NodeId(0)) + " to " + name(NodeId(servers - 1));
}

std::optional<NodeId> Roster::find(std::string_view wanted) const {
  if (has_driver && wanted == kDriverName) return driver();
  for (uint32_t i = 0; i < servers && i < names.size(); ++i) {
    if (names[i] == wanted) return NodeId(i);
  }
  for (uint32_t i = 0; i < kServices.size(); ++i) {
    if (kServices[i] == wanted) return NodeId(servers + clients + i);
  }
  const std::optional<uint64_t> number =
      wanted.empty() ? std::nullopt : parse_u64(wanted.substr(1));
  if (!number) return std::nullopt;
  const uint64_t node = wanted[0] == 'n' ? *number : *number + servers - 1;
  if (node >= servers + clients) return std::nullopt;
  const NodeId found(static_cast<uint32_t>(node));
  return name(found) == wanted ? std::optional(found) : std::nullopt;
}

const Value& member(const Value& object, std::string_view key) {
  static const Value null;
  const Value* found = object.find(key);
  return found != nullptr ? *found : null;
}

std::optional<int64_t> integer_of(const Value& value) {
  if (!value.is(Value::Kind::number)) return std::nullopt;
  int64_t out = 0;
  const char* end = value.text.data() + value.text.size();
  const auto [stop, error] = std::from_chars(value.text.data(), end, out);
  return error == std::errc{} && stop == end ? std::optional(out) : std::nullopt;
}

NodeError malformed(const std::string& reason, std::string kind) {
  return {"well_formed", reason, std::move(kind)};
}

// Checks that a line is strict JSON, and takes the envelope's fields without building a tree.
class Message::EnvelopeReader {
 public:
  explicit EnvelopeReader(Message& out) : out_(out) {}
  bool has_body() const { return has_body_; }
  void restart() { depth_ = 0; }

  bool key(std::string& name) {
    if (depth_ == 1) {
      outer_ = name;
      has_body_ = has_body_ || name == "body";
      out_.has_id_ = out_.has_id_ || name == "id";
      out_.has_unknown_key_ |= name != "src" && name != "dest" && name != "body" && name != "id";
    }
    if (depth_ <= 2) at_type_ = depth_ == 2 && outer_ == "body" && name == "type";
    return true;
  }
  bool string(std::string& text) {
    if (depth_ == 1 && outer_ == "src") out_.src_ = text;
    if (depth_ == 1 && outer_ == "dest") out_.dest_ = text;
    if (depth_ == 2 && at_type_) out_.type_ = text;
    return true;
  }
  bool start_object(size_t /*size*/) { return ++depth_ > 0; }
  bool start_array(size_t /*size*/) { return ++depth_ > 0; }
  bool end_object() { return depth_-- > 0; }
  bool end_array() { return depth_-- > 0; }
  static bool null() { return true; }
  static bool boolean(bool /*value*/) { return true; }
  bool number_integer(int64_t /*value*/) {
    out_.has_integer_id_ |= depth_ == 1 && outer_ == "id";
    return true;
  }
  bool number_unsigned(uint64_t /*value*/) { return number_integer(0); }
  static bool number_float(nlohmann::json::number_float_t /*value*/, const std::string& /*text*/) {
    return true;
  }
  static bool binary(nlohmann::json::binary_t& /*value*/) { return false; }
  static bool parse_error(size_t /*position*/, const std::string& /*token*/,
                          const nlohmann::detail::exception& /*error*/) {
    return false;
  }

 private:
  Message& out_;
  size_t depth_ = 0;
  std::string outer_;  // the current key of the envelope
  bool at_type_ = false;
  bool has_body_ = false;
};

Message::Message(std::string_view src, std::string_view dest, Value body)
    : src_(src), dest_(dest), type_(member(body, "type").text) {
  tree_ = std::make_shared<const Value>(Value::object()
                                            .with("src", Value::string(src_))
                                            .with("dest", Value::string(dest_))
                                            .with("body", std::move(body)));
  JsonWriter out(line_);
  write_tree(out, *tree_);
}

Message Message::parse(std::string line) {
  Message out;
  EnvelopeReader reader(out);
  // The library also refuses half of a surrogate pair, which JSON's grammar allows.
  const auto parses_without_limits = [&] {
    reader.restart();
    const std::string text = replace_all(replace_all(line, "\\ud", "\\u0"), "\\uD", "\\u0");
    return nlohmann::json::sax_parse(with_finite_numbers(text), &reader);
  };
  if (line.find('\0') != std::string::npos ||
      !(nlohmann::json::sax_parse(line, &reader) || parses_without_limits())) {
    const char* hint = line.starts_with('{') ? "Write each message as one line of JSON"
                                             : "Write log lines to standard error";
    throw malformed(
        "wrote a line that is not JSON to standard output: " + quoted_line(line) + "\n" + hint,
        "not_json");
  }
  const char* missing = out.src_.empty()     ? "the string \"src\""
                        : out.dest_.empty()  ? "the string \"dest\""
                        : !reader.has_body() ? "a \"body\""
                                             : nullptr;
  if (missing != nullptr) {
    throw malformed("sent a message without " + std::string(missing) + ": " + quoted_line(line),
                    "envelope");
  }
  out.line_ = std::move(line);
  return out;
}

const Value& Message::body() const {
  try {
    if (!tree_) tree_ = std::make_shared<const Value>(read_json(line_, "message"));
  } catch (const InputError& error) {
    throw malformed(
        "sent a message that cannot be read (" + error.problems().front().message +
            "): " + quoted_line(line_) +
            "\nOrdain is stricter here: Maelstrom accepts repeated keys and larger messages.",
        "unreadable");
  }
  return member(*tree_, "body");
}

void Message::check_envelope() const {
  if (!has_unknown_key_ && has_id_ == has_integer_id_) return;
  const std::string flaw =
      has_unknown_key_ ? "a key other than src, dest, body and id" : "an \"id\" that is no integer";
  throw malformed("sent a message with " + flaw + ": " + quoted_line(line_), "envelope");
}

std::string Message::input_line(uint64_t id) const {
  if (has_id_) return line_ + '\n';
  return "{\"id\":" + std::to_string(id) + ',' + line_.substr(line_.find('{') + 1) + '\n';
}

std::string_view Message::message_name() const {
  constexpr size_t kLongestName = 64;
  const auto printable = [](char c) { return static_cast<unsigned char>(c) >= ' '; };
  const bool usable = !type_.empty() && type_.size() <= kLongestName &&
                      std::all_of(type_.begin(), type_.end(), printable);
  return usable ? std::string_view(type_) : "message";
}

void Message::encode(Encoder& out) const { out.bytes(line_); }

void Message::write_json(JsonWriter& out) const {
  try {
    const Message parsed = *this;  // this one keeps no tree
    const Value& fields = parsed.body();
    if (fields.is(Value::Kind::object)) {
      return write_tree(out, fields, message_name() == type_ ? fields.find("type") : nullptr);
    }
    write_tree(out, Value::object().with("body", fields));
  } catch (const NodeError&) {
    write_tree(out, Value::object().with("line", Value::string(quoted_line(line_))));
  }
}

}  // namespace ordain::maelstrom
