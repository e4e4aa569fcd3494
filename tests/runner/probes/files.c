// Names, contents, folders, modes and locks of files.
#include <dirent.h>
#include <pthread.h>
#include <sys/file.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/sendfile.h>
#include <sys/time.h>
#include <sys/uio.h>

#include "probe.inc"

static int make(const char* name, const char* text) {
  const int file = open(name, O_RDWR | O_CREAT | O_TRUNC, 0644);
  write(file, text, strlen(text));
  return file;
}

// Returns 0 in place of the descriptor, whose number depends on those that are inherited.
static int try_open(const char* name, int flags) {
  const int file = open(name, flags, 0644);
  return file < 0 ? file : close(file);
}

static struct stat status(const char* name) {
  struct stat out = {0};
  lstat(name, &out);
  return out;
}

static struct stat open_status(int file) {
  struct stat out = {0};
  fstat(file, &out);
  return out;
}

static int is_same(struct stat a, struct stat b) {
  return a.st_dev == b.st_dev && a.st_ino == b.st_ino;
}

static void say_contents(const char* name) {
  char text[100] = "";
  const long size = read(open(name, O_RDONLY), text, sizeof text - 1);
  for (long i = 0; i < size; ++i) text[i] = text[i] != 0 ? text[i] : '0';
  SAY("%ld bytes: %s", size, text);
}

static void in_thread(void* (*work)(void*), void* argument) {
  pthread_t thread;
  pthread_create(&thread, NULL, work, argument);
  pthread_join(thread, NULL);
}

PROBE(errors_of_open) {
  make("file", "abc");
  mkdir("folder", 0777);
  symlink("loop", "loop");
  symlink("missing", "dangling");
  char long_name[300] = "";
  memset(long_name, 'a', sizeof long_name - 1);
  const char* names[] = {"",          "file", "file/",    "file/x", "folder", "folder/../file",
                         "missing/x", "loop", "dangling", long_name};
  for (size_t i = 0; i < sizeof names / sizeof *names; ++i) {
    SAY("%.20s", names[i]);
    SHOW(try_open(names[i], O_RDONLY));
    SHOW(try_open(names[i], O_RDONLY | O_DIRECTORY));
    SHOW(try_open(names[i], O_RDONLY | O_NOFOLLOW));
    SHOW(try_open(names[i], O_PATH | O_NOFOLLOW));
    SHOW(try_open(names[i], O_WRONLY));
    SHOW(try_open(names[i], O_WRONLY | O_CREAT | O_EXCL));
    SHOW(try_open(names[i], O_WRONLY | O_CREAT));
  }
}

PROBE(errors_of_names) {
  const int file = make("file", "");
  mkdir("empty", 0777);
  mkdir("full", 0777);
  make("full/file", "");
  symlink("empty", "link");
  SHOW(mkdir("link", 0777));
  SHOW(mkdir("new/", 0777));
  SHOW(mkdir(".", 0777));
  SHOW(mkdirat(file, "x", 0777));
  SHOW(mkdirat(999, "x", 0777));
  SHOW(rmdir("file"));
  SHOW(rmdir("link"));
  SHOW(rmdir("link/"));
  SHOW(rmdir("new/."));
  SHOW(rmdir("full/.."));
  SHOW(unlink("empty"));
  SHOW(unlink("file/"));
  SHOW(rename("file", "empty"));
  SHOW(rename("empty", "file"));
  SHOW(rename("full", "full/inner"));
  SHOW(rename("empty/.", "other"));
  SHOW(rename("file", "file"));
  SHOW(renameat2(AT_FDCWD, "file", AT_FDCWD, "full/file", RENAME_NOREPLACE));
  SHOW(link("empty", "second"));
  SHOW(link("file", "link"));
  SHOW(symlink("", "nothing"));
  SHOW(readlink("file", (char[9]){0}, 9));
  SHOW(readlink("link", (char[9]){0}, 3));
  SHOW(chdir("file"));
  SHOW(truncate("empty", 0));
  SHOW(truncate("file", -1));
}

static void* append_text(void* file) { return write((long)file, "t", 1), NULL; }

