#include "tools/explorer/server/http.h"

#include <fcntl.h>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/signal_set.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/thread_pool.hpp>
#include <boost/beast/core/bind_handler.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/core/tcp_stream.hpp>
#include <boost/beast/http.hpp>
#include <csignal>
#include <optional>

#include "sim/base/error.h"
#include "tools/explorer/server/peer_user.h"

namespace ordain::explorer {

// Runs the deferred parts of replies.
struct HttpBackground {
  boost::asio::thread_pool threads;
  uint32_t pending = 0;  // used by the server's thread only
};

namespace {

namespace asio = boost::asio;
namespace beast = boost::beast;
namespace http = beast::http;
using tcp = asio::ip::tcp;
using beast::error_code;

// What the page may do: run its own scripts and the core, and ask this server. Nothing of others.
constexpr const char* kPolicy =
    "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self' 'unsafe-inline'; "
    "img-src 'self' data: blob:; font-src 'self' data:; connect-src 'self'; worker-src 'self' "
    "blob:; "
    "base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
constexpr const char* kSandboxPolicy =
    "sandbox allow-scripts; default-src 'none'; script-src 'unsafe-inline'; "
    "style-src 'unsafe-inline'; img-src data:; base-uri 'none'; frame-ancestors 'none'";

using Message = http::request<http::string_body>;

Request request_of(Message&& message, uint16_t port, bool from_this_user) {
  const auto header = [&](http::field name) { return std::string(message[name]); };
  Request out;
  out.method = std::string(message.method_string());
  out.target = std::string(message.target());
  out.host = header(http::field::host);
  out.origin = header(http::field::origin);
  out.if_match = header(http::field::if_match);
  out.if_none_match = header(http::field::if_none_match);
  out.cookies = header(http::field::cookie);
  out.authorization = header(http::field::authorization);
  out.port = port;
  for (const char* name : {"Forwarded", "Via", "X-Forwarded-For", "X-Forwarded-Host",
                           "X-Forwarded-Proto", "X-Real-IP"}) {
    out.forwarded = out.forwarded || message.count(name) > 0;
  }
  out.from_this_user = from_this_user;
  out.body = std::move(message.body());
  return out;
}

http::message_generator message_of(Reply&& reply, unsigned version, bool keep_alive, bool head) {
  http::response<http::string_body> out(static_cast<http::status>(reply.status), version);
  out.set(http::field::server, "ordain");
  out.set("Content-Security-Policy", reply.is_sandboxed ? kSandboxPolicy : kPolicy);
  out.set(http::field::cache_control, "no-cache");
  out.set("X-Content-Type-Options", "nosniff");
  out.set("Referrer-Policy", "no-referrer");
  out.set("Cross-Origin-Resource-Policy", "same-origin");
  if (!reply.type.empty()) out.set(http::field::content_type, reply.type);
  if (!reply.version.empty()) out.set(http::field::etag, reply.version);
  if (!reply.location.empty()) out.set(http::field::location, reply.location);
  if (!reply.cookie.empty()) out.set(http::field::set_cookie, reply.cookie);
  if (reply.serves) out.set("Ordain-Serves", "save work");
  out.keep_alive(keep_alive);
  if (!head) {
    out.body() = std::move(reply.body);
    out.prepare_payload();
    return out;
  }
  http::response<http::empty_body> no_body(std::move(out.base()));
  no_body.content_length(reply.body.size());
  return no_body;
}

// The server's jobs must not inherit a socket: they would keep its port or connection open.
void close_socket_on_exec(int socket) { ::fcntl(socket, F_SETFD, FD_CLOEXEC); }

// Connections that are open at the moment.
using Count = std::shared_ptr<uint32_t>;

class Connection : public std::enable_shared_from_this<Connection> {
 public:
  Connection(tcp::socket&& socket, const HttpServer::Answer& answer, const HttpLimits& limits,
             Count count, HttpBackground& background)
      : stream_(std::move(socket)),
        answer_(answer),
        limits_(limits),
        count_(std::move(count)),
        background_(background) {
    ++*count_;
  }
  ~Connection() { --*count_; }

  void read() {
    parser_.emplace();
    parser_->header_limit(limits_.header_bytes);
    parser_->body_limit(limits_.body_bytes);
    stream_.expires_after(std::chrono::seconds(limits_.seconds));
    http::async_read(stream_, buffer_, *parser_,
                     beast::bind_front_handler(&Connection::on_read, shared_from_this()));
  }

 private:
  void on_read(error_code error, size_t) {
    if (error) return refuse(error);
    head_ = parser_->get().method() == http::verb::head;
    keep_alive_ = parser_->get().keep_alive();
    version_ = parser_->get().version();
    error_code gone;
    const tcp::endpoint here = stream_.socket().local_endpoint(gone);
    if (gone) return;
    respond([&] { return answer_(request_of(parser_->release(), here.port(), from_this_user_)); });
  }

  void respond(const std::function<Reply()>& make) {
    Reply reply;
    try {
      reply = make();
    } catch (const std::exception& trouble) {
      reply = failed(500, trouble.what());
    }
    if (reply.deferred) return defer(std::move(reply.deferred));
    write(message_of(std::move(reply), version_, keep_alive_, head_));
  }

