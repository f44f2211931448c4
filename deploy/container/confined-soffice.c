/*
 * Runs LibreOffice with no network, and with no access to the service's keys, secrets or other conversions.
 *
 * The service isolates LibreOffice with unshare, which Docker's default seccomp profile forbids. That profile does let a
 * process restrict itself further, so this needs no privilege. If the kernel lacks Landlock, LibreOffice is not run.
 * HOME must be the conversion's own folder, as the service sets it.
 */
#define _GNU_SOURCE
#include <err.h>
#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <linux/landlock.h>
#include <seccomp.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

/* Debian 12's headers predate this right, which came with Landlock version 3. */
#ifndef LANDLOCK_ACCESS_FS_TRUNCATE
#define LANDLOCK_ACCESS_FS_TRUNCATE (1ULL << 14)
#endif

#define VERSION_1_RIGHTS ((LANDLOCK_ACCESS_FS_MAKE_SYM << 1) - 1)
#define FILE_RIGHTS (LANDLOCK_ACCESS_FS_EXECUTE | LANDLOCK_ACCESS_FS_READ_FILE | LANDLOCK_ACCESS_FS_WRITE_FILE)
#define READ (LANDLOCK_ACCESS_FS_EXECUTE | LANDLOCK_ACCESS_FS_READ_FILE | LANDLOCK_ACCESS_FS_READ_DIR)

#ifndef PROGRAM
#define PROGRAM "/usr/bin/soffice"
#endif

/* Grants rights to a path, if it exists, and to everything below it. A symbolic link grants nothing. */
static void allow(int ruleset, const char *path, __u64 rights) {
  struct stat status;
  int file = open(path, O_PATH | O_NOFOLLOW | O_CLOEXEC);
  if (file < 0) return;
  if (fstat(file, &status)) err(1, "%s", path);
  struct landlock_path_beneath_attr rule = {
      .allowed_access = S_ISDIR(status.st_mode) ? rights : rights & FILE_RIGHTS, .parent_fd = file};
  if (syscall(SYS_landlock_add_rule, ruleset, LANDLOCK_RULE_PATH_BENEATH, &rule, 0)) err(1, "%s", path);
  close(file);
}

static void restrict_files(const char *home) {
  long version = syscall(SYS_landlock_create_ruleset, NULL, 0, LANDLOCK_CREATE_RULESET_VERSION);
  if (version < 1) err(1, "LibreOffice was not run, because Landlock is not available");
  struct landlock_ruleset_attr all = {
      .handled_access_fs = VERSION_1_RIGHTS | (version >= 3 ? LANDLOCK_ACCESS_FS_TRUNCATE : 0)};
  int ruleset = syscall(SYS_landlock_create_ruleset, &all, sizeof all, 0);
  if (ruleset < 0) err(1, "Landlock");

  /* Landlock itself hides the memory, environment and open files of other processes under /proc. */
  glob_t readable;
  if (glob("{/usr,/proc,/sys,/etc/*,/var/cache/fontconfig,/var/{lib,spool}/libreoffice,/dev/{,u}random}", GLOB_BRACE, NULL,
           &readable))
    errx(1, "The system's directories could not be listed");
  for (char **path = readable.gl_pathv; *path; path++)
    if (strcmp(*path, "/etc/candour") != 0) allow(ruleset, *path, READ);
  allow(ruleset, "/dev/null", FILE_RIGHTS);
  allow(ruleset, home, all.handled_access_fs);
  /* LibreOffice always puts its control socket here. */
  allow(ruleset, "/tmp", LANDLOCK_ACCESS_FS_MAKE_SOCK | LANDLOCK_ACCESS_FS_REMOVE_FILE);

  if (syscall(SYS_landlock_restrict_self, ruleset, 0)) err(1, "Landlock");
  close(ruleset);
}

static void restrict_network(void) {
  scmp_filter_ctx filter = seccomp_init(SCMP_ACT_ALLOW);
  /* io_uring can create sockets without the socket call. */
  if (!filter || seccomp_rule_add(filter, SCMP_ACT_ERRNO(EACCES), SCMP_SYS(socket), 1, SCMP_A0(SCMP_CMP_NE, AF_UNIX, 0)) ||
      seccomp_rule_add(filter, SCMP_ACT_ERRNO(ENOSYS), SCMP_SYS(io_uring_setup), 0) || seccomp_load(filter))
    errx(1, "LibreOffice was not run, because the seccomp filter could not be loaded");
}

int main(int count, char **arguments) {
  const char *home = getenv("HOME");
  if (count < 1 || !home) errx(1, "HOME is not set");
  if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0)) err(1, "prctl");
  restrict_files(home);
  restrict_network();
  arguments[0] = PROGRAM;
  execv(PROGRAM, arguments);
  err(1, PROGRAM);
}