PROBE(shared_offsets) {
  const int file = make("file", "a"), appends = open("file", O_WRONLY | O_APPEND);
  status_of(CHILD(write(file, "c", 1)));
  in_thread(append_text, (void*)(long)dup(file));
  SHOW(lseek(file, 0, SEEK_CUR));
  SHOW(pwrite(file, "p", 1, 5));
  status_of(CHILD(write(appends, "e", 1)));
  SHOW(writev(file, (struct iovec[]){{"v", 1}, {"", 0}}, 2));
  SHOW(lseek(appends, 0, SEEK_CUR));
  SHOW(lseek(file, -99, SEEK_END));
  SHOW(read(appends, (char[1]){0}, 1));
  SHOW(write(open("file", O_RDONLY), "x", 1));
  SHOW(ftruncate(open("file", O_RDONLY), 0));
  SHOW(read(open(".", O_RDONLY), (char[1]){0}, 1));
  SHOW(ftruncate(file, 9));
  SHOW(posix_fallocate(file, 0, 11));
  SHOW(fsync(file));
  SHOW(fdatasync(open(".", O_RDONLY)));
  say_contents("file");
}

PROBE(copies_and_mappings) {
  const int source = make("source", "abcdef"), target = make("target", "");
  SHOW(sendfile(target, source, &(off_t){4}, 9));
  SHOW(copy_file_range(source, &(off_t){0}, target, NULL, 3, 0));
  // XFS and Btrfs can clone, and a program copies by itself after the other answer.
  enum { kClone = 0x40049409 };
  SHOW(ioctl(make("clone", ""), kClone, source) == 0 || errno == EOPNOTSUPP);
  char* shared = mmap(NULL, 5, PROT_READ | PROT_WRITE, MAP_SHARED, target, 0);
  char* own = mmap(NULL, 5, PROT_READ | PROT_WRITE, MAP_PRIVATE, target, 0);
  status_of(CHILD(shared[0] = 'S', own[1] = 'P'));
  pwrite(target, "W", 1, 2);
  SHOW(msync(shared, 5, MS_SYNC));
  SAY("%.5s", shared);
  say_contents("target");
}

PROBE(removed_file) {
  const int file = make("file", "abc");
  link("file", "second");
  SHOW(open_status(file).st_nlink);
  SHOW(unlink("file") + unlink("second"));
  SHOW(open_status(file).st_nlink);
  status_of(CHILD(write(file, "d", 1)));
  SHOW(fchmod(file, 0600) + fsync(file));
  char path[30];
  sprintf(path, "/dev/fd/%d", file);
  say_contents(path);
  SHOW(is_same(open_status(file), open_status(open(path, O_RDWR))));
  SHOW(is_same(open_status(file), open_status(make("file", ""))));
}

PROBE(identities) {
  const int file = make("file", "");
  make("other", "");
  rename("file", "moved");
  link("moved", "second");
  SHOW(is_same(open_status(file), status("second")));
  SHOW(is_same(status("moved"), status("other")));
  const char* names[] = {"/", "/etc/passwd", "/usr/bin", "/dev/null", "/proc/meminfo", "."};
  for (size_t i = 0; i < sizeof names / sizeof *names; ++i) {
    SHOW(is_same(status(names[i]), open_status(open(names[i], O_RDONLY))));
    SHOW(is_same(status(names[i]), status("/dev/zero")));
  }
  // diff and cmp do not read two files that have one inode.
  int first[2], second[2];
  pipe(first);
  pipe(second);
  const struct stat seen = open_status(first[0]);
  SHOW(is_same(seen, open_status(second[0])));
  status_of(CHILD(SHOW(is_same(seen, open_status(dup(first[1]))))));
}

static void say_directory(void) {
  char path[4096];
  if (SHOW(getcwd(path, sizeof path) != NULL ? 0 : -1) == 0) SAY("%s", strrchr(path, '/'));
}

static void* enter(void* name) { return chdir(name), NULL; }

PROBE(working_directory) {
  const int top = open(".", O_RDONLY);
  mkdir("a", 0777);
  mkdir("a/b", 0777);
  in_thread(enter, "a/b");
  make("file", "abc");
  status_of(CHILD(fchdir(top), rename("a", "c"), rename("c/b", "c/d"), mkdir("a", 0777)));
  say_directory();
  say_contents("file");
  SHOW(unlink("../d/file"));
  SHOW(rmdir("../d") + mkdirat(top, "c/d", 0777));
  say_directory();
  SHOW(try_open("new", O_WRONLY | O_CREAT));
  SHOW(chdir(".."));
  say_directory();
  SHOW(getcwd((char[2]){0}, 2) != NULL ? 0 : -1);
}

