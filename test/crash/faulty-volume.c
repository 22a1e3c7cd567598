// A library for LD_PRELOAD that gives the files under $FAULTY_VOLUME the fault named by $VOLUME_FAULT.
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

static int has_fault(int fd, const char *fault) {
  const char *volume = getenv("FAULTY_VOLUME"), *chosen = getenv("VOLUME_FAULT");
  if (fd < 0 || !volume || !chosen || strcmp(chosen, fault) != 0) return 0;
  char link[64], target[PATH_MAX] = "";
  sprintf(link, "/proc/self/fd/%d", fd);
  return readlink(link, target, sizeof target - 1) > 0 && strstr(target, volume) == target;
}

void *mmap64(void *start, size_t length, int protection, int flags, int fd, off64_t offset) {
  if ((flags & MAP_SHARED) && has_fault(fd, "no-shared-memory")) {
    errno = ENODEV;
    return MAP_FAILED;
  }
  return (void *)syscall(SYS_mmap, start, length, protection, flags, fd, offset);
}

int fcntl64(int fd, int command, ...) {
  va_list arguments;
  va_start(arguments, command);
  long argument = va_arg(arguments, long);
  va_end(arguments);
  int is_lock = command == F_GETLK || command == F_SETLK || command == F_SETLKW;
  if (is_lock && has_fault(fd, "no-locks")) {
    errno = ENOLCK;
    return -1;
  }
  return syscall(SYS_fcntl, fd, command, argument);
}

// Reads fail until the file $FAULTY_VOLUME.failing is deleted.
ssize_t pread64(int fd, void *bytes, size_t count, off64_t offset) {
  char flag[PATH_MAX];
  if (has_fault(fd, "read-errors") && sprintf(flag, "%s.failing", getenv("FAULTY_VOLUME")) && access(flag, F_OK) == 0) {
    errno = EIO;
    return -1;
  }
  return syscall(SYS_pread64, fd, bytes, count, offset);
}

int fsync(int fd) {
  while (has_fault(fd, "hung-fsync")) pause();
  return syscall(SYS_fsync, fd);
}

void *mmap(void *, size_t, int, int, int, off_t) __attribute__((alias("mmap64")));
ssize_t pread(int, void *, size_t, off_t) __attribute__((alias("pread64")));
int fcntl(int, int, ...) __attribute__((alias("fcntl64")));
int fdatasync(int) __attribute__((alias("fsync")));
