// Fails in about one run of RATE, or never if that is 0. SHIFT only selects other random numbers.
#include <sys/random.h>

int main(void) {
  unsigned number = 0;
  for (int i = 0; i <= SHIFT; ++i) getrandom(&number, sizeof number, 0);
  return RATE != 0 && number % (RATE + !RATE) == 0;
}
