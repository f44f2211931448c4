package org.candour.deploy.settings;

import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;

/** Explains a file system error to an operator. */
public final class FileErrors {
  private FileErrors() {}

  /** Returns the reason as a clause. The common exceptions have only a path as their message. */
  public static String reason(Exception e) {
    if (e instanceof NoSuchFileException) {
      return "it does not exist";
    }
    if (e instanceof AccessDeniedException) {
      return "permission denied";
    }
    return e instanceof FileAlreadyExistsException
        ? e.getMessage() + " is a file, not a directory"
        : String.valueOf(e.getMessage());
  }
}
