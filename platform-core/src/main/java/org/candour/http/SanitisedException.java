package org.candour.http;

import java.io.Serial;
import java.sql.SQLException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A copy of an exception that is safe to log: types and stack traces, without messages that could
 * contain user input.
 *
 * <p>Library messages quote their input, such as the key in the database's “Duplicate entry”. Only
 * our own messages, and those that the JVM derives from the code alone, are retained.
 */
public final class SanitisedException extends Throwable {
  @Serial private static final long serialVersionUID = 1L;

  /** A longer chain of causes is assumed to be a cycle. */
  private static final int MAX_DEPTH = 20;

  private static final String OWN_PACKAGE = "org.candour.";

  private static final Set<Class<?>> SAFE_MESSAGE_TYPES =
      Set.of(
          NullPointerException.class,
          ClassCastException.class,
          ArithmeticException.class,
          IndexOutOfBoundsException.class,
          ArrayIndexOutOfBoundsException.class,
          StackOverflowError.class,
          OutOfMemoryError.class,
          NoSuchMethodError.class,
          NoClassDefFoundError.class);

  private SanitisedException(Throwable thrown, int depth) {
    super(safeMessage(thrown), cause(thrown, depth), false, true);
    setStackTrace(thrown.getStackTrace());
  }

  /** Returns a sanitised copy of the exception. */
  public static Throwable of(Throwable thrown) {
    return new SanitisedException(thrown, 0);
  }

  private static @Nullable Throwable cause(Throwable thrown, int depth) {
    return thrown.getCause() == null || depth == MAX_DEPTH
        ? null
        : new SanitisedException(thrown.getCause(), depth + 1);
  }

  private static String safeMessage(Throwable thrown) {
    String className = thrown.getClass().getName();
    if (thrown instanceof SQLException sqlException) {
      return className + ", error " + sqlException.getErrorCode();
    }
    boolean ours = className.startsWith(OWN_PACKAGE) && !repeatsCauseMessage(thrown);
    return ours || SAFE_MESSAGE_TYPES.contains(thrown.getClass()) ? thrown.toString() : className;
  }

  /** Detects one of our exceptions that repeats the message of its cause. */
  private static boolean repeatsCauseMessage(Throwable thrown) {
    String cause = thrown.getCause() == null ? null : thrown.getCause().getMessage();
    return cause != null && String.valueOf(thrown.getMessage()).contains(cause);
  }
}
