/* Makes a disk slow for one process: each sync first waits for as many milliseconds as the file SLOW_SYNC says. A shorter
   delay also ends the waits that have begun, so a disk that hangs can return. */
#define _GNU_SOURCE
#include <stdio.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

#define STEP_MS 50

static unsigned delay_ms(void) {
  const char *path = getenv("SLOW_SYNC");
  FILE *file = path ? fopen(path, "r") : NULL;
  unsigned ms = 0;
  if (!file) return 0;
  if (fscanf(file, "%u", &ms) != 1) ms = 0;
  fclose(file);
  return ms;
}

static void wait_before_sync(void) {
  for (unsigned waited = 0, ms; (ms = delay_ms()) > waited;) {
    unsigned step = ms - waited < STEP_MS ? ms - waited : STEP_MS;
    struct timespec left = {0, step * 1000000L};
    while (nanosleep(&left, &left) != 0) continue;
    waited += step;
  }
}

int fsync(int fd) {
  wait_before_sync();
  return (int)syscall(SYS_fsync, fd);
}

int fdatasync(int fd) {
  wait_before_sync();
  return (int)syscall(SYS_fdatasync, fd);
}
