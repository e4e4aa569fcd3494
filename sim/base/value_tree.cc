#include "sim/base/value_tree.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "sim/base/assert.h"
#include "sim/base/strings.h"
#include "sim/base/utf8.h"

namespace ordain {
namespace {

constexpr std::string_view kJsonBlanks = " \t\r\n";

// Returns the string, or else the text before the next separator.
std::string_view first_json_leaf(std::string_view json) {
  if (json[0] == '"') return json.substr(0, closing_quote(json, 0) + 1);
  json = json.substr(0, json.find_first_of(",}]"));
  return json.substr(0, json.find_last_not_of(kJsonBlanks) + 1);
}

ValueKind kind_of_json_leaf(std::string_view leaf) {
  if (leaf.size() > 1 && leaf[0] == '"')
    return leaf.substr(1).starts_with(kLabelMark) ? ValueKind::label : ValueKind::text;
  if (leaf == "null") return ValueKind::null;
  return leaf == "true" || leaf == "false" ? ValueKind::boolean : ValueKind::number;
}

}  // namespace

ValueKind ValueRef::kind() const { return *this ? tree_->nodes_[index_].kind : ValueKind::absent; }

ValueFormat ValueRef::format() const {
  return *this ? tree_->nodes_[index_].format : ValueFormat::plain;
}

bool ValueRef::is_blank() const {
  if (is_nested()) return tree_->nodes_[index_].next == index_ + 1;
  return is_none() || json() == "0" || json() == "false" || escaped().empty();
}

std::string_view ValueRef::json() const {
  if (!*this) return "";
  const ValueTree::Node& node = tree_->nodes_[index_];
  return {tree_->json_.data() + node.begin, node.end - node.begin};
}

size_t ValueRef::offset() const { return tree_->nodes_[index_].begin; }

std::string_view ValueRef::escaped() const {
  if (!is(ValueKind::text) && !is(ValueKind::label)) return json();
  const size_t first = 1 + (is(ValueKind::label) ? kLabelMark.size() : 0);
  return json().substr(first, json().size() - first - 1);
}

std::string ValueRef::text() const {
  constexpr std::string_view kLetters = "bfnrt", kControls = "\b\f\n\r\t";
  const std::string_view from = escaped();
  std::string out;
  for (size_t at = 0; at < from.size(); ++at) {
    if (from[at] != '\\' || at + 1 == from.size()) {
      out += from[at];
    } else if (from[++at] == 'u') {  // the writer spells only control characters so
      const std::string_view digits = from.substr(at + 1, 4);
      uint32_t code = 0;
      std::from_chars(digits.data(), digits.data() + digits.size(), code, 16);
      append_utf8(out, code >= 0xD800 && code < 0xE000 ? 0xFFFD : code);
      at += digits.size();
    } else {
      const size_t letter = kLetters.find(from[at]);
      out += letter == std::string_view::npos ? from[at] : kControls[letter];
    }
  }
  return out;
}

template <class IsWanted>
ValueRef ValueRef::find_item(const IsWanted& is_wanted) const {
  if (!*this) return {};
  const std::vector<ValueTree::Node>& nodes = tree_->nodes_;
  for (uint32_t i = index_ + 1; i < nodes[index_].next; i = nodes[i].next) {
    if (!nodes[i].is_key && is_wanted(ValueRef(tree_, i))) return {tree_, i};
  }
  return {};
}

std::vector<ValueRef> ValueRef::items() const {
  std::vector<ValueRef> out;
  out.reserve(size());
  find_item([&](ValueRef item) {
    out.push_back(item);
    return false;
  });
  return out;
}

size_t ValueRef::size() const {
  size_t out = 0;
  find_item([&](ValueRef /*item*/) {
    ++out;
    return false;
  });
  return out;
}

ValueRef ValueRef::member(std::string_view escaped_name) const {
  if (!is(ValueKind::record)) return {};
  return find_item([&](ValueRef item) { return item.name() == escaped_name; });
}

ValueRef ValueRef::key() const {
  return index_ > 0 && tree_->nodes_[index_ - 1].is_key ? ValueRef(tree_, index_ - 1) : ValueRef();
}

ValueTree ValueTree::parse(std::string_view json) {
  return written(nullptr, [&](JsonWriter& out) { out.number(json); });
}

void ValueTree::copy(JsonWriter& out, ValueRef value) {
  SIM_ASSERT(out.tree_ != nullptr);
  if (!value) return out.null();
  out.separate();
  ValueTree& to = *out.tree_;
  const std::vector<Node>& from = value.tree_->nodes_;
  const auto bytes = static_cast<uint32_t>(to.json_.size()) - from[value.index_].begin;
  const auto nodes = static_cast<uint32_t>(to.nodes_.size()) - value.index_;
  for (uint32_t i = value.index_; i < from[value.index_].next; ++i) {
    Node& node = to.nodes_.emplace_back(from[i]);
    node.begin += bytes;
    node.end += bytes;
    node.next += nodes;
  }
  to.json_ += value.json();
}

void ValueTree::write_hash(JsonWriter& out, uint64_t hash) {
  out.unsigned_integer(hash);
  out.set_format(ValueFormat::hash);
}

JsonWriter ValueTree::writer(const NodeNames* names) {
  constexpr size_t kUsualNodes = 48, kUsualBytes = 240;
  nodes_.reserve(kUsualNodes);
  json_.reserve(kUsualBytes);
  JsonWriter out(json_, names);
  out.tree_ = this;
  return out;
}

void ValueTree::add(ValueKind kind, size_t begin, size_t end) {
  SIM_ASSERT(end < kNoParent);
  const auto index = static_cast<uint32_t>(nodes_.size());
  const uint32_t next = kind >= ValueKind::list ? std::exchange(open_, index) : index + 1;
  nodes_.push_back({static_cast<uint32_t>(begin), static_cast<uint32_t>(end), next, kind});
}

void ValueTree::close(size_t end) {
  if (open_ == kNoParent) return;  // a user's write_json() may have unbalanced brackets
  Node& node = nodes_[open_];
  node.end = static_cast<uint32_t>(end);
  open_ = std::exchange(node.next, static_cast<uint32_t>(nodes_.size()));
}

void ValueTree::close_down_to(uint32_t parent) {
  while (open_ != parent) close(json_.size());
}

// Readers of the tree recurse, so it lacks the values below a certain depth.
void ValueTree::parse_from(size_t begin) {
  constexpr size_t kDeepest = 256;
  const uint32_t parent = open_;
  size_t depth = 0;
  for (size_t at = begin; at < json_.size(); ++at) {
    const char c = json_[at];
    if (c == '{' || c == '[') {
      if (depth++ < kDeepest) add(c == '{' ? ValueKind::record : ValueKind::list, at, at + 1);
    } else if (c == '}' || c == ']') {
      if (depth > 0 && --depth < kDeepest) close(at + 1);
    } else if (c == ':' && depth > 0 && nodes_[open_].kind == ValueKind::record) {
      nodes_.back().is_key = nodes_.back().kind < ValueKind::list;
    } else if (c != ',' && kJsonBlanks.find(c) == std::string_view::npos &&
               (c != ':' || depth < kDeepest)) {
      const std::string_view leaf = first_json_leaf(std::string_view(json_).substr(at));
      if (depth < kDeepest) add(kind_of_json_leaf(leaf), at, at + leaf.size());
      at += leaf.size() - 1;
    }
  }
  close_down_to(parent);
}

}  // namespace ordain
