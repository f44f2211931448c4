package org.candour.deploy.settings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Checks the free disk space for a directory, which need not exist yet. */
public record DiskSpace(Path folder) {
  private static final long MEGABYTE = 1024L * 1024;

  /** Below this, the database could fail in the middle of a write. */
  private static final long MINIMUM_BYTES = 50 * MEGABYTE;

  /** Below this, the operator is warned. */
  private static final long WARNING_BYTES = 1024 * MEGABYTE;

  /** Returns the free space in bytes, or {@code Long.MAX_VALUE} if it cannot be determined. */
  public long free() {
    Path path = folder.toAbsolutePath();
    while (!Files.exists(path) && path.getParent() != null) {
      path = path.getParent();
    }
    try {
      return Files.getFileStore(path).getUsableSpace();
    } catch (IOException e) {
      return Long.MAX_VALUE;
    }
  }

  /** Returns whether there is too little space to write safely. */
  public boolean isFull() {
    return free() < MINIMUM_BYTES;
  }

  /** Returns whether the operator should be warned. */
  public boolean isLow() {
    return free() < WARNING_BYTES;
  }

  /** Fails startup if the disk is full, and warns if it is nearly full. */
  public void requireFreeSpace() throws StartupException {
    long free = free();
    String left = free / MEGABYTE + " MB free on the file system of " + folder;
    if (free < MINIMUM_BYTES) {
      throw new StartupException(
          "The disk is full: " + left + ". Free some space and start again.");
    }
    if (free < WARNING_BYTES) {
      System.err.println("The disk is nearly full: " + left + ". Free some space soon.");
    }
  }
}
