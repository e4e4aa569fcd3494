#include "tools/cli/reports/lane_chart.h"

#include <algorithm>
#include <cctype>
#include <map>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/run/export/event_text.h"
#include "tools/cli/paragraph.h"

namespace ordain::cli {
namespace {

// These roles are a lane's background.
constexpr std::string_view kPassiveRoles[] = {"follower", "acceptor",    "learner", "participant",
                                              "replica",  "backup",      "member",  "worker",
                                              "executor", "shard server"};

struct LaneSymbol {
  char letter = '.';
  std::string meaning;
  Colour colour = Colour::plain;
  bool leads = false;
  char preferred = letter;  // a blank stands for any letter of the meaning
  bool is_outage = false;
};

class LaneChart {
 public:
  LaneChart(const Names& names, Time end, const Palette& palette);

  void draw_roles(const std::vector<RoleSpan>& roles);
  void draw_tasks(const std::vector<SummaryBar>& tasks);
  void draw_partition(const PartitionedSpan& span);
  void draw_byzantine(const FaultSpan& fault);
  void draw_downtime(const FaultSpan& fault);
  std::string text(size_t most_lanes) const;

 private:
  using Lane = std::vector<size_t>;  // indexes into symbols_

  size_t symbol(LaneSymbol wanted);
  std::pair<size_t, size_t> columns(Time from, Time to) const;
  void fill(NodeId node, Time from, Time to, const LaneSymbol& wanted);
  std::vector<NodeId> busiest(size_t most) const;
  std::string axis() const;
  std::string legend(std::vector<bool> is_used) const;

