package org.candour.application.reviews.letters;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.reviews.reports.ReportView;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.referrals.CaseReferral;

/**
 * A possible recipient of a letter about a review.
 *
 * @param agency the agency id; empty for the national Panel and an unlisted referrer
 * @param name the display name
 * @param referral the referral that the letter replies to
 */
public record Addressee(
    LetterKind kind,
    ReviewStatus review,
    String agency,
    String name,
    Optional<CaseReferral> referral) {
  public Addressee(LetterKind kind, ReviewStatus review, String agency, String name) {
    this(kind, review, agency, name, Optional.empty());
  }

  /** Tells it from the others of its kind: the number of a referral's entry, or else the agency. */
  public String key() {
    return referral.map(sent -> Long.toString(sent.sequence())).orElse(agency);
  }

  /** Returns the letter's name, which differs for each recipient. */
  public String title() {
    return switch (kind) {
      case NATIONAL ->
          (review.type().report().isPresent() ? "Covering letter to the " : "Letter to the ")
              + name;
      case REFERRER -> "Reply to the referral from " + name;
      case AGENCY -> "Letter to " + name;
    };
  }

  /** Returns all possible recipients, newest review first. */
  public static List<Addressee> all(CaseView view) {
    List<ReviewStatus> reviews = view.assessment().reviews();
    return Stream.iterate(reviews.size() - 1, at -> at >= 0, at -> at - 1)
        .map(reviews::get)
        .filter(review -> view.reads(review.review()) && !review.type().isMatter())
        .flatMap(review -> of(view, review))
        .toList();
  }

  private static Stream<Addressee> of(CaseView view, ReviewStatus review) {
    Stream<Addressee> national =
        panel(review).map(name -> new Addressee(LetterKind.NATIONAL, review, "", name)).stream();
    if (review.isSetAside()) {
      // It has no outcome to tell. A report that was written keeps its covering letter.
      return national.filter(covering -> ReportView.isAvailable(view, review));
    }
    Map<String, Addressee> agencies = new TreeMap<>();
    review.steps().stream()
        .flatMap(step -> step.agencies().stream())
        .forEach(id -> agencies.put(id, agency(view, review, id)));
    String referrer = referringOrganisation(view, review);
    if (!review.agency().equals(Appointment.NO_AGENCY)
        && agencies.values().stream().noneMatch(asked -> asked.name().equals(referrer))) {
      agencies.putIfAbsent(
          review.agency(), new Addressee(LetterKind.AGENCY, review, review.agency(), referrer));
    }
    return Stream.of(national, referrers(view, review), agencies.values().stream())
        .flatMap(addressees -> addressees);
  }

  /** A school or surgery refers under its category, but a letter is to the organisation. */
  private static String referringOrganisation(CaseView view, ReviewStatus review) {
    return view.referrals().all().stream()
        .filter(
            referral ->
                referral.agency().equals(review.agency()) && referral.laterReview().isEmpty())
        .min(Comparator.comparing(referral -> !referral.opened(review)))
        .map(referral -> referral.sender(view.framework().register()))
        .orElseGet(() -> view.referrerName(review));
  }

  /** Returns each of the case's referrers once, starting with the review's own. */
  private static Stream<Addressee> referrers(CaseView view, ReviewStatus review) {
    Map<String, Addressee> byName = new LinkedHashMap<>();
    view.referrals().all().stream()
        .filter(referral -> referral.laterReview().isEmpty() || referral.opened(review))
        .sorted(
            Comparator.comparing((CaseReferral referral) -> !referral.opened(review))
                .thenComparing(referral -> !referral.agency().equals(review.agency())))
        .map(
            referral ->
                new Addressee(
                    LetterKind.REFERRER,
                    review,
                    referral.agency(),
                    referral.sender(view.framework().register()),
                    Optional.of(referral)))
        .forEachOrdered(addressee -> byName.putIfAbsent(addressee.name(), addressee));
    return byName.isEmpty()
        ? Stream.of(
            new Addressee(LetterKind.REFERRER, review, review.agency(), view.referrerName(review)))
        : byName.values().stream();
  }

  private static Addressee agency(CaseView view, ReviewStatus review, String id) {
    return new Addressee(LetterKind.AGENCY, review, id, view.framework().register().agencyName(id));
  }

  /**
   * Returns the policy's name for the national Panel, if this review type is reported to it. The
   * Panel does not cover adults.
   */
  private static Optional<String> panel(ReviewStatus review) {
    if (review.type().report().isPresent()) {
      return review.type().report().map(ReportTemplate::recipient);
    }
    return review.type().steps().stream()
        .filter(Step.Obligation.class::isInstance)
        .flatMap(step -> ((Step.Obligation) step).recipients().stream())
        .filter(Owner::isNationalPanel)
        .map(Owner::name)
        .findFirst();
  }
}
