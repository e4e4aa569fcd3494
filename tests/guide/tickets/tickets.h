// Tickets: a server hands out numbers, each of them once, whatever crashes.
//
// The smallest protocol with a disk. What the server has told it must still know after a crash, so
// it writes each ticket down before it answers. A request that comes again gets another ticket; the
// one before is then nobody's, which does no harm.
#pragma once

#include <ordain/node.h>

#include <variant>

namespace ordain::tickets {

struct Config {
  Duration retry = milliseconds(200);

  // Filled in by the registration.
  uint32_t clients = 0;
  uint64_t operations = 0;  // of all clients together
};

struct Request {
  uint64_t number;  // counted by its client
};
struct Ticket {
  uint64_t request;  // that it answers
  uint64_t number;
};
BOOST_DESCRIBE_STRUCT(Request, (), (number))
BOOST_DESCRIBE_STRUCT(Ticket, (), (request, number))

// What a disk keeps: the last ticket of a server, the last request of a client.
struct Last {
  uint64_t number;
};
BOOST_DESCRIBE_STRUCT(Last, (), (number))
BOOST_DEFINE_ENUM_CLASS(Area, last)

// Facts: the server is open, after a crash too; a client has its ticket.
struct Opened {
  uint64_t last;
};
struct Drawn {
  uint64_t ticket;
};
BOOST_DESCRIBE_STRUCT(Opened, (), (last))
BOOST_DESCRIBE_STRUCT(Drawn, (), (ticket))

struct Server {
  using Ctx = Context<Server>;
  using Config = tickets::Config;
  using Messages = std::variant<Request>;
  using Area = tickets::Area;
  using Records = std::variant<Last>;

  uint64_t last = 0;  // ticket handed out

  Server(const Config&, NodeId) {}

  static Server recover(const Config& config, NodeId self, const Durable& disk) {
    Server server(config, self);
    if (const Last* kept = disk.find<Last>(Area::last)) server.last = kept->number;
    return server;
  }

  void on_start(Ctx& ctx) { ctx.fact(Opened{last}); }

  void on(const Request& request, NodeId client, Ctx& ctx) {
    ++last;
    ctx.put(Area::last, Last{last});
    ctx.send(client, Ticket{request.number, last});  // waits until the disk has it
  }

  BOOST_DESCRIBE_CLASS(Server, (), (last), (), ())
};

BOOST_DEFINE_ENUM_CLASS(Timer, retry)

// Draws one ticket after another.
struct Client {
  using Ctx = Context<Client>;
  using Config = tickets::Config;
  using Messages = std::variant<Ticket>;
  using Timer = tickets::Timer;
  using Area = tickets::Area;
  using Records = std::variant<Last>;

  uint64_t request = 1;  // under way

  Client(const Config&, NodeId) {}

  // Whether its last request was answered, it does not know: that one stays open.
  static Client recover(const Config& config, NodeId self, const Durable& disk) {
    Client client(config, self);
    if (const Last* kept = disk.find<Last>(Area::last)) client.request = kept->number + 1;
    return client;
  }

  void on_start(Ctx& ctx) { draw(ctx); }
  void on_timer(Timer, Ctx& ctx) { ask(ctx); }

  void draw(Ctx& ctx) {
    // The server is node 0 and the clients are 1, 2, ...: the first get what is left over.
    const Config& config = ctx.config();
    if (request > (config.operations + config.clients - ctx.self().value) / config.clients) return;
    ctx.put(Area::last, Last{request});
    ctx.operation(operation(OpPhase::invoke));
    ask(ctx);
  }

  void ask(Ctx& ctx) {
    ctx.send(NodeId(0), Request{request});
    ctx.set_timer(Timer::retry, ctx.config().retry);
  }

  void on(const Ticket& ticket, NodeId, Ctx& ctx) {
    if (ticket.request != request) return;  // answered before
    ctx.fact(Drawn{ticket.number});
    OpEvent done = operation(OpPhase::ok);
    done.has_value = true;
    done.value = static_cast<int64_t>(ticket.number);
    ctx.operation(done);
    ctx.cancel_timer(Timer::retry);
    ++request;
    draw(ctx);
  }

  // In the history: it takes the next number from a queue of them all.
  OpEvent operation(OpPhase phase) const {
    OpEvent out;
    out.phase = phase;
    out.function = Function::dequeue;
    out.number = request;
    return out;
  }

  BOOST_DESCRIBE_CLASS(Client, (), (request), (), ())
};

}  // namespace ordain::tickets
