package org.candour.web.cases;

import java.time.Instant;
import java.util.Set;
import org.candour.application.cases.CaseView;
import org.candour.application.common.request.Caller;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.referrals.CaseReferral;

/**
 * Links from a case's text to its protections. The business unit reads everything, so without them
 * it could not tell what others cannot read. No other reader gets one.
 *
 * @param url the URL of the protections; empty if the case withholds no text
 * @param entries the entries of which some part is withheld
 */
public record ProtectionLinks(String url, Set<Long> entries) {
  public static ProtectionLinks of(CaseView view) {
    String url = ofCase(view);
    return new ProtectionLinks(
        url, url.isEmpty() ? Set.of() : RestrictedContent.in(view.history()).redactedSequences());
  }

  /** Returns the URL of a case's protections, or an empty string if it withholds no text. */
  public static String ofCase(CaseView view) {
    return view.caller().canReviewProtections() && !RestrictedContent.in(view.history()).isEmpty()
        ? url(view.caller(), view.reference())
        : "";
  }

  public static String url(Caller caller, String reference) {
    return CaseHeader.url(caller, reference) + "/access#protections";
  }

  /** Returns the URL if part of a referral is withheld, or else an empty string. */
  public static String ofReferral(CaseView view, CaseReferral referral) {
    // Its facts and people are in other entries, which are recorded with it.
    Instant recorded = referral.entry().entry().metadata().recorded();
    ProtectionLinks links = of(view);
    return view.history().stream()
            .filter(entry -> entry.metadata().recorded().equals(recorded))
            .anyMatch(entry -> links.entries().contains(entry.sequence()))
        ? links.url()
        : "";
  }

  /** Returns the URL if part of an entry is withheld, or else an empty string. */
  public String ofEntry(long sequence) {
    return entries.contains(sequence) ? url : "";
  }
}
