#include "tools/programs/clusters/placeholders.h"

#include <algorithm>
#include <map>
#include <string_view>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/core/dotted_address.h"
#include "sim/scenario/reading.h"
#include "tools/files/procfile_name.h"

namespace ordain::clusters {
namespace {

constexpr char kArgumentEnd = '\0';  // in the expansion of a command's word
constexpr size_t kMostNesting = 8, kMostExpansionWork = 20'000'000, kWorkOfPiece = 20;

uint32_t address_of_node(Node node) {
  return node.role != nullptr ? node.role->first_address + node.index - 1 : cluster::kSetupAddress;
}

// Returns whether the text has nothing but tags that begin or end blocks.
bool has_only_block_tags(std::string_view text) {
  while (text.starts_with("{{") && text.find("}}") != text.npos) {
    const std::string_view tag = without_blanks(text.substr(2, text.find("}}") - 2), " ");
    if (tag != "end" && tag.find(' ') == tag.npos) return false;
    text.remove_prefix(text.find("}}") + 2);
  }
  return text.empty();
}

class Expansion {
 public:
  enum class Use : uint8_t { text, argument };

  Expansion(const Template& source, const ClusterFile& file, Node self, Use use,
            Quoting quote = nullptr)
      : source_(source), text_(source.text), file_(file), self_(self), use_(use), quote_(quote) {}

  std::string result() { return until_end(self_, 0); }
  bool had_block() const { return had_block_; }

 private:
  [[noreturn]] void refuse(const std::string& message, const std::string& allowed,
                           const std::string& suggestion = "") const {
    throw mistake_in(source_, file_, {"", message, allowed, suggestion});
  }

  // Expands up to the {{end}} of a block, or at depth 0 the whole text.
  std::string until_end(Node node, size_t depth) {
    std::string out;
    for (;;) {
      const size_t open = std::min(text_.find("{{", at_), text_.size());
      out += text_.substr(at_, open - at_);
      charge(open - at_);
      if (open == text_.size() && depth == 0) return out;
      if (open == text_.size()) refuse("a block has no {{end}}", "");
      if (text_.substr(open, 4) == "{{{{") {
        out += "{{";
        at_ = open + 4;
        continue;
      }
      // In "{{{name}}}" and "${{{name}}}", the outer braces are text.
      const size_t begin = text_.substr(open, 3) == "{{{" ? open + 3 : open + 2;
      out.append(begin - open - 2, '{');
      const size_t close = text_.find("}}", begin);
      if (close == text_.npos) refuse("a {{ has no }}", "", "write {{{{ for the text {{");
      const std::string_view tag = text_.substr(begin, close - begin);
      at_ = close + 2;
      if (without_blanks(tag, " ") != "end") {
        out += replacement(tag, node, depth);
      } else if (depth > 0) {
        return out;
      } else {
        refuse("an {{end}} has no block", "");
      }
    }
  }

  void charge(size_t bytes) {
    work_ += bytes + kWorkOfPiece;
    if (work_ > kMostExpansionWork) refuse("the text grows too large", "at most 20 MB");
  }

  std::string replacement(std::string_view tag, Node node, size_t depth) {
    const size_t bar = std::min(tag.find('|'), tag.size());
    const std::string_view head = without_blanks(tag.substr(0, bar), " ");
    const std::string_view keyword = head.substr(0, head.find(' '));
    const bool repeats = keyword == "each" || keyword == "others";
    if (!repeats && keyword != "if" && keyword != "unless") {
      std::string value = value_of(std::string(without_blanks(tag, " ")), node);
      charge(value.size());
      return quote_ != nullptr ? quote_(value, text_.substr(0, at_)) : value;
    }
    if (depth == kMostNesting) refuse("the blocks are nested too deeply", "at most 8 levels");
    had_block_ = true;
    const std::string subject(without_blanks(head.substr(keyword.size()), " "));
    if (repeats) {
      std::string separator(bar < tag.size() ? tag.substr(bar + 1) : ",");
      const bool splits =
          separator == " " && use_ == Use::argument && has_only_block_tags(text_.substr(0, at_));
      if (splits) separator = kArgumentEnd;
      std::string out = for_each_node(role_named(subject), keyword == "others", separator, depth);
      if (splits && !has_only_block_tags(text_.substr(at_))) {
        std::replace(out.begin(), out.end(), kArgumentEnd, ' ');
      }
      return out;
    }
    const std::optional<Node> named = find_node(file_, subject);
    const bool matches = named ? *named == node : node.role == &role_named(subject);
    const std::string body = until_end(node, depth + 1);  // also if unused, for its mistakes
    return matches == (keyword == "if") ? body : "";
  }

  std::string for_each_node(const Role& role, bool skips_self, const std::string& separator,
                            size_t depth) {
    const size_t body = at_, outer = repetitions_;
    repetitions_ *= role.count;
    if (repetitions_ * kWorkOfPiece >= kMostExpansionWork) {
      refuse("the nested blocks repeat their text a million times or more", "",
             "remove a level of {{each}}");
    }
    std::vector<std::string> parts;
    for (Node node{&role, 1}; node.index <= role.count; ++node.index) {
      at_ = body;
      std::string part = until_end(node, depth + 1);
      charge(separator.size());
      if (!part.empty() && !(skips_self && node == self_)) parts.push_back(std::move(part));
    }
    repetitions_ = outer;
    return join(parts, separator);
  }