PROBE(open_folder) {
  mkdir("a", 0777);
  const int folder = open("a", O_PATH);
  rename("a", "b");
  SHOW(mkdirat(folder, "inner", 0777));
  SHOW(symlinkat("inner", folder, "link"));
  SHOW(faccessat(folder, "../b/link/.", W_OK, 0));
  SHOW(renameat(folder, "link", AT_FDCWD, "link"));
  SHOW(unlinkat(folder, "inner", AT_REMOVEDIR));
  SHOW(getdents64(folder, (char[999]){0}, 999));
  SHOW(fchdir(folder));
  say_directory();
}

static long hash_of_rest(DIR* folder) {
  unsigned hash = 0;
  for (struct dirent* entry; (entry = readdir(folder)) != NULL;)
    hash = hash * 31 + atoi(entry->d_name);
  return hash;
}

PROBE(listing) {
  for (int i = 1; i <= 150; ++i) {  // more than one call returns
    char name[256];
    sprintf(name, "%0250d", i);
    mknod(name, S_IFREG | 0644, 0);
  }
  DIR* folder = opendir(".");
  const long whole = hash_of_rest(folder);
  rewinddir(folder);
  SHOW(hash_of_rest(folder) == whole);
  status_of(CHILD(SHOW(hash_of_rest(opendir(".")) == whole)));
  rewinddir(folder);
  for (int i = 0; i < 9; ++i) readdir(folder);
  const long position = telldir(folder), rest = hash_of_rest(folder);
  seekdir(folder, position);
  SHOW(hash_of_rest(folder) == rest);
  rewinddir(folder);
  int removed = 0;
  for (struct dirent* entry; (entry = readdir(folder)) != NULL;) removed += !unlink(entry->d_name);
  SHOW(removed);
}

// Root gets no refusal.
PROBE(modes_of_a_file) {
  const int file = make("file", "#!/bin/sh\n");
  for (int mode = 0; mode <= 0600; mode += 0200) {
    SHOW(fchmod(file, mode | 0044));
    SHOW(status("file").st_mode);
    SHOW(try_open("file", O_RDONLY));
    SHOW(try_open("file", O_WRONLY | O_CREAT));
    SHOW(try_open("file", O_RDWR));
    SHOW(try_open("file", O_PATH));
    SHOW(try_open("file", O_WRONLY | O_CREAT | O_EXCL));
    SHOW(truncate("file", 10));
    SHOW(access("file", R_OK));
    SHOW(access("file", W_OK));
    SHOW(access("file", X_OK));
    SHOW(execl("file", "file", NULL));
    SHOW(write(file, "", 0));
  }
  SHOW(write(open("new", O_WRONLY | O_CREAT, 0), "a", 1));
  SHOW(try_open("new", O_RDONLY));
  SHOW(rename("new", "old") + unlink("old"));
}

PROBE(modes_of_a_folder) {
  const int top = open(".", O_RDONLY);
  for (int mode = 0; mode <= 0700; mode += 0100) {
    fchdir(top);
    char name[] = {'0' + mode / 0100, 0};
    mkdir(name, 0777);
    chdir(name);
    mkdir("d", 0777);
    mkdir("d/inner", 0777);
    const char* files[] = {"d/a", "d/b", "d/inner/c", "e", "f"};
    for (int i = 0; i < 5; ++i) close(make(files[i], ""));
    const int inner = open("d/inner", O_RDONLY);
    SHOW(chmod("d", mode) + mode);
    SHOW(try_open("d", O_RDONLY));
    SHOW(try_open("d/a", O_RDWR | O_CREAT));
    SHOW(try_open("d/new", O_RDWR | O_CREAT));
    SHOW(access("d/missing", F_OK));
    SHOW(faccessat(inner, "c", R_OK, 0));
    SHOW(mkdir("d/inner", 0777));
    SHOW(mkdir("d/folder", 0777));
    SHOW(symlink("a", "d/link"));
    SHOW(link("e", "d/second"));
    SHOW(rename("f", "d/a"));
    SHOW(rename("d/a", "g"));
    SHOW(unlink("d/b"));
    status_of(CHILD(SHOW(chdir("d"))));
    chmod("d", 0700);
  }
}

