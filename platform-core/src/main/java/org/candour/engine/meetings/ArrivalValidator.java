package org.candour.engine.meetings;

import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.domain.body.Body;
import org.candour.domain.body.Seat;
import org.candour.domain.body.SeatResolver;
import org.candour.domain.body.SeatingResult;
import org.candour.domain.criteria.Facts;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.AttendanceEvent.Arrived;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Reason;
import org.candour.engine.validation.UnknownIds;
import org.candour.engine.validation.ValidationResult;

/**
 * Validates the capacity in which a person is recorded as arriving. A member needs a seat on the
 * body for at least one case on the agenda; others may attend without one.
 */
record ArrivalValidator(
    BodyFile bodyFile,
    Framework framework,
    Arrived arrived,
    MeetingStatus meeting,
    ValidationResult result) {

  void validate() {
    if (meeting.present().stream().anyMatch(a -> a.person().equals(arrived.person()))) {
      result.addViolation(
          Reason.integrity("person", "That person is already recorded as present.")
              .withRemedy("If they have rejoined, first record when they left."));
    }
    Set<String> agencies = framework.knownAgencies();
    arrived
        .agency()
        .filter(a -> !agencies.contains(a))
        .ifPresent(a -> result.addViolation(UnknownIds.refusal(a, "agency", agencies, "agency")));
    if (arrived.as().seated()) {
      validateSeat();
    }
  }

  private void validateSeat() {
    Body body = framework.body(bodyFile.body()).orElseThrow();
    Set<String> seats = body.seats().stream().map(Seat::id).collect(Collectors.toSet());
    Optional<String> unknown = arrived.seat().filter(s -> !seats.contains(s));
    if (unknown.isPresent()) {
      result.addViolation(UnknownIds.refusal(unknown.get(), "seat", seats, "seat"));
      return;
    }
    LocalDate day = meeting.startsAt().day();
    SeatResolver seating = new SeatResolver(framework.register(), body, bodyFile.appointments());
    List<SeatingResult> answers =
        cases().stream().map(f -> seating.of(arrived.person(), "This person", day, f)).toList();
    if (answers.stream().noneMatch(this::fits)) {
      result.addViolation(noSeatReason(answers));
    }
  }

  private Reason noSeatReason(List<SeatingResult> answers) {
    SeatingResult nearest =
        answers.stream().filter(SeatingResult::seated).findFirst().orElse(answers.get(0));
    String message =
        nearest.seated()
            ? "This person can attend, but not as " + describeCapacity() + ". " + nearest.message()
            : nearest.message();
    String first =
        meeting.items().isEmpty() && hasSeatsForSomeCases()
            ? "Put the case on the agenda first. "
            : "";
    return new Reason(
        Reason.Kind.RULE,
        message,
        Optional.of(
            first
                + "Record them as invited, presenting or in attendance, or add them to"
                + " the group first."),
        framework
            .body(bodyFile.body())
            .flatMap(Body::rule)
            .map(rule -> rule.at(Enforcement.REFUSE)),
        Optional.of("person"));
  }

  private String describeCapacity() {
    return arrived.as().displayText() + arrived.seat().map(s -> " in that place").orElse("");
  }

  private boolean fits(SeatingResult answer) {
    return answer.offers().stream()
        .anyMatch(
            o -> o.as() == arrived.as() && arrived.seat().map(o.seat().id()::equals).orElse(true));
  }

  private List<Facts> cases() {
    List<Facts> facts =
        meeting.items().stream()
            .map(i -> bodyFile.cases().get(i.caseId()))
            .filter(Objects::nonNull)
            .map(BodyFile.CaseSummary::facts)
            .toList();
    return facts.isEmpty() ? List.of(Facts.none()) : facts;
  }

  private boolean hasSeatsForSomeCases() {
    return framework.body(bodyFile.body()).orElseThrow().seats().stream()
        .anyMatch(seat -> seat.onlyWhen().isPresent());
  }
}
