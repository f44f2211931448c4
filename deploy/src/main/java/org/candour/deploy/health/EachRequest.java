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
import org.candour.edge.AskedFor;
import org.candour.edge.RequestId;

/**
 * Assigns each request an ID and records its duration. Failed and slow requests are logged, so that
 * an operator can find an ID that a user quotes. The URL is omitted because it may contain personal
 * data.
 */
@WebFilter(urlPatterns = "/*", asyncSupported = true)
public class EachRequest implements Filter {
  private static final Logger LOG = Logger.getLogger(EachRequest.class.getName());
  private static final Duration LONG = Duration.ofSeconds(5);
  private static final int REFUSED = 400;
  private static final int FAILED = 500;

  /** Limit on logged client errors, so that repeated bad requests cannot flood the log. */
  private static final int LINES_A_MINUTE = 100;

  @Inject Metrics metrics;
  private long minute;
  private int lines;

  @Override
  public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    if (request instanceof HttpServletRequest asked
        && response instanceof HttpServletResponse answer) {
      String id = RequestId.next();
      answer.setHeader(RequestId.HEADER, id);
      Thread thread = Thread.currentThread();
      String before = thread.getName();
      thread.setName(RequestId.threadOf(id));
      try {
        answer(asked, answer, chain);
      } finally {
        thread.setName(before);
      }
    } else {
      chain.doFilter(request, response);
    }
  }

  private void answer(HttpServletRequest asked, HttpServletResponse answer, FilterChain chain)
      throws IOException, ServletException {
    long begun = System.nanoTime();
    int status = FAILED; // the status of an uncaught exception
    try {
      chain.doFilter(asked, answer);
      status = answer.getStatus();
    } finally {
      Duration taken = Duration.ofNanos(System.nanoTime() - begun);
      Kind kind = Kind.of(asked);
      metrics.answered(kind, status, taken);
      boolean said =
          status >= FAILED || taken.compareTo(LONG) > 0 || (status >= REFUSED && isRoom());
      if (said && kind != Kind.HEALTH) { // probes run every few seconds
        say(asked, kind, status, taken);
      }
    }
  }

  private static void say(HttpServletRequest asked, Kind kind, int status, Duration taken) {
    LOG.info(
        () ->
            AskedFor.by(asked).orElse(kind.word())
                + " was answered with "
                + status
                + " in "
                + taken.toMillis()
                + " ms");
  }

  private synchronized boolean isRoom() {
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
    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
