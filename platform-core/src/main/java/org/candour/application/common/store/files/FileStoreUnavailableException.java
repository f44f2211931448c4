package org.candour.application.common.store.files;

import java.io.IOException;

/** The external file store did not respond, or reported a temporary failure, despite retries. */
public final class FileStoreUnavailableException extends IOException {
  private static final long serialVersionUID = 1L;

  public FileStoreUnavailableException(String message) {
    super(message);
  }

  /** Whether this is the failure or one of its causes. */
  public static boolean caused(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof FileStoreUnavailableException) {
        return true;
      }
    }
    return false;
  }
}