  const Names& names_;
  const Palette& palette_;
  Time end_;
  bool has_tasks_ = false;  // they take the lower-case letters
  size_t margin_ = kLabel, width_ = 0, tick_columns_ = 0;
  Duration tick_ = milliseconds(1), column_;
  std::vector<LaneSymbol> symbols_{{'.', "up", Colour::dim}};
  std::map<NodeId, Lane> lanes_;
};

// Ticks are 1, 2 or 5 times a power of ten apart, and fall on whole columns.
LaneChart::LaneChart(const Names& names, Time end, const Palette& palette)
    : names_(names), palette_(palette), end_(end) {
  constexpr size_t kWidestMargin = 24, kNarrowest = 20;
  constexpr int64_t kLabelColumns = 8;
  const std::vector<NodeId> servers = names.groups().servers();
  for (const NodeId node : servers)
    margin_ = std::clamp(names.node(node).size() + 2, margin_, kWidestMargin);
  const auto room = static_cast<int64_t>(std::max(palette.width(), margin_ + kNarrowest) - margin_);
  const int64_t length = std::max(end.ns, tick_.ns);
  for (int i = 0; room * tick_.ns / length < kLabelColumns; ++i)
    tick_.ns = tick_.ns * (i % 3 == 1 ? 5 : 4) / 2;
  const int64_t per_tick = room * tick_.ns / length;
  tick_columns_ = static_cast<size_t>(per_tick);
  column_.ns = tick_.ns / per_tick;
  width_ = static_cast<size_t>((length * per_tick + tick_.ns - 1) / tick_.ns);
  for (const NodeId node : servers) lanes_[node].resize(width_);
}

// If another meaning has the wanted letter, takes a later letter of the meaning.
size_t LaneChart::symbol(LaneSymbol wanted) {
  std::string taken;
  for (size_t i = 0; i < symbols_.size(); ++i) {
    if (symbols_[i].meaning == wanted.meaning && symbols_[i].preferred == wanted.preferred)
      return i;
    taken += symbols_[i].letter;
  }
  for (const char other : wanted.meaning + "0123456789") {
    if (wanted.letter != ' ' && taken.find(wanted.letter) == taken.npos) break;
    const auto byte = static_cast<unsigned char>(other);
    if (std::isalnum(byte) != 0) wanted.letter = static_cast<char>(std::toupper(byte));
  }
  symbols_.push_back(std::move(wanted));
  return symbols_.size() - 1;
}

// Returns the columns whose middle lies in the period. A shorter period gets one column.
std::pair<size_t, size_t> LaneChart::columns(Time from, Time to) const {
  if (from > end_) return {0, 0};
  const auto index = [&](int64_t ns) { return static_cast<size_t>(ns / column_.ns); };
  const size_t first = index(from.ns + column_.ns / 2);
  const size_t end = to >= end_ ? width_ : std::min(width_, index(to.ns + column_.ns / 2));
  if (first < end) return {first, end};
  const size_t only = std::min(width_ - 1, index(from.ns));
  return {only, only + 1};
}

void LaneChart::fill(NodeId node, Time from, Time to, const LaneSymbol& wanted) {
  const auto lane = lanes_.find(node);
  if (lane == lanes_.end()) return;
  const size_t index = symbol(wanted);
  auto [at, end] = columns(from, to);
  // A long state must not cover the only column of a short leadership.
  const auto leads = [&](size_t column) { return symbols_[lane->second[column]].leads; };
  if (at + 1 < end && leads(at) && !leads(at + 1) && (at == 0 || !leads(at - 1))) ++at;
  for (; at < end; ++at) lane->second[at] = index;
}

void LaneChart::draw_roles(const std::vector<RoleSpan>& roles) {
  const auto symbol_of = [](const RoleSpan& role) {
    return LaneSymbol{' ', words(role.name), role.leads ? Colour::green : Colour::cyan, role.leads};
  };
  std::vector<std::string> passive;
  for (const RoleSpan& role : roles) {
    if (role.leads) symbol(symbol_of(role));  // it has the first choice of a letter
  }
  for (const bool leads : {false, true}) {
    for (const RoleSpan& role : roles) {
      if (role.leads != leads) continue;
      if (!is_listed(role.name, kPassiveRoles)) {
        fill(role.node, role.from.time, role.to.time, symbol_of(role));
      } else if (!is_listed(role.name, passive)) {
        passive.push_back(role.name);
      }
    }
  }
  if (!passive.empty()) symbols_[0].meaning = join(passive, " or ");
}

void LaneChart::draw_tasks(const std::vector<SummaryBar>& tasks) {
  has_tasks_ = !tasks.empty();
  if (has_tasks_) symbols_[0].meaning = "idle";
  std::map<size_t, const SummaryBar*> hidden;  // the first task with each symbol
  for (const SummaryBar& task : tasks) {
    const LaneSymbol wanted{task.symbol, task.meaning, Colour::cyan};
    fill(task.node, task.from, task.to, wanted);
    hidden.emplace(symbol(wanted), &task);
  }
  // Longer tasks must not cover a whole phase of short ones.
  for (const auto& [node, lane] : lanes_) {
    for (const size_t drawn : lane) hidden.erase(drawn);
  }
  for (const auto& [index, task] : hidden) fill(task->node, task->from, task->to, symbols_[index]);
}

// A leader keeps its letter, in lower case, so that a stale one stays visible.
void LaneChart::draw_partition(const PartitionedSpan& span) {
  Lane& lane = lanes_.at(span.node);
  for (auto [at, end] = columns(span.from, span.to); at < end; ++at) {
    const LaneSymbol old = symbols_[lane[at]];
    if (old.colour == Colour::yellow) continue;
    const auto letter = static_cast<char>(std::tolower(old.letter));
    lane[at] = old.leads && !has_tasks_
                   ? symbol({letter, "partitioned " + old.meaning, Colour::yellow})
                   : symbol({'~', "partitioned from a majority", Colour::yellow});
  }
}

void LaneChart::draw_byzantine(const FaultSpan& fault) {
  Lane& lane = lanes_.at(fault.node);
  for (auto [at, end] = columns(fault.from.time, fault.to.time); at < end; ++at) {
    const LaneSymbol old = symbols_[lane[at]];
    lane[at] = old.leads ? symbol({'B', "Byzantine " + old.meaning, Colour::red, true})
                         : symbol({'!', "Byzantine", Colour::red});
  }
}

void LaneChart::draw_downtime(const FaultSpan& fault) {
  const Time from = fault.from.time, to = fault.to.time;
  LaneSymbol wanted{'#', "crashed", Colour::red};
  if (to < end_ && to - from < column_) wanted = {'x', "brief crash", Colour::red};
  if (fault.kind == FaultSpan::pause) wanted = {'=', "paused", Colour::yellow};
  if (fault.is_liveness_stop) wanted = {'_', "shut down", Colour::dim};
  wanted.is_outage = !fault.is_liveness_stop;
  fill(fault.node, from, to, wanted);
}

std::vector<NodeId> LaneChart::busiest(size_t most) const {
  constexpr int kWeightOfLeading = 30, kWeightOfOutage = 15;
  std::vector<std::pair<int, NodeId>> ranked;
  for (const auto& [node, lane] : lanes_) {
    int changes = 0;
    for (size_t at = 0; at < width_; ++at) {
      if (lane[at] == (at == 0 ? 0 : lane[at - 1])) continue;
      const LaneSymbol& next = symbols_[lane[at]];
      changes += next.leads ? kWeightOfLeading : next.is_outage ? kWeightOfOutage : 1;
    }
    ranked.emplace_back(-changes, node);
  }
  std::sort(ranked.begin(), ranked.end());
  std::vector<NodeId> out;
  for (size_t i = 0; i < std::min(most, ranked.size()); ++i) out.push_back(ranked[i].second);
  return out;
}

std::string LaneChart::axis() const {
  std::string out;
  Duration time;
  for (size_t at = 0; at < width_; at += tick_columns_, time.ns += tick_.ns) {
    std::string label = format_seconds(time.ns);
    label.erase(label.find_last_not_of("0s") + 1);
    if (label.back() == '.') label.pop_back();
    if (margin_ + at + label.size() + 2 > palette_.width()) break;
    out.resize(at, ' ');
    out += "|" + label + "s";
  }
  return std::string(margin_, ' ') + palette_.paint(Colour::dim, out) + "\n";
}

std::string LaneChart::legend(std::vector<bool> is_used) const {
  std::string out;
  size_t column = 0;
  const auto add = [&](Colour colour, const std::string& letters, const std::string& meaning) {
    const size_t size = letters.size() + 1 + meaning.size();
    if (column > 0 && column + 3 + size > palette_.width()) {
      out += '\n';
      column = 0;
    }
    const size_t gap = column == 0 ? margin_ : 3;
    out.append(gap, ' ') += palette_.paint(colour, letters) + " " + meaning;
    column += gap + size;
  };
  bool has_brief_crash = false;  // then states change faster than the chart can show
  for (size_t i = 0; i < symbols_.size(); ++i) {
    if (!is_used[i]) continue;
    const LaneSymbol& each = symbols_[i];
    std::string letters;
    for (size_t same = i; same < symbols_.size(); ++same) {
      if (!is_used[same] || symbols_[same].meaning != each.meaning) continue;
      letters += symbols_[same].letter;
      is_used[same] = false;
    }
    std::sort(letters.begin(), letters.end());
    if (letters.size() > 1) letters = {letters.front(), '-', letters.back()};
    add(each.colour, letters, each.meaning);
    has_brief_crash |= each.is_outage && each.preferred == 'x';
  }
  if (has_brief_crash)
    add(Colour::plain, "(" + approximate_duration(column_), "per column; faults hide roles)");
  return out + "\n";
}

std::string LaneChart::text(size_t most_lanes) const {
  const std::vector<NodeId> shown = busiest(most_lanes - (lanes_.size() > most_lanes ? 1 : 0));
  std::vector<bool> is_used(symbols_.size());
  std::string out = axis();
  for (const auto& [node, lane] : lanes_) {
    if (!is_listed(node, shown)) continue;
    std::string name = names_.node(node) + "  ";
    if (name.size() > margin_) name.replace(0, name.size() - margin_ + 3, "...");
    out.append(margin_ - name.size(), ' ') += name;
    for (size_t at = 0, end = 0; at < width_; at = end) {
      while (end < width_ && lane[end] == lane[at]) ++end;
      const LaneSymbol& each = symbols_[lane[at]];
      out += palette_.paint(each.colour, std::string(end - at, each.letter));
      is_used[lane[at]] = true;
    }
    out += '\n';
  }
  if (const size_t more = lanes_.size() - shown.size(); more > 0)
    out.append(margin_, ' ') += "and " + count(more, "more server") + "\n";
  if (std::count(is_used.begin() + 1, is_used.end(), true) == 0) return "";
  return out + legend(is_used);
}

}  // namespace

Time chart_end(const RunRecord& record, const std::vector<SummaryBar>& tasks) {
  Time end = tasks.empty() ? record.end.time : Time{};
  for (const SummaryBar& task : tasks) end = std::max(end, task.to);
  return end;
}

std::string lane_chart(const RunRecord& record, const std::vector<SummaryBar>& tasks,
                       const Names& names, size_t most_lanes, const Palette& palette) {
  LaneChart chart(names, chart_end(record, tasks), palette);
  chart.draw_roles(record.roles);
  chart.draw_tasks(tasks);
  for (const FaultSpan& fault : record.faults) {
    if (fault.kind == FaultSpan::byzantine) chart.draw_byzantine(fault);
  }
  for (const PartitionedSpan& span : record.partitioned) chart.draw_partition(span);
  for (const FaultSpan::Kind kind : {FaultSpan::pause, FaultSpan::crash}) {
    for (const FaultSpan& fault : record.faults) {
      if (fault.kind == kind) chart.draw_downtime(fault);
    }
  }
  return chart.text(most_lanes);
}

}  // namespace ordain::cli
