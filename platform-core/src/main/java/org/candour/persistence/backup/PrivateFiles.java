package org.candour.persistence.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Creates files and directories that only their owner can read. It never overwrites. */
final class PrivateFiles {
  private PrivateFiles() {}

  static Path createDirectory(Path folder) throws IOException {
    Path parent = folder.getParent();
    if (parent != null) {
      Files.createDirectories(parent);
    }
    return Files.createDirectory(
        folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
  }

  static OutputStream create(Path file) throws IOException {
    return Channels.newOutputStream(
        Files.newByteChannel(
            file,
            Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))));
  }

  /** Writes a new file through to the disk, or leaves none. */
  static void write(Path file, byte[] content) throws IOException {
    OutputStream out = create(file);
    try (out) {
      out.write(content);
    } catch (IOException e) {
      Files.delete(file);
      throw e;
    }
    sync(file);
  }

  /** Waits until a file, or a directory's list of names, would survive a power failure. */
  static void sync(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path)) {
      channel.force(true);
    } catch (IOException e) {
      if (!Files.isDirectory(path)) { // some network file systems cannot sync a directory
        throw e;
      }
    }
  }

  /** Explains a failure to the operator. The common file errors have only a path as a message. */
  static String describe(Exception e) {
    if (e instanceof NoSuchFileException) {
      return "There is no such file or directory: " + e.getMessage() + ".";
    }
    if (e instanceof AccessDeniedException) {
      return "Permission was denied for " + e.getMessage() + ".";
    }
    return e instanceof FileAlreadyExistsException
        ? "Something already exists at " + e.getMessage() + "."
        : String.valueOf(e.getMessage());
  }
}
