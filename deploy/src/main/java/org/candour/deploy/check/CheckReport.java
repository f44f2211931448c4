package org.candour.deploy.check;

import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.candour.deploy.check.CheckResult.Status;
import org.candour.deploy.settings.StartupException;

/** Runs checks and prints a line for each. One that throws or hangs does not affect the others. */
public final class CheckReport {
  /** Hiding a shorter secret would garble ordinary words, and so reveal it. */
  private static final int SHORTEST_SECRET = 8;

  private static final String HIDDEN = "***";

  private final PrintStream out;
  private final Duration timeLimit;
  private final List<String> secrets;
  private final List<Status> statuses = new ArrayList<>();

  /**
   * Creates an empty report.
   *
   * @param secrets the values to hide, in case a server or driver quotes one in an error
   */
  public CheckReport(PrintStream out, Duration timeLimit, Collection<String> secrets) {
    this.out = out;
    this.timeLimit = timeLimit;
    this.secrets =
        secrets.stream()
            .filter(secret -> secret.length() >= SHORTEST_SECRET)
            .sorted(Comparator.comparing(String::length).reversed())
            .toList();
  }

  /** Runs the checks at the same time, and prints their results in order. */
  public void run(Map<String, Callable<CheckResult>> checks) {
    long deadline = System.nanoTime() + timeLimit.toNanos();
    Map<String, Future<CheckResult>> running = new LinkedHashMap<>();
    checks.forEach((part, check) -> running.put(part, start(part, check)));
    running.forEach((part, result) -> add(part, await(result, deadline)));
  }

  /** Prints one result. */
  public void add(String part, CheckResult result) {
    statuses.add(result.status());
    out.printf("%-4s  %-15s %s%n", result.status(), part, printable(result.message()));
  }

  /** Prints the totals, and returns whether nothing failed. */
  public boolean finish() {
    int failures = Collections.frequency(statuses, Status.FAIL);
    int warnings = Collections.frequency(statuses, Status.WARN);
    out.printf(
        "%n%s failed, %d %s.%n",
        failures == 0 ? "Nothing" : failures, warnings, warnings == 1 ? "warning" : "warnings");
    return failures == 0;
  }

  private static Future<CheckResult> start(String part, Callable<CheckResult> check) {
    FutureTask<CheckResult> task = new FutureTask<>(check);
    Thread thread = new Thread(task, "check " + part);
    thread.setDaemon(true); // a blocked socket ignores interruption
    thread.start();
    return task;
  }

  private CheckResult await(Future<CheckResult> result, long deadline) {
    try {
      return result.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      result.cancel(true);
      return CheckResult.failure(
          "No answer in %d seconds. Check that it is running and that no firewall is in the way."
              .formatted(timeLimit.toSeconds()));
    } catch (ExecutionException e) {
      Throwable cause = e.getCause();
      // by name, because the application has its own copy of the class
      return cause != null && cause.getClass().getName().equals(StartupException.class.getName())
          ? CheckResult.failure(String.valueOf(cause.getMessage()))
          : CheckResult.failure("It could not be tried", e, "Check its settings.");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return CheckResult.failure("The check was interrupted.");
    }
  }

  private String printable(String message) {
    String text = message;
    for (String secret : secrets) {
      text = text.replace(secret, HIDDEN);
    }
    return text.replaceAll("(?i)(password\\d?=)[^&\\s]+", "$1" + HIDDEN)
        .replaceAll("(//[^/:@\\s]+:)[^/\\s]+@", "$1" + HIDDEN + "@")
        .replaceAll("[\\s\\p{Cntrl}]+", " ");
  }
}
