package org.candour.engine.documents;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewRoles;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.participants.ReviewPanels;
import org.candour.engine.validation.Authority;

/**
 * Who writes one document of a review, and who is asked to comment on it, at present.
 *
 * @param guests gives those who have joined a body for this case alone
 */
public record DocumentRoles(
    ReviewDocument document,
    Authority authority,
    Owner.ResolutionContext seats,
    ReviewRoles reviewRoles,
    Function<String, List<PersonId>> guests) {

  public static DocumentRoles of(
      CaseFile caseFile, Assessment assessment, ReviewStatus review, ReviewDocument document) {
    Authority authority = caseFile.authorityAt(assessment.about());
    Framework framework = caseFile.frameworkOf(review).orElseThrow();
    ReviewPanels panels = new ReviewPanels(caseFile, review);
    Map<String, List<PersonId>> guests = new HashMap<>();
    return new DocumentRoles(
        document,
        authority,
        authority.seats(framework, assessment.facts()),
        new ReviewRoles(caseFile, review),
        body ->
            guests.computeIfAbsent(
                body, id -> panels.guestsOf(id, new AtInstant(assessment.about()))));
  }

  /** Whether the step at which the document is attached is theirs. */
  public boolean isAuthor(PersonId person) {
    return !document.isPerAgency()
        && document.step().owner().isHeldBy(person, authority.day(), seats)
        && reviewRoles.admits(document.step().owner(), person, authority);
  }

  /** Whether they may attach versions, circulate them and answer comments. */
  public boolean canManage(PersonId person) {
    return authority.isBusinessUnit(person) || isAuthor(person);
  }

  /**
   * Whether they are a member of a body to which a version was sent, or its guest for this case.
   */
  public boolean isAsked(PersonId person, Comments.Round round) {
    return round.event().bodies().stream()
        .anyMatch(
            body ->
                new Owner.OfBody(body, body).isHeldBy(person, authority.day(), seats)
                    || guests.apply(body).contains(person));
  }

  /** Returns everyone who has a role in the partnership today. */
  public Stream<PersonId> people() {
    return authority.people();
  }
}
