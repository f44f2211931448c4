package org.candour.deploy.health;

import jakarta.inject.Inject;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.annotation.WebFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.logging.Logger;
import org.candour.application.common.store.DatabaseBudget;
import org.candour.http.Admission;
import org.candour.http.EndpointNameFilter;
import org.candour.http.IncompleteRequestException;
import org.candour.http.RequestId;

/**
 * Assigns each request an ID and a {@link DatabaseBudget}, and records its duration. Failed and
 * slow requests are logged, so that an operator can find an ID that a user quotes. The URL is
 * omitted because it may contain personal data.
 */
@WebFilter(urlPatterns = "/*", asyncSupported = true)
public class RequestMetricsFilter implements Filter {
  private static final Logger LOG = Logger.getLogger(RequestMetricsFilter.class.getName());
  private static final Duration SLOW_THRESHOLD = Duration.ofSeconds(5);
  private static final int CLIENT_ERROR = 400;
  private static final int SERVER_ERROR = 500;

  /**
   * Limit on logged client errors and 503s, so that bad requests or overload cannot flood the log.
   */
  private static final int LINES_A_MINUTE = 100;

  @Inject PrometheusNodeMetrics metrics;
  @Inject RequestGate gate;
  private long minute;
  private int lines;

  @Override
  public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    if (request instanceof HttpServletRequest asked
        && response instanceof HttpServletResponse answer) {
      String id = RequestId.next();
      answer.setHeader(RequestId.HEADER, id);
      if (!gate.enter()) {
        refuse(answer);
        return;
      }
      Thread thread = Thread.currentThread();
      String before = thread.getName();
      thread.setName(RequestId.threadName(id));
      DatabaseBudget budget = DatabaseBudget.forRequest();
      try {
        measure(asked, answer, chain);
      } finally {
        budget.close();
        thread.setName(before);
        gate.leave();
      }
    } else {
      chain.doFilter(request, response);
    }
  }

  private static void refuse(HttpServletResponse answer) throws IOException {
    answer.setStatus(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
    answer.setHeader("Retry-After", "30");
    answer.setContentType("text/plain;charset=UTF-8");
    answer
        .getWriter()
        .println("The service is restarting. Nothing was saved. Try again in a minute.");
  }

  private void measure(HttpServletRequest asked, HttpServletResponse answer, FilterChain chain)
      throws IOException, ServletException {
    // a page may have waited for its turn before any filter
    long begun = Admission.askedAt(asked).orElseGet(System::nanoTime);
    int status = SERVER_ERROR; // the status of an uncaught exception
    try {
      chain.doFilter(new LostClientRequest(asked), new LostClientResponse(answer));
      status = answer.getStatus();
    } catch (IOException | ServletException | RuntimeException failure) {
      // Jersey starts to read a form before any exception mapper applies.
      if (!IncompleteRequestException.caused(failure)) {
        throw failure;
      }
      status = HttpServletResponse.SC_BAD_REQUEST;
      answer.setStatus(status);
    } finally {
      Duration taken = Duration.ofNanos(System.nanoTime() - begun);
      Kind kind = Kind.of(asked);
      metrics.recordRequest(kind, status, taken);
      boolean shouldLog =
          (status >= SERVER_ERROR && status != HttpServletResponse.SC_SERVICE_UNAVAILABLE)
              || taken.compareTo(SLOW_THRESHOLD) > 0
              || (status >= CLIENT_ERROR && tryAcquireLogSlot());
      if (shouldLog && kind != Kind.HEALTH) { // probes run every few seconds
        log(asked, kind, status, taken);
      }
    }
  }

  private static void log(HttpServletRequest asked, Kind kind, int status, Duration taken) {
    LOG.info(
        () ->
            EndpointNameFilter.endpointName(asked).orElse(kind.label())
                + " returned "
                + status
                + " in "
                + taken.toMillis()
                + " ms");
  }

  private synchronized boolean tryAcquireLogSlot() {
    long now = Instant.now().getEpochSecond() / 60;
    if (now != minute) {
      minute = now;
      lines = 0;
    }
    return ++lines <= LINES_A_MINUTE;
  }

  /** The category of a request. */
  enum Kind {
    PAGE,
    INTERFACE,
    FILE,
    HEALTH;

    static Kind of(HttpServletRequest asked) {
      String path = asked.getRequestURI().substring(asked.getContextPath().length());
      if (path.equals("/api") || path.startsWith("/api/")) {
        return INTERFACE;
      }
      if (path.startsWith("/static/")) {
        return FILE;
      }
      return path.startsWith("/health") ? HEALTH : PAGE;
    }

    /** Returns the label used in metrics and the log. */
    String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
