package org.candour.deploy.settings;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;

/**
 * The directory holding all state that must survive a restart. A file lock, released however the
 * process ends, limits it to one running service. A location under the system temporary directory
 * is rejected, because its contents could be deleted at any time.
 */
public final class DataDirectory implements AutoCloseable {
  private final Path folder;
  private final FileChannel channel;

  private DataDirectory(Path folder, FileChannel channel) {
    this.folder = folder;
    this.channel = channel;
  }

  /**
   * Creates the directory if necessary, restricts it to its owner and locks it for this process.
   */
  public static DataDirectory acquire(Path wanted) throws StartupException {
    Path folder = wanted.toAbsolutePath().normalize();
    refuseTemporary(folder);
    try {
      Files.createDirectories(folder);
      Path real = folder.toRealPath();
      refuseTemporary(real);
      Files.setPosixFilePermissions(real, PosixFilePermissions.fromString("rwx------"));
      return lock(real);
    } catch (IOException e) {
      throw unusable(folder, e);
    }
  }

  private static StartupException unusable(Path folder, IOException e) {
    return new StartupException(
        "The data directory "
            + folder
            + " cannot be used: "
            + FileErrors.reason(e)
            + ". Set candour.home to a writable directory that this user owns.",
        e);
  }

  /** Returns whether a running service holds the directory's lock. */
  public static boolean isRunning(Path folder) throws StartupException {
    Path file = folder.resolve("lock");
    if (!Files.exists(file)) {
      return false;
    }
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      return tryLock(channel).isEmpty();
    } catch (IOException e) {
      throw unusable(folder, e);
    }
  }

  /** Returns the directory's real path, with symbolic links resolved. */
  public Path folder() {
    return folder;
  }

  /** Returns a subdirectory, creating it if necessary. */
  public Path folder(String name) throws StartupException {
    try {
      return Files.createDirectories(folder.resolve(name));
    } catch (IOException e) {
      throw new StartupException(
          "The directory " + folder.resolve(name) + " cannot be created: " + FileErrors.reason(e),
          e);
    }
  }

  @Override
  public void close() {
    try {
      channel.close();
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }

  private static DataDirectory lock(Path folder) throws StartupException, IOException {
    Path file = folder.resolve("lock");
    FileChannel channel =
        FileChannel.open(file, Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE));
    if (tryLock(channel).isEmpty()) {
      channel.close();
      throw new StartupException(
          "Candour is already running on the data directory "
              + folder
              + ". Stop it first, or set candour.home to another directory.");
    }
    return new DataDirectory(folder, channel);
  }

  private static Optional<FileLock> tryLock(FileChannel channel) throws IOException {
    try {
      return Optional.ofNullable(channel.tryLock());
    } catch (OverlappingFileLockException e) {
      return Optional.empty();
    }
  }

  /** Fails if the directory, given as an absolute path, is inside the temporary directory. */
  public static void refuseTemporary(Path folder) throws StartupException {
    Path temporary = Path.of(System.getProperty("java.io.tmpdir")).toAbsolutePath().normalize();
    if (folder.startsWith(temporary)) {
      throw new StartupException(
          "The data directory "
              + folder
              + " is inside the temporary directory, "
              + temporary
              + ", where the data could be deleted at any time. Set candour.home to"
              + " another directory.");
    }
  }
}
