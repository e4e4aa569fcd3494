// Whatever a file holds, `ordain check` recognises it, judges it in every way in which it may be
// meant, and gives an answer or an InputError.
#include "sim/base/error.h"
#include "sim/check/verdict/check_judgement.h"

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace ordain;
  check::verdict::CheckRequest request;
  request.text.assign(reinterpret_cast<const char*>(data), size);
  request.format = check::detect_format("", request.text);
  request.max_steps = 20'000;
  request.max_bytes = 20'000'000;
  try {
    (void)check::verdict::judge(request);
  } catch (const InputError&) {
  }
  return 0;
}
