#include <ordain/check.h>

#include <atomic>
#include <exception>
#include <thread>

namespace ordain::api {

namespace {

// Threads take tasks in turn; which does which changes nothing in the outcome.
void run_on_threads(unsigned jobs, size_t count, const std::function<void(size_t)>& task) {
  std::atomic<size_t> next{0};
  std::atomic<bool> failed{false};
  std::exception_ptr error;
  const auto work = [&] {
    for (size_t i = next++; i < count && !failed; i = next++) {
      try {
        task(i);
      } catch (...) {
        if (!failed.exchange(true)) error = std::current_exception();
      }
    }
  };
  std::vector<std::thread> threads;
  for (unsigned j = 1; j < jobs && j < count; ++j) threads.emplace_back(work);
  work();
  for (std::thread& thread : threads) thread.join();
  if (error) std::rethrow_exception(error);
}

}  // namespace

Judgement check(const CheckRequest& request) {
  if (request.jobs <= 1) return check::verdict::judge(request);
  CheckRequest parallel = request;
  parallel.run_tasks = run_on_threads;
  return check::verdict::judge(parallel);
}

Judgement check(const CheckRequest& options, check::History history) {
  return check::verdict::judge_as_read(options, std::move(history));
}

}  // namespace ordain::api
