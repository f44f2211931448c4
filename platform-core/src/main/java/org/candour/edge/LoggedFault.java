package org.candour.edge;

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
public final class LoggedFault extends Throwable {
  @Serial private static final long serialVersionUID = 1L;

  /** A longer chain of causes is assumed to be a cycle. */
  private static final int DEEPEST = 20;

  private static final String OURS = "org.candour.";

  private static final Set<Class<?>> OF_THE_CODE_ALONE =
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

  private LoggedFault(Throwable thrown, int depth) {
    super(says(thrown), cause(thrown, depth), false, true);
    setStackTrace(thrown.getStackTrace());
  }

  /** Returns a sanitised copy of the exception. */
  public static Throwable of(Throwable thrown) {
    return new LoggedFault(thrown, 0);
  }

  private static @Nullable Throwable cause(Throwable thrown, int depth) {
    return thrown.getCause() == null || depth == DEEPEST
        ? null
        : new LoggedFault(thrown.getCause(), depth + 1);
  }

  private static String says(Throwable thrown) {
    String what = thrown.getClass().getName();
    if (thrown instanceof SQLException refused) {
      return what + ", error " + refused.getErrorCode();
    }
    boolean ours = what.startsWith(OURS) && !repeats(thrown);
    return ours || OF_THE_CODE_ALONE.contains(thrown.getClass()) ? thrown.toString() : what;
  }

  /** Detects one of our exceptions that repeats the message of its cause. */
  private static boolean repeats(Throwable thrown) {
    String cause = thrown.getCause() == null ? null : thrown.getCause().getMessage();
    return cause != null && String.valueOf(thrown.getMessage()).contains(cause);
  }
}
