#include "sim/net/network.h"

#include <algorithm>

#include "sim/base/throughput.h"

namespace ordain {
namespace {

Site site_of(LinkAspect aspect, NodeId from, NodeId to, uint64_t number) {
  return {Stream::link, static_cast<uint8_t>(aspect), from.value, to.value, number};
}

uint64_t part(uint64_t bits, LinkAspect aspect) {
  return Choices::aspect_bits(bits, static_cast<uint8_t>(aspect));
}

bool is_plain(const LinkConfig& link) {
  return link.loss.zero() && link.duplicate.zero() && link.corrupt.zero() &&
         link.bursts.every.ns == 0 && !link.fifo && link.bandwidth == 0;
}

// On a FIFO link everything arrives after what was sent before it.
Duration behind_others(LinkUse& use, Time now, Duration delay) {
  delay = std::max(delay, use.last_arrival - now + Duration{1});
  use.last_arrival = now + delay;
  return delay;
}

bool matches(const std::vector<NodeId>& nodes, NodeId node) {
  return nodes.empty() || std::find(nodes.begin(), nodes.end(), node) != nodes.end();
}

uint64_t bit_of_node(NodeId node) { return uint64_t{1} << (node.value % 64); }

uint64_t bits_of_end(const std::vector<NodeId>& nodes) {
  uint64_t out = nodes.empty() ? ~uint64_t{0} : 0;
  for (const NodeId node : nodes) out |= bit_of_node(node);
  return out;
}

bool changes_timing(const LinkRule& rule) {
  const auto names = [&](std::string_view key) {
    return (rule.settings & setting_bit<LinkConfig>(key)) != 0;
  };
  return names("delay") || names("bandwidth");
}

}  // namespace

void Network::reset(uint32_t nodes, NetworkConfig config) {
  nodes_ = nodes;
  table_.resize(nodes);
  sent_to_self_.assign(nodes, 0);
  cuts_.resize(nodes);
  set_config(std::move(config));
}

Duration Network::send_to_self(NodeId node, const Choices& choices) {
  const Site site{Stream::link, static_cast<uint8_t>(LinkAspect::delay), node.value, node.value,
                  ++sent_to_self_[node.value]};
  return Duration{static_cast<int64_t>(
      std::min(choices.overridden(site, 0), static_cast<uint64_t>(kForever.ns)))};
}

void Network::set_config(NetworkConfig config) {
  config_ = std::move(config);
  shortest_ = config_.all.delay.shortest();
  look_for_rules();
}

void Network::set_ports(Ports ports) {
  ports_ = std::move(ports);
  look_for_rules();
}

void Network::look_for_rules() {
  combined_rules_ = 0;
  end_bits_.clear();
  for (const LinkRule& rule : config_.links)
    end_bits_.push_back({bits_of_end(rule.from), bits_of_end(rule.to)});

  default_is_plain_ = !watched_ && config_.links.empty() && is_plain(config_.all) && ports_.empty();
  const auto is_limited = [](const LinkRule& rule) { return rule.config.bandwidth != 0; };
  limits_bandwidth_ = config_.all.bandwidth != 0 || !ports_.empty() ||
                      std::any_of(config_.links.begin(), config_.links.end(), is_limited);
}

void Network::add_rule(LinkRule rule) {
  const auto same = [&](const Links& links) {
    return links.from == rule.from && links.to == rule.to;
  };
  if (changes_timing(rule) && std::none_of(slowed_.begin(), slowed_.end(), same)) {
    slowed_.push_back({rule.from, rule.to});
  }
  config_.links.push_back(std::move(rule));
  look_for_rules();
}

void Network::remove_rules_hidden_by(const LinkRule& rule) {
  std::erase_if(config_.links, [&](const LinkRule& earlier) {
    return earlier.id != 0 && (earlier.settings & ~rule.settings) == 0 &&
           earlier.from == rule.from && earlier.to == rule.to;
  });
  look_for_rules();
}

// A rule that repeats the values of another fault may outlast that fault, so it counts as a change.
bool Network::would_change(const LinkRule& rule) const {
  constexpr uint64_t kMostCompared = 1024;  // links
  const uint64_t links = uint64_t{rule.from.size()} * rule.to.size();
  const bool other_faults = !config_.links.empty() && config_.links.back().id != 0;
  if (rule.settings == 0) return false;
  if (links == 0 || links > kMostCompared || other_faults) return true;
  for (const NodeId from : rule.from) {
    for (const NodeId to : rule.to) {
      const LinkConfig& before = link(from, to);
      LinkConfig after = before;
      copy_settings(rule.config, rule.settings, after);
      if (from != to && after != before) return true;
    }
  }
  return false;
}

void Network::remove_rules(uint64_t id) {
  std::vector<LinkRule>& rules = config_.links;
  rules.erase(std::remove_if(rules.begin(), rules.end(),
                             [&](const LinkRule& rule) { return rule.id == id; }),
              rules.end());
  look_for_rules();
}

inline bool Network::covers(size_t rule, NodeId from, NodeId to) const {
  const EndBits& ends = end_bits_[rule];
  if ((ends.from & bit_of_node(from)) == 0 || (ends.to & bit_of_node(to)) == 0) return false;
  return nodes_ <= 64 ||
         (matches(config_.links[rule].from, from) && matches(config_.links[rule].to, to));
}

const LinkConfig& Network::link(NodeId from, NodeId to) const {
  for (size_t i = config_.links.size(); i-- > 0;) {
    if (!covers(i, from, to)) continue;
    const LinkRule& rule = config_.links[i];
    return rule.settings == kEverySetting ? rule.config : combined(from, to, i);
  }
  return config_.all;
}

// Applies the link's rules up to the one at `top`, oldest first. Successive messages mostly meet
// the same rules, and then the previous result is reused.
const LinkConfig& Network::combined(NodeId from, NodeId to, size_t top) const {
  const std::vector<LinkRule>& rules = config_.links;
  uint64_t used = 0;
  if (top < 64) {
    used = uint64_t{1} << top;
    for (size_t i = 0; i < top; ++i) used |= uint64_t{covers(i, from, to)} << i;
    if (used == combined_rules_) return combined_;
  }
  combined_rules_ = used;
  combined_ = config_.all;
  for (size_t i = 0; i <= top; ++i) {
    if (covers(i, from, to)) copy_settings(rules[i].config, rules[i].settings, combined_);
  }
  return combined_;
}

std::optional<Time> Network::arrival_deadline(NodeId from, NodeId to, Time now) const {
  const LinkConfig& healed = link(from, to);
  const auto slowed = [&](const Links& links) {
    return matches(links.from, from) && matches(links.to, to);
  };
  const bool queues = healed.bandwidth != 0 || !ports_.empty();
  if (queues && std::none_of(slowed_.begin(), slowed_.end(), slowed)) return std::nullopt;
  return now + healed.delay.longest();
}

void Network::clear_backlogs(Time now) {
  table_.for_each_use([&](NodeId from, NodeId to, LinkUse& use) {
    const std::optional<Time> deadline = arrival_deadline(from, to, now);
    if (!deadline) return;
    use.last_arrival = std::min(use.last_arrival, *deadline);
    use.busy_until = std::min(use.busy_until, now);
  });
}

Fate Network::send(NodeId from, NodeId to, uint32_t bytes, Time now, const Choices& choices) {
  Fate fate;
  fate.number = table_.next(from, to);
  const uint64_t bits = choices.bits(Stream::link, from.value, to.value, fate.number);
  const LinkConfig& link = this->link(from, to);
  const uint64_t excess =
      choices.settle(site_of(LinkAspect::delay, from, to, fate.number), 0, link.delay.excess(bits));
  fate.delay = link.delay.with_excess(excess);
  if (cuts_.dropped(from, to)) {
    fate.dropped = true;
    fate.cause = DropCause::partition;
    cuts_.note_use(from, to, CutMode::drop);
    return fate;
  }
  fate.held = cuts_.held(from, to);
  unusual_fate(link, from, to, bits, now, choices, fate);
  if (fate.dropped) return fate;
  if (limits_bandwidth_) transfer(link, from, to, bytes, now, fate);
  if (link.fifo && !fate.dropped && !fate.held) {
    LinkUse& use = table_.use(from, to);
    fate.delay = behind_others(use, now, fate.delay);
    if (fate.duplicated) fate.duplicate_delay = behind_others(use, now, fate.duplicate_delay);
  }
  return fate;
}

void Network::unusual_fate(const LinkConfig& link, NodeId from, NodeId to, uint64_t bits, Time now,
                           const Choices& choices, Fate& fate) {
  const auto strikes = [&](LinkAspect aspect, Ratio ratio) {
    return choices.strikes(site_of(aspect, from, to, fate.number), part(bits, aspect), ratio);
  };
  const bool burst = link.bursts.every.ns > 0 && in_burst(link, from, to, now, choices);
  if (strikes(LinkAspect::drop, burst ? link.bursts.loss : link.loss)) {
    fate.dropped = true;
    fate.cause = burst ? DropCause::burst : DropCause::loss;
    return;
  }
  if (strikes(LinkAspect::corrupt, link.corrupt)) {
    if (link.corruption == Corruption::detected) {
      fate.dropped = true;
      fate.cause = DropCause::checksum;
      return;
    }
    fate.corrupted = true;
    fate.random = part(bits, LinkAspect::corrupt);
  }
  if (strikes(LinkAspect::duplicate, link.duplicate)) {
    fate.duplicated = true;
    const uint64_t excess =
        choices.settle(site_of(LinkAspect::duplicate_delay, from, to, fate.number), 0,
                       link.delay.excess(part(bits, LinkAspect::duplicate_delay)));
    fate.duplicate_delay = link.delay.with_excess(excess);
  }
}

Duration Network::after_hold(NodeId from, NodeId to, Time now, Duration delay) {
  return link(from, to).fifo ? behind_others(table_.use(from, to), now, delay) : delay;
}

// Each window of `every` has one burst, at a moment drawn for (link, window). The choice's value is
// that moment counted from 1; the benign 0, which is never drawn, is a window without a burst.
bool Network::in_burst(const LinkConfig& link, NodeId from, NodeId to, Time now,
                       const Choices& choices) const {
  const int64_t every = link.bursts.every.ns;
  const int64_t length = std::min(link.bursts.length.ns, every);
  const auto window = static_cast<uint64_t>(now.ns / every);
  const uint64_t latest = static_cast<uint64_t>(every - length) + 1;
  const uint64_t bits = choices.bits(Stream::link, from.value, to.value, window);
  const uint64_t start = choices.settle(site_of(LinkAspect::burst, from, to, window), latest + 1,
                                        1 + below(part(bits, LinkAspect::burst), latest));
  const auto into = static_cast<uint64_t>(now.ns % every) + 1;
  return start > 0 && into >= start && into < start + static_cast<uint64_t>(length);
}

// What it weighs takes time on the sender's uplink and on the link.
void Network::transfer(const LinkConfig& link, NodeId from, NodeId to, uint32_t bytes, Time now,
                       Fate& fate) {
  Passage passage{now, now};
  if (!ports_.empty()) passage = ports_.leave(from, to, bytes, now);
  if (link.bandwidth != 0) {
    LinkUse& use = table_.use(from, to);
    const Duration takes = time_of(bytes, link.bandwidth);
    const Time begin = std::max(passage.first, use.busy_until);
    // The queue's length in messages of this size: how many such transmissions lie ahead.
    if (link.queue != 0 && takes.ns > 0 && (begin - now).ns / takes.ns >= link.queue) {
      fate.dropped = true;
      fate.cause = DropCause::queue_full;
      return;
    }
    use.busy_until = after(begin, bytes, link.bandwidth, now);
    passage.last = std::max(passage.last, use.busy_until);
  }
  fate.delay += passage.last - now;
  fate.duplicate_delay += passage.last - now;  // a copy is made on the way
}

Time Network::received(NodeId from, NodeId to, uint32_t bytes, Time now) {
  if (!ports_.narrow_in(to)) return now;
  const uint64_t bandwidth = link(from, to).bandwidth;
  const Duration on_link = bandwidth == 0 ? Duration{} : time_of(bytes, bandwidth);
  return ports_.enter(from, to, bytes, std::max(on_link, ports_.sending(from, bytes)), now);
}

}  // namespace ordain