PROBE(times) {
  const int file = make("file", "");
  SHOW(utimes("file", (struct timeval[]){{1, 2}, {3, 4}}));
  SHOW(futimens(file, (struct timespec[]){{5, 6}, {0, UTIME_OMIT}}));
  rename("file", "moved");
  const struct stat set = status("moved");
  SAY("%ld %ld %ld", set.st_atim.tv_nsec, set.st_mtim.tv_sec, set.st_mtim.tv_nsec);
  status_of(CHILD(write(file, "a", 1)));
  SHOW(status("moved").st_mtime > 3);
  utimes(".", (struct timeval[]){{1, 2}, {3, 4}});
  unlink("moved");
  SHOW(status(".").st_mtime > 3);
}

DIFFERENCE(time_of_a_change, "times of files") {
  make("file", "");
  utimes("file", (struct timeval[]){{1, 2}, {3, 4}});
  SHOW(status("file").st_ctime > 3);
}

static int lock(int file, int command, short type, off_t start, off_t length) {
  return fcntl(file, command, &(struct flock){type, SEEK_SET, start, length});
}

static void say_lock(int file, int command) {
  struct flock found = {F_WRLCK};
  SHOW(fcntl(file, command, &found));
  SAY("%d %ld %ld %d", found.l_type, found.l_start, found.l_len,
      found.l_pid == getppid() ? 1 : found.l_pid);
}

PROBE(record_locks) {
  const int file = make("file", "");
  SHOW(lock(file, F_SETLK, F_WRLCK, 2, 3));
  say_lock(file, F_GETLK);
  status_of(CHILD(say_lock(file, F_GETLK), say_lock(file, F_OFD_GETLK),
                  SHOW(lock(file, F_SETLK, F_RDLCK, 4, 1)),
                  SHOW(lock(file, F_SETLK, F_WRLCK, 5, 0))));
  const pid_t waiter = CHILD(SHOW(lock(file, F_SETLKW, F_WRLCK, 0, 0)));
  usleep(2000);
  SAY("any close releases the lock");
  try_open("file", O_RDONLY);
  status_of(waiter);
  SHOW(lock(file, F_OFD_SETLK, F_RDLCK, 0, 1));
  say_lock(open("file", O_RDWR), F_OFD_GETLK);
}

static void ignore(int signal) {}
static void* wait_for_lock(void* unused) {
  return SHOW(flock(open("file", O_RDONLY), LOCK_EX)), NULL;
}

PROBE(whole_file_locks) {
  const int file = make("file", ""), other = open("file", O_RDONLY);
  SHOW(flock(file, LOCK_SH) + flock(other, LOCK_SH));
  SHOW(flock(other, LOCK_EX | LOCK_NB));
  status_of(CHILD(SHOW(flock(file, LOCK_EX | LOCK_NB))));
  SHOW(flock(other, LOCK_SH | LOCK_NB));
  pthread_t thread;
  pthread_create(&thread, NULL, wait_for_lock, NULL);
  usleep(2000);
  SAY("the last close releases the lock");
  close(file);
  pthread_join(thread, NULL);
}

// Programs give a lock a timeout in this way.
PROBE(interrupted_locks) {
  const int file = make("file", "");
  flock(file, LOCK_EX);
  lock(file, F_SETLK, F_WRLCK, 0, 0);
  sigaction(SIGALRM, &(struct sigaction){.sa_handler = ignore}, NULL);
  const int other = open("file", O_RDWR);
  status_of(CHILD(ualarm(5000, 5000), SHOW(flock(other, LOCK_EX)),
                  SHOW(lock(other, F_SETLKW, F_WRLCK, 0, 0))));
}

PROBE(named_pipe) {
  SHOW(mkfifo("fifo", 0666));
  SHOW(status("fifo").st_mode);
  SHOW(try_open("fifo", O_WRONLY | O_NONBLOCK));
  const pid_t writer = CHILD(write(open("fifo", O_WRONLY), "abc", 3));
  say_contents("fifo");
  status_of(writer);
}