  void defer(decltype(Reply::deferred) work) {
    ++background_.pending;
    asio::post(background_.threads, [self = shared_from_this(), work = std::move(work),
                                     server = stream_.get_executor()]() mutable {
      std::function<Reply()> rest;
      try {
        rest = work();
      } catch (const std::exception& trouble) {
        rest = [reply = failed(500, trouble.what())] { return reply; };
      }
      asio::post(server, [self = std::move(self), rest = std::move(rest)] {
        --self->background_.pending;
        self->respond(rest);
      });
    });
  }

  // What was no request, or too large a one, is told so; behind it nothing can be understood.
  void refuse(error_code error) {
    if (error == http::error::end_of_stream) return close();
    int status = 400;
    if (error == http::error::body_limit) status = 413;
    if (error == http::error::header_limit) status = 431;
    if (error.category() != http::make_error_code(http::error::bad_method).category()) return;
    write(message_of(failed(status, error.message()), 11, false, false));
  }

  void write(http::message_generator&& message) {
    const bool keep_alive = message.keep_alive();
    stream_.expires_after(std::chrono::seconds(limits_.seconds));
    beast::async_write(
        stream_, std::move(message),
        beast::bind_front_handler(&Connection::on_write, shared_from_this(), keep_alive));
  }
  void on_write(bool keep_alive, error_code error, size_t) {
    if (error) return;
    keep_alive ? read() : close();
  }

  // What is still on its way here is taken for a while, or the other side would lose the last
  // reply.
  void close() {
    error_code ignored;
    stream_.socket().shutdown(tcp::socket::shutdown_send, ignored);
    stream_.expires_after(std::chrono::seconds(2));
    drain();
  }
  void drain() {
    buffer_.clear();
    stream_.async_read_some(buffer_.prepare(65'536),
                            [self = shared_from_this()](error_code error, size_t) {
                              if (!error) self->drain();
                            });
  }

  beast::tcp_stream stream_;
  bool from_this_user_ = is_peer_this_user(stream_.socket().native_handle());
  beast::flat_buffer buffer_;
  std::optional<http::request_parser<http::string_body>> parser_;
  const HttpServer::Answer& answer_;
  const HttpLimits& limits_;
  Count count_;
  HttpBackground& background_;
  // Of the request that is being answered.
  bool head_ = false;
  bool keep_alive_ = false;
  unsigned version_ = 0;
};

}  // namespace

struct HttpServer::Sockets {
  Sockets(Answer answering, HttpLimits limited) : answer(std::move(answering)), limits(limited) {}

  void accept() {
    acceptor.async_accept(context, [this](error_code error, tcp::socket socket) {
      if (!acceptor.is_open()) return;
      if (error) return wait();  // no more files may be open, say
      if (*open < limits.connections) {
        close_socket_on_exec(socket.native_handle());
        std::make_shared<Connection>(std::move(socket), answer, limits, open, background)->read();
      }
      accept();
    });
  }
  void wait() {
    pause.expires_after(std::chrono::milliseconds(100));
    pause.async_wait([this](error_code) { accept(); });
  }

  Answer answer;
  HttpLimits limits;
  Count open = std::make_shared<uint32_t>(0);
  asio::io_context context{1};
  tcp::acceptor acceptor{context};
  asio::steady_timer pause{context};
  asio::signal_set signals{context};
  HttpBackground background{
      asio::thread_pool(limits.threads)};  // last, so that its threads end first
};

HttpServer::HttpServer(const std::string& address, uint16_t port, Answer answer, HttpLimits limits)
    : sockets_(std::make_unique<Sockets>(std::move(answer), limits)) {
  error_code error;
  const asio::ip::address parsed = asio::ip::make_address(address, error);
  if (error) {
    throw InputError("--listen", Problem{"", "\"" + address + "\" is not an IP address",
                                         "such as 127.0.0.1, or 0.0.0.0 for all networks", ""});
  }
  try {
    const tcp::endpoint endpoint(parsed, port);
    sockets_->acceptor.open(endpoint.protocol());
    close_socket_on_exec(sockets_->acceptor.native_handle());
    sockets_->acceptor.set_option(asio::socket_base::reuse_address(true));
    sockets_->acceptor.bind(endpoint);
    sockets_->acceptor.listen(asio::socket_base::max_listen_connections);
  } catch (const boost::system::system_error& trouble) {
    throw InputError(
        "--port",
        Problem{"", address + ":" + std::to_string(port) + ": " + trouble.code().message(),
                "--port 0 picks a free port", ""});
  }
}

HttpServer::~HttpServer() = default;

uint16_t HttpServer::port() const { return sockets_->acceptor.local_endpoint().port(); }

void HttpServer::run() {
  sockets_->signals.add(SIGINT);
  sockets_->signals.add(SIGTERM);
  if (std::signal(SIGHUP, SIG_IGN) != SIG_IGN) sockets_->signals.add(SIGHUP);  // respects nohup
  sockets_->signals.async_wait([this](error_code error, int) {
    if (!error) stop();
  });
  sockets_->accept();
  sockets_->context.run();
}

void HttpServer::stop() { sockets_->context.stop(); }

bool HttpServer::busy() const { return sockets_->background.pending > 0; }

}  // namespace ordain::explorer
