package org.candour.engine.access;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.body.Body;
import org.candour.domain.body.Chair;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.pathway.Owner;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewRoles;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;

/** Finds who sees a case's action plan without reading its reviews in full, as party codes. */
record PlanReaders(CaseFile caseFile, Assessment whole) {
  /** The code for everyone who represents an agency. */
  static String staffOf(String agency) {
    return "staff:" + agency;
  }

  /** Returns a review's duties that follow a decision, such as reporting progress to a board. */
  static Stream<StepStatus> monitoringDuties(ReviewStatus review) {
    return CaseReader.reachedDuties(review)
        .filter(duty -> !review.decisionsBefore(duty.step()).isEmpty());
  }

  AccessSnapshot.Plan snapshot() {
    if (whole.plan().actions().isEmpty()) {
      return AccessSnapshot.Plan.NONE;
    }
    Map<String, Set<String>> monitors = new TreeMap<>();
    whole.plan().actions().forEach(action -> monitors.put(action.review(), Set.of()));
    whole.plan().recommendations().forEach(made -> monitors.put(made.review(), Set.of()));
    monitors.replaceAll(
        (id, none) ->
            whole.review(id).stream()
                .flatMap(
                    review ->
                        monitoringDuties(review)
                            .flatMap(duty -> codes(duty.step().owner(), review)))
                .collect(Collectors.toCollection(TreeSet::new)));
    return new AccessSnapshot.Plan(
        monitors,
        caseFile
            .journal()
            .activeEntries(ActionPlanEvent.ActionAgreed.class)
            .map(known -> known.entry().metadata().by().person().value())
            .collect(Collectors.toCollection(TreeSet::new)));
  }

  /** Returns the codes of those who hold a duty. */
  Stream<String> codes(Owner owner, ReviewStatus review) {
    return caseFile.frameworkOf(review).stream()
        .flatMap(framework -> codes(owner, review, framework));
  }

  private Stream<String> codes(Owner owner, ReviewStatus review, Framework framework) {
    if (owner instanceof Owner.HolderOf holder) {
      return Parties.holders(new ReviewRoles(caseFile, review), holder.post());
    }
    if (owner instanceof Owner.OfAgency ofAgency) {
      return Stream.of(staffOf(ofAgency.agency()));
    }
    if (owner instanceof Owner.OfBody ofBody) {
      return framework.body(ofBody.body()).stream()
          .flatMap(
              body ->
                  body.seatsFor(whole.facts()).stream()
                      .map(seat -> Parties.member(body, seat, framework.version())));
    }
    if (owner instanceof Owner.ChairOf chairOf) {
      return framework.body(chairOf.body()).stream().flatMap(body -> chairs(body, framework));
    }
    return owner instanceof Owner.Outside || owner instanceof Owner.WhoeverReferred
        ? Stream.empty()
        : Stream.of(AccessSnapshot.UNKNOWN_MONITORS);
  }

  private Stream<String> chairs(Body body, Framework framework) {
    Chair chair =
        body.chair().chair(whole.facts(), LondonTime.dayOf(whole.about()), framework.register());
    return chair.agency().isPresent()
        ? Stream.of(AccessSnapshot.UNKNOWN_MONITORS)
        : Stream.concat(
            chair.posts().stream().map(Parties::post),
            Stream.of(Parties.chair(body.id(), framework.version())));
  }
}
