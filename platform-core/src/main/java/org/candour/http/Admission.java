package org.candour.http;

import jakarta.inject.Inject;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.HttpMethod;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.cdi.SingletonBean;
import org.jspecify.annotations.Nullable;

/**
 * Admission control: runs a few reads at a time, and refuses those that wait too long. A write and
 * the page that follows it never queue. Each request is decided once, as soon as its user is known.
 */
@SingletonBean
public class Admission {
  private static final Set<String> READS =
      Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS);
  private static final String DECISION = Admission.class.getName();

  private enum Verdict {
    /** A write, or a page that follows one and may redirect again. */
    PART_OF_WRITE,
    ADMITTED,
    REFUSED
  }

  private record Decision(Verdict verdict, String user, long askedAt) {}

  private final BulkheadSlot slot;
  private final PagesAfterWrites pagesAfterWrites;

  @Inject
  Admission(BulkheadSlot slot, PagesAfterWrites pagesAfterWrites) {
    this.slot = slot;
    this.pagesAfterWrites = pagesAfterWrites;
  }

  /** Waits for the request's turn, and returns false if the node is too busy. */
  boolean admit(HttpServletRequest request, @Nullable String partnership, String user) {
    if (decisionOf(request).isEmpty()) {
      long askedAt = System.nanoTime();
      request.setAttribute(
          DECISION, new Decision(decide(request, partnership, user), user, askedAt));
    }
    return !wasRefused(request);
  }

  private Verdict decide(HttpServletRequest request, @Nullable String partnership, String user) {
    if (!READS.contains(request.getMethod())
        || pagesAfterWrites.claim(user, request.getRequestURI())) {
      return Verdict.PART_OF_WRITE;
    }
    return slot.acquireRead(partnership, user) ? Verdict.ADMITTED : Verdict.REFUSED;
  }

  /** Ends a read's turn, or notes the page to which a write sends its user. */
  void answered(HttpServletRequest request, @Nullable String location) {
    Decision write =
        decisionOf(request).filter(made -> made.verdict() == Verdict.PART_OF_WRITE).orElse(null);
    if (write == null) {
      giveWay();
    } else if (location != null) {
      pagesAfterWrites.expect(write.user(), location.split("[?#]", 2)[0]);
    }
  }

  /** Gives the current read's slot to the next one. */
  public void giveWay() {
    slot.releaseRead();
  }

  public static boolean wasRefused(ServletRequest request) {
    return decisionOf(request).filter(made -> made.verdict() == Verdict.REFUSED).isPresent();
  }

  /** Returns the {@link System#nanoTime} at which the request asked for its turn, if it has. */
  public static Optional<Long> askedAt(ServletRequest request) {
    return decisionOf(request).map(Decision::askedAt);
  }

  private static Optional<Decision> decisionOf(ServletRequest request) {
    return Optional.ofNullable((Decision) request.getAttribute(DECISION));
  }
}
