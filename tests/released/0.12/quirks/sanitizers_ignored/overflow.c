int largest = 2147483647;

int main(void) { largest++; }
