package org.candour.web.cases.access;

import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.access.AccessService;
import org.candour.application.common.request.Caller;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.pathway.CaseAccessRules;
import org.candour.domain.pathway.Referrer;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.progress.ReviewName;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.ReasonView;

/**
 * View model of the declarations required before a case is shown.
 *
 * @param onBehalfOf the name of the person whose declarations the business unit records; empty for
 *     the user's own
 * @param names the subject and their family
 * @param onlySuppliesInformation whether the user is asked for a return and takes no other part
 * @param reviews the type and referring agency of each review
 */
public record DeclarationPage(
    String caseTitle,
    String onBehalfOf,
    List<String> names,
    boolean onlySuppliesInformation,
    List<String> reviews,
    String action,
    String conflict,
    List<Item> declarations) {
  /** One declaration. */
  public record Item(String id, String message, ReasonView rule) {}

  /** Returns the user's outstanding declarations, or all of them if they are another person's. */
  static List<CaseAccessRules.Declaration> required(CaseView view, Optional<PersonId> other) {
    return other.isPresent()
        ? List.copyOf(view.caller().framework().access().declarations().values())
        : view.toDeclare();
  }

  static DeclarationPage of(
      CaseView view, AccessService.Briefing briefing, Optional<PersonId> other, String returnTo) {
    Caller caller = view.caller();
    String address = CaseHeader.url(caller, view.reference());
    return new DeclarationPage(
        CaseHeader.name(view),
        other.map(person -> PersonNames.nameOf(view.names(), person)).orElse(""),
        briefing.names(),
        other.isEmpty() && briefing.onlySuppliesInformation(),
        view.assessment().standingReviews().stream().map(r -> review(r, view)).toList(),
        other
            .map(person -> DeclarationLinks.onBehalfOf(caller, person, view.reference(), returnTo))
            .orElse(
                returnTo.equals(address)
                    ? address + "/declare"
                    : DeclarationLinks.url(caller, view.reference(), returnTo)),
        address + (other.isPresent() ? "/access" : "/conflict"),
        required(view, other).stream()
            .map(d -> new Item(d.id(), d.name(), ReasonView.of(d.rule())))
            .toList());
  }

  private static String review(ReviewStatus review, CaseView view) {
    return ReviewName.of(review)
        + ", referred "
        + review.opened().displayText()
        + referrer(review, view);
  }

  /** A later review that a decision opened has no referrer of its own. */
  private static String referrer(ReviewStatus review, CaseView view) {
    if (!review.agency().isEmpty()) {
      return " by " + view.framework().register().agencyName(review.agency());
    }
    return review.review().equals(ReviewEvent.ReviewOpened.FIRST)
        ? " by " + Sentence.uncapitalise(Referrer.UNLISTED)
        : "";
  }
}