  const Role& role_named(const std::string& name) const {
    std::vector<std::string> known;
    for (const Role& role : file_.servers) {
      if (role.name == name) return role;
      known.push_back(role.name);
    }
    refuse("there is no role " + to_json(shortened(name, 60)), "one of: " + join(known, ", "),
           did_you_mean(name, known));
  }

  using Values = std::map<std::string, std::string>;

  static void add_ports(const Role& role, const std::string& prefix, Values& out) {
    for (const auto& [name, port] : role.ports) out[prefix + "port." + name] = std::to_string(port);
  }

  static void add_node(Node node, const std::string& prefix, Values& out) {
    out[prefix + "name"] = node.name();
    out[prefix + "index"] = std::to_string(node.index);
    out[prefix + "address"] = dotted_address(address_of_node(node));
    if (node.role != nullptr) add_ports(*node.role, prefix, out);
  }

  // Returns the placeholders that begin as `name` does.
  Values values_like(const std::string& name, Node node) const {
    Values out;
    const std::string owner = name.substr(0, name.find('.'));
    if (const std::optional<Node> other = find_node(file_, owner)) {
      add_node(*other, owner + '.', out);
    }
    for (const Role& role : file_.servers) {
      if (role.name != owner) continue;
      out[owner + ".count"] = std::to_string(role.count);
      add_ports(role, owner + '.', out);
    }
    for (const Package& package : file_.packages) {
      if (owner == "package") out["package." + package.alias] = package.prefix;
    }
    if (!out.empty() && owner != name) return out;
    add_node(node, "", out);
    out["dir"] = file_.folder;
    if (!file_.build_command.empty()) out["build"] = file_.build_folder;
    return out;
  }

  std::string value_of(const std::string& name, Node node) const {
    if (const auto found = file_.variables.find(name); found != file_.variables.end()) {
      return found->second;
    }
    const Values values = values_like(name, node);
    if (const auto found = values.find(name); found != values.end()) return found->second;
    std::vector<std::string> known;
    for (const Values* some : {&values, &file_.variables}) {
      for (const auto& entry : *some) known.push_back(entry.first);
    }
    std::string hint = did_you_mean(name, known);
    if (hint.empty() && name.starts_with("port."))
      hint = "for another role, write {{ROLE." + name + "}}";
    refuse("unknown placeholder {{" + shortened(name, 60) + "}}", "one of: " + join(known, ", "),
           hint.empty() ? "write {{{{ for the text {{" : hint);
  }

  const Template& source_;
  std::string_view text_;
  const ClusterFile& file_;
  Node self_;
  Use use_;
  Quoting quote_;
  size_t at_ = 0;
  size_t work_ = 0;
  size_t repetitions_ = 1;  // of the text at at_, by the blocks around it
  bool had_block_ = false;
};

}  // namespace

std::optional<Node> find_node(const ClusterFile& file, const std::string& name) {
  const auto in_role = [&](const Role& role, uint32_t count) -> std::optional<Node> {
    if (!name.starts_with(role.name)) return std::nullopt;
    const uint64_t index =
        role.is_numbered ? parse_u64(name.substr(role.name.size())).value_or(0) : 1;
    const Node node{&role, static_cast<uint32_t>(index)};
    return index >= 1 && index <= count && node.name() == name ? std::optional(node) : std::nullopt;
  };
  for (const Role& role : file.servers) {
    if (const std::optional<Node> found = in_role(role, role.count)) return found;
  }
  return in_role(file.clients, cluster::kMostHosts);
}

std::string expand(const Template& text, const ClusterFile& file, Node node) {
  return Expansion(text, file, node, Expansion::Use::text).result();
}

std::vector<std::string> expand(const CommandTemplate& command, const ClusterFile& file,
                                Node node) {
  std::vector<std::string> out;
  for (const Template& word : command) {
    Expansion expansion(word, file, node, Expansion::Use::argument);
    const std::string text = expansion.result();
    if (text.empty() && expansion.had_block()) continue;
    for (size_t begin = 0; begin <= text.size(); begin += out.back().size() + 1) {
      out.push_back(text.substr(begin, text.find(kArgumentEnd, begin) - begin));
    }
  }
  if (out.empty() || out.front().empty()) {
    throw mistake_in(command.front(), file, {"", "the command names no program", "", ""});
  }
  return out;
}

std::string expand_quoted(const Template& text, const ClusterFile& file, Node node, Quoting quote) {
  return Expansion(text, file, node, Expansion::Use::text, quote).result();
}

InputError mistake_in(const Template& text, const ClusterFile& file, const Problem& problem) {
  const auto in_procfile = [&](const std::string& path, Place place) {
    return InputError(path, Problem{std::to_string(place.line), problem.message, problem.allowed,
                                    problem.suggestion});
  };
  if (file.is_typed_command) return {"", problem};
  if (is_procfile(file.path)) return in_procfile(file.path, text.place);
  const auto& [path, place, tree] = file.procfile;
  if (!path.empty() && text.place.line == place.line && text.place.column == place.column) {
    if (const Value* source = tree.at_pointer(text.pointer))
      return in_procfile(path, source->place);
  }
  Reading reading;
  reading.problem(text.place, text.pointer, problem.message, problem.allowed, problem.suggestion);
  return {file.path, reading.problems()};
}

}  // namespace ordain::clusters
