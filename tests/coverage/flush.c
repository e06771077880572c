/* Saves the counts of a process that ends by _exit or execv, for make coverage.
 * The linker's --wrap puts it between these functions and their callers. */
#include <pthread.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

void gcov_dump(void) __asm__("__gcov_dump");
_Noreturn void real_exit(int status) __asm__("__real__exit");
_Noreturn void saving_exit(int status) __asm__("__wrap__exit");
int real_execv(const char *path, char *const argv[]) __asm__("__real_execv");
int saving_execv(const char *path, char *const argv[]) __asm__("__wrap_execv");

/* The process whose counts these are. The child of a vfork only borrows them.
 */
static pid_t owner;

static void
take_counts(void)
{
	owner = getpid();
}

__attribute__((constructor)) static void
follow_forks(void)
{
	take_counts();
	pthread_atfork(NULL, NULL, take_counts);
}

/* Some checks change their user, and most compare what a program prints. */
__attribute__((destructor)) static void
save_counts(void)
{
	mode_t mask;

	if (getpid() != owner)
		return;
	mask = umask(0);
	setenv("GCOV_ERROR_FILE", "/dev/null", 1);
	gcov_dump();
	umask(mask);
}

void
saving_exit(int status)
{
	save_counts();
	real_exit(status);
}

int
saving_execv(const char *path, char *const argv[])
{
	save_counts();
	return real_execv(path, argv);
}
