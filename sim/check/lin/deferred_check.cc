#include "sim/check/lin/deferred_check.h"

#include "sim/base/assert.h"

namespace ordain::check::lin {
namespace {

thread_local DeferredCheck* current_deferred_check = nullptr;

}  // namespace

DeferredCheck::DeferredCheck() {
  SIM_ASSERT(current_deferred_check == nullptr);
  current_deferred_check = this;
}

DeferredCheck::~DeferredCheck() { current_deferred_check = nullptr; }

DeferredCheck* DeferredCheck::current() { return current_deferred_check; }

void DeferredCheck::note_event() {
  if (unconfirmed_++ == 0 && published != nullptr) *published = true;
}

void DeferredCheck::confirm(size_t events) {
  unconfirmed_ -= events;
  if (published != nullptr) *published = !is_confirmed();
}

}  // namespace ordain::check::lin
