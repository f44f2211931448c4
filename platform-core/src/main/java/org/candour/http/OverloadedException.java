package org.candour.http;

/** Thrown when a read is refused because the node is too busy. It has no stack trace. */
public final class OverloadedException extends RuntimeException {
  /** The value of the {@code Retry-After} header. */
  public static final int RETRY_SECONDS = 5;

  private static final long serialVersionUID = 1;

  public OverloadedException() {
    super("The node is too busy", null, false, false);
  }
}
