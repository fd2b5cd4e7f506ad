/* slow-disk FILE: turns an empty file into a disk in memory, for a loop device. A flush takes 1 ms, like that of
 * an ordinary SSD. It needs neither dm-delay nor null_blk, and ends when the file is unmounted. */
#define FUSE_USE_VERSION 31
#include <errno.h>
#include <fuse.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

static const off_t SIZE = (off_t)24 << 30;
static const useconds_t FLUSH_MICROSECONDS = 1000;
static char *blocks;

static size_t within(size_t count, off_t at) {
    return at >= SIZE ? 0 : at + (off_t)count > SIZE ? (size_t)(SIZE - at) : count;
}

static int disk_getattr(const char *path, struct stat *status, struct fuse_file_info *file) {
    *status = (struct stat){.st_mode = S_IFREG | 0600, .st_nlink = 1, .st_size = SIZE};
    return 0;
}

static int disk_open(const char *path, struct fuse_file_info *file) {
    file->direct_io = 1;
    return 0;
}

static int disk_read(const char *path, char *to, size_t count, off_t at, struct fuse_file_info *file) {
    count = within(count, at);
    memcpy(to, blocks + at, count);
    return count;
}

static int disk_write(const char *path, const char *from, size_t count, off_t at, struct fuse_file_info *file) {
    count = within(count, at);
    memcpy(blocks + at, from, count);
    return count;
}

static int disk_fsync(const char *path, int data_only, struct fuse_file_info *file) {
    return usleep(FLUSH_MICROSECONDS);
}

/* Discarding and zeroing both return the memory. */
static int disk_fallocate(const char *path, int mode, off_t at, off_t count, struct fuse_file_info *file) {
    return madvise(blocks + at, within(count, at), MADV_DONTNEED) ? -EOPNOTSUPP : 0;
}

int main(int argc, char **argv) {
    blocks = mmap(NULL, SIZE, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
    if (blocks == MAP_FAILED) return 1;
    madvise(blocks, SIZE, MADV_HUGEPAGE);
    struct fuse_operations operations = {
        .getattr = disk_getattr, .open = disk_open, .read = disk_read, .write = disk_write, .fsync = disk_fsync,
        .fallocate = disk_fallocate};
    return fuse_main(argc, argv, &operations, NULL);
}
