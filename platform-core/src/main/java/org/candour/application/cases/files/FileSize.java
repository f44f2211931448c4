package org.candour.application.cases.files;

/** Formats file sizes for display. */
public final class FileSize {
  private static final long KILOBYTE = 1024;
  private static final long MEGABYTE = KILOBYTE * KILOBYTE;

  private FileSize() {}

  /** Formats a size, such as "312 KB", "4.1 MB" or "100 MB". */
  public static String format(long bytes) {
    if (bytes < MEGABYTE) {
      return Math.max(1, Math.round((double) bytes / KILOBYTE)) + " KB";
    }
    long tenths = Math.round(10.0 * bytes / MEGABYTE);
    return tenths % 10 == 0 || tenths >= 100
        ? Math.round(tenths / 10.0) + " MB"
        : tenths / 10 + "." + tenths % 10 + " MB";
  }
}
