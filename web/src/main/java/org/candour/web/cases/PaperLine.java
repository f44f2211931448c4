package org.candour.web.cases;

import org.candour.engine.access.PaperStatus;
import org.candour.web.common.ReasonView;
import org.candour.web.common.Urls;

/**
 * Summary of a review's paper on a case page.
 *
 * @param from the sources of its answers; empty if the framework names none
 * @param seenBy who may see it; empty if the framework does not say
 * @param draft the step until which it is a draft; empty if it is not a draft
 * @param href the URL of its page; empty on that page
 * @param restricted whether the user may not see it
 * @param remedy what the user can do about that; empty if nothing
 */
public record PaperLine(
    String name,
    String from,
    String seenBy,
    String draft,
    String href,
    boolean restricted,
    String remedy,
    ReasonView rule) {

  /** Builds the line with a link below the given review URL. */
  public static PaperLine below(String review, PaperStatus paperStatus) {
    return of(paperStatus, review + Urls.of("papers", paperStatus.paper().id()));
  }

  static PaperLine of(PaperStatus paperStatus, String href) {
    boolean restricted = !paperStatus.against().isEmpty();
    return new PaperLine(
        paperStatus.paper().name(),
        String.join("; ", paperStatus.drawnFrom()),
        String.join("; ", paperStatus.seenBy()),
        paperStatus.draftUntil().orElse(""),
        href,
        restricted,
        paperStatus.against().stream().flatMap(r -> r.remedy().stream()).findFirst().orElse(""),
        ReasonView.of(paperStatus.paper().rule()));
  }
}
