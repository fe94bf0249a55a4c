/* Makes a disk slow for one process: each sync first waits for as many milliseconds as the file SLOW_SYNC says. */
#define _GNU_SOURCE
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static void wait_before_sync(void) {
  const char *path = getenv("SLOW_SYNC");
  FILE *file = path ? fopen(path, "r") : NULL;
  unsigned ms = 0;
  if (!file) return;
  if (fscanf(file, "%u", &ms) != 1) ms = 0;
  fclose(file);
  struct timespec left = {ms / 1000, ms % 1000 * 1000000L};
  while (ms > 0 && nanosleep(&left, &left) != 0 && errno == EINTR) continue;
}

int fsync(int fd) {
  wait_before_sync();
  return (int)syscall(SYS_fsync, fd);
}

int fdatasync(int fd) {
  wait_before_sync();
  return (int)syscall(SYS_fdatasync, fd);
}
