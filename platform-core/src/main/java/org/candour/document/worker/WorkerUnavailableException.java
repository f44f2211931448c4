package org.candour.document.worker;

import java.io.IOException;

/** Thrown when no worker is free or none can be started. The file is not at fault. */
public final class WorkerUnavailableException extends IOException {
  private static final long serialVersionUID = 1L;

  WorkerUnavailableException(String message) {
    super(message);
  }
}
