#include "sim/platform/handler_output.h"

#include <dlfcn.h>
#include <fcntl.h>
#include <pthread.h>
#include <unistd.h>

#include <cstdint>
#include <cstdlib>
#include <cstring>
#include <iostream>
#include <utility>

#include "sim/platform/supervisor.h"

namespace ordain::platform {
namespace {

struct HandlerOutput {
  std::FILE *out = nullptr, *error = nullptr;  // copies of the standard streams; null: not managed
  int discarded = -1;
  bool reserves_stdout = false;
};
HandlerOutput handler_output;
thread_local bool shows_next_run = false, shows_run = false;

// A lower descriptor might be one that the user names, as in /dev/fd/3.
int high_copy(int descriptor) { return ::fcntl(descriptor, F_DUPFD_CLOEXEC, 64); }

void send_reports_to(intptr_t descriptor) {
  for (const char* variable : {"ASAN_OPTIONS", "UBSAN_OPTIONS", "LSAN_OPTIONS", "TSAN_OPTIONS"}) {
    const char* options = std::getenv(variable);
    if (options != nullptr && std::strstr(options, "log_path") != nullptr) return;
  }
  void* const setter = ::dlsym(RTLD_DEFAULT, "__sanitizer_set_report_fd");
  if (setter == nullptr) return;
  // NOLINTNEXTLINE(performance-no-int-to-ptr): that is the sanitizers' interface
  reinterpret_cast<void (*)(void*)>(setter)(reinterpret_cast<void*>(descriptor));
}

void keep_sanitizer_reports() {
  if (handler_output.error != nullptr) send_reports_to(::fileno(handler_output.error));
}

void redirect(int out, int error) {
  std::cout.flush();  // these have their own buffers after sync_with_stdio(false)
  std::clog.flush();
  std::fflush(stdout);
  std::fflush(stderr);
  ::dup2(out, STDOUT_FILENO);
  ::dup2(error, STDERR_FILENO);
}

}  // namespace

void manage_handler_output(bool reserves_stdout) {
  const int null = ::open("/dev/null", O_WRONLY);
  const HandlerOutput state{::fdopen(high_copy(STDOUT_FILENO), "w"),
                            ::fdopen(high_copy(STDERR_FILENO), "w"), high_copy(null),
                            reserves_stdout};
  ::close(null);
  if (state.out == nullptr || state.error == nullptr || state.discarded < 0) return;
  handler_output = state;
  std::setvbuf(state.error, nullptr, _IONBF, 0);
  redirect(state.discarded, state.discarded);
  keep_sanitizer_reports();
  // In another process, a sanitizer would close the descriptor and write to a file of its own.
  ::pthread_atfork(nullptr, nullptr, keep_sanitizer_reports);
}

void restore_handler_output() {
  if (handler_output.out != nullptr)
    redirect(::fileno(handler_output.out), ::fileno(handler_output.error));
  forget_handler_output();
}

void forget_handler_output() {
  const HandlerOutput state = std::exchange(handler_output, {});
  if (state.out == nullptr) return;
  send_reports_to(STDERR_FILENO);
  for (std::FILE* copy : {state.out, state.error}) std::fclose(copy);
  ::close(state.discarded);
}

void show_next_run() { shows_next_run = !take_shown_run(); }

void begin_shown_run() {
  const HandlerOutput& state = handler_output;
  shows_run = std::exchange(shows_next_run, false) && state.out != nullptr;
  if (!shows_run) return;
  redirect(::fileno(state.reserves_stdout ? state.error : state.out), ::fileno(state.error));
  std::setvbuf(stdout, nullptr, _IOLBF, 0);  // _exit() or a signal would lose a buffer
}

void end_shown_run() {
  if (std::exchange(shows_run, false)) redirect(handler_output.discarded, handler_output.discarded);
}

std::FILE* own_stream(std::FILE* standard) {
  if (handler_output.out == nullptr) return standard;
  std::fflush(stdout);  // what a handler has printed comes first
  return standard == stdout   ? handler_output.out
         : standard == stderr ? handler_output.error
                              : standard;
}

}  // namespace ordain::platform
