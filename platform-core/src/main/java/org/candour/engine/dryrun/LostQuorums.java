package org.candour.engine.dryrun;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.domain.body.Attendee;
import org.candour.domain.body.Body;
import org.candour.domain.body.Seat;
import org.candour.domain.body.SeatResolver;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.framework.Constitution;
import org.candour.domain.framework.Framework;
import org.candour.domain.quorum.SeatOccupancy;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.participants.MemberSeating;
import org.candour.engine.validation.Authority;

/**
 * Finds the decisions that a case could no longer take if it stayed on its version. A meeting's
 * members come from the version in force, but a case counts only the positions in its own.
 */
record LostQuorums(CaseFile caseFile, Assessment now, Framework to) {
  List<CaseDifference> all() {
    List<CaseDifference> all = new ArrayList<>();
    for (ReviewStatus review : now.all()) {
      Framework own = caseFile.frameworkOf(review).orElseThrow();
      for (StepStatus status : review.steps()) {
        if (!status.isDone() && review.version() < to.version()) {
          StepTermsDiffer.panel(own, status.step(), now.facts())
              .flatMap(panel -> missedPositions(own, panel))
              .ifPresent(
                  positions ->
                      all.add(
                          CaseDifference.undated(
                              CaseDifference.Kind.NO_QUORUM,
                              review.type(),
                              status.step(),
                              positions)));
        }
      }
    }
    return all;
  }

  /** Names the positions that have gone, if the panel is not quorate without them. */
  private Optional<String> missedPositions(Framework own, Constitution panel) {
    Optional<Body> next = to.body(panel.body().id());
    List<Seat> seats = panel.body().seatsFor(now.facts());
    List<Seat> gone =
        seats.stream()
            .filter(Seat::counts)
            .filter(seat -> next.filter(body -> keeps(body, seat)).isEmpty())
            .toList();
    if (gone.isEmpty()) {
      return Optional.empty();
    }
    Authority authority = caseFile.authorityAt(now.about());
    LocalDate day = authority.day();
    SeatResolver old = new SeatResolver(own.register(), panel.body(), authority.appointments());
    List<PersonId> stillMembers =
        seats.stream()
            .flatMap(seat -> old.holders(seat, day))
            .map(Appointment::person)
            .distinct()
            .filter(
                person ->
                    next.filter(
                            body ->
                                !new SeatResolver(to.register(), body, authority.appointments())
                                    .carriedBy(person, day)
                                    .isEmpty())
                        .isPresent())
            .toList();
    MemberSeating seating = new MemberSeating(own.register(), panel.body(), authority, now.facts());
    List<Attendee> present = seating.of(stillMembers);
    boolean quorate =
        !present.isEmpty()
            && panel.quorum().evaluate(present, SeatOccupancy.of(seats, seating.filled())).allows();
    return quorate
        ? Optional.empty()
        : Optional.of(
            Sentence.and(gone.stream().map(seat -> "“" + seat.name() + "”").toList())
                + " from "
                + panel.body().name());
  }

  /** Whether those who can hold a seat are still members. */
  private static boolean keeps(Body body, Seat was) {
    return body.seat(was.id())
        .filter(
            is ->
                (is.agency().isEmpty() || is.agency().equals(was.agency()))
                    && is.posts().containsAll(was.posts()))
        .isPresent();
  }
}
