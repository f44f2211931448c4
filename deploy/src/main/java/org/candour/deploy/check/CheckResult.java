package org.candour.deploy.check;

import java.net.UnknownHostException;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What was found when one part of the deployment was tried.
 *
 * @param message sentences for the operator. After a warning or failure, they say what to do
 */
public record CheckResult(Status status, String message) {
  /** In ascending order of severity. */
  public enum Status {
    /** Not configured, or nothing to try. */
    SKIP,
    OK,
    WARN,
    FAIL
  }

  public static CheckResult skipped(String message) {
    return new CheckResult(Status.SKIP, message);
  }

  public static CheckResult ok(String message) {
    return new CheckResult(Status.OK, message);
  }

  public static CheckResult warning(String message) {
    return new CheckResult(Status.WARN, message);
  }

  public static CheckResult failure(String message) {
    return new CheckResult(Status.FAIL, message);
  }

  /** Reports a failure with the innermost cause, which usually names the actual fault. */
  public static CheckResult failure(String problem, Throwable cause, String remedy) {
    return failure(problem + " (" + reason(cause) + "). " + remedy);
  }

  /** Returns the message of the innermost cause that has one. */
  public static String reason(Throwable failure) {
    String reason = failure.getClass().getSimpleName();
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      String message = cause.getMessage();
      if (cause instanceof UnknownHostException) {
        return "its host name does not resolve";
      }
      if (message != null && !message.isBlank()) {
        reason = message.strip();
      }
    }
    return reason;
  }

  /** Combines the results of one part. The worst decides, and its message comes first. */
  public static CheckResult combine(List<CheckResult> results) {
    List<CheckResult> worstFirst =
        results.stream().sorted(Comparator.comparing(CheckResult::status).reversed()).toList();
    return new CheckResult(
        worstFirst.get(0).status(),
        worstFirst.stream().map(CheckResult::message).distinct().collect(Collectors.joining(" ")));
  }

  public boolean failed() {
    return status == Status.FAIL;
  }
}
