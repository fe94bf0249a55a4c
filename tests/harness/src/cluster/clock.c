/* Loaded before a node's own code, it answers what time it is: the system's time, moved by as many nanoseconds as a file
   says at that moment. It allocates nothing, because allocators ask for the time before they can give memory. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

static const volatile long long *moved_by_ns;

/* That of the C library, which needs no system call for most clocks. Allocators ask for the time before it is known. */
static int (*system_clock)(clockid_t, struct timespec *);

__attribute__((constructor)) static void begin(void) {
    system_clock = (int (*)(clockid_t, struct timespec *))dlsym(RTLD_NEXT, "clock_gettime");
    const char *path = getenv("MOVED_CLOCK");
    int file = path ? open(path, O_RDONLY | O_CLOEXEC) : -1;
    if (file < 0) return;
    void *page = mmap(NULL, sizeof *moved_by_ns, PROT_READ, MAP_SHARED, file, 0);
    close(file);
    if (page != MAP_FAILED) moved_by_ns = page;
}

int clock_gettime(clockid_t clock, struct timespec *at) {
    int failed = system_clock ? system_clock(clock, at) : syscall(SYS_clock_gettime, clock, at);
    /* The clock that timers run by never jumps on any machine. */
    if (failed || !moved_by_ns || clock != CLOCK_REALTIME) return failed;
    long long ns = at->tv_sec * 1000000000LL + at->tv_nsec + *moved_by_ns;
    at->tv_sec = ns / 1000000000LL;
    at->tv_nsec = ns % 1000000000LL;
    return 0;
}

int gettimeofday(struct timeval *restrict at, void *restrict zone) {
    struct timespec now;
    (void)zone;
    if (clock_gettime(CLOCK_REALTIME, &now)) return -1;
    at->tv_sec = now.tv_sec;
    at->tv_usec = now.tv_nsec / 1000;
    return 0;
}

time_t time(time_t *at) {
    struct timespec now;
    if (clock_gettime(CLOCK_REALTIME, &now)) return -1;
    if (at) *at = now.tv_sec;
    return now.tv_sec;
}
