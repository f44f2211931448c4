package org.candour.engine.people;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.body.Body;
import org.candour.domain.body.Post;
import org.candour.domain.body.Seat;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.Deputises;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.body.appointment.HoldsReviewRole;
import org.candour.domain.body.appointment.HoldsSeat;
import org.candour.domain.framework.Framework;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Rule;
import org.candour.domain.rule.Sentence;
import org.candour.engine.validation.ValidationResult;

/** Validates an appointment to a post, to a seat or as a seat's deputy. */
public record AppointmentValidator(Nomination nomination, ValidationResult result) {
  public void validate() {
    validateDates();
    validateAgency();
    rejectDuplicate();
    new EligibilityValidator(nomination, result).validateDeclarations();
    if (proposed().holding() instanceof HoldsPost holds) {
      post(holds.post());
    } else if (proposed().holding() instanceof HoldsReviewRole role) {
      reviewRole(role);
    } else if (proposed().holding() instanceof HoldsSeat holds) {
      seat(holds.body(), holds.seat(), this::member);
    } else if (proposed().holding() instanceof Deputises holds) {
      seat(holds.body(), holds.seat(), this::deputy);
    }
  }

  private Appointment proposed() {
    return nomination.proposed();
  }

  private Framework framework() {
    return nomination.framework();
  }

  private void validateDates() {
    if (proposed().until().map(last -> last.isBefore(proposed().from())).orElse(false)) {
      result.addViolation(
          Reason.input("until", "The end date must be the same as or after the start date.")
              .withRemedy("Enter a later end date, or leave it blank."));
    }
  }

  private void validateAgency() {
    boolean independent =
        proposed().agency().equals(Appointment.NO_AGENCY)
            && framework().allowsNoAgency(proposed().holding());
    if (!independent
        && !(proposed().holding() instanceof HoldsReviewRole)
        && !framework().agencies().containsKey(proposed().agency())) {
      result.addViolation(unknown("agency"));
    }
  }

  private static Reason unknown(String subject) {
    return Reason.input(subject, "The policy does not include that " + subject + ".")
        .withRemedy("Select one from the list.");
  }

  private void rejectDuplicate() {
    boolean held =
        overlapping()
            .anyMatch(
                a ->
                    a.person().equals(proposed().person())
                        && a.holding().equals(proposed().holding()));
    if (held) {
      result.addViolation(
          Reason.integrity("person", "This person already has this role for those dates.")
              .withRemedy("Check the dates, or end the other appointment first."));
    }
  }

  private Stream<Appointment> overlapping() {
    LocalDate last = proposed().until().orElse(LocalDate.MAX);
    return nomination.appointments().all().stream()
        .filter(
            a ->
                !a.from().isAfter(last)
                    && !a.until().orElse(LocalDate.MAX).isBefore(proposed().from()));
  }

  private void post(String id) {
    Optional<Post> post = Optional.ofNullable(framework().posts().get(id));
    if (post.isEmpty()) {
      result.addViolation(unknown("post"));
      return;
    }
    Post knownPost = post.get();
    knownPost
        .agency()
        .filter(agency -> !agency.equals(proposed().agency()))
        .ifPresent(agency -> of(agency, "The role of " + knownPost.name(), knownPost.rule()));
    eligible()
        .validate(knownPost.eligibility(), knownPost.rule(), "the role of " + knownPost.name());
    validateLinkedSeats(knownPost);
  }

  /** A review can follow an older version than today's, so the post may no longer be listed. */
  private void reviewRole(HoldsReviewRole role) {
    framework()
        .register()
        .post(role.post())
        .ifPresent(
            post ->
                eligible().validate(post.eligibility(), post.rule(), "the role of " + post.name()));
  }

  /** A post holder also takes the post's seats, so their eligibility rules apply too. */
  private void validateLinkedSeats(Post post) {
    framework().bodies().values().stream()
        .map(c -> c.body())
        .forEach(
            body ->
                body.seats().stream()
                    .filter(seat -> seat.posts().contains(post.id()))
                    .forEach(seat -> eligible(body, seat)));
  }

  /** The checks specific to a member or a deputy. */
  private interface SeatCheck {
    void validate(Body body, Seat seat);
  }

  private void seat(String bodyId, String seatId, SeatCheck check) {
    Optional<Body> body = framework().body(bodyId);
    Optional<Seat> seat = body.flatMap(b -> b.seat(seatId));
    if (seat.isEmpty()) {
      result.addViolation(unknown(body.isEmpty() ? "body" : "seat"));
      return;
    }
    Body knownBody = body.orElseThrow();
    seat.get()
        .agency()
        .filter(agency -> !agency.equals(proposed().agency()))
        .ifPresent(
            agency ->
                of(
                    agency,
                    Sentence.capitalise(named(knownBody, seat.get())),
                    knownBody.ruleOf(seat.get())));
    check.validate(knownBody, seat.get());
    eligible(knownBody, seat.get());
  }

  private void of(String agency, String subject, Optional<Rule> rule) {
    result.addViolation(
        refusal(
            rule,
            "agency",
            subject
                + " is only open to staff of "
                + framework().register().agencyName(agency)
                + ".",
            "Select a person from that agency."));
  }

  private void member(Body body, Seat seat) {
    if (!seat.posts().isEmpty()) {
      requireLinkedPost(body, seat);
    } else if (full(body, seat)) {
      result.addViolation(
          refusal(
              body.ruleOf(seat),
              "seat",
              Sentence.capitalise(named(body, seat)) + " is full: " + places(seat) + ".",
              "End an existing appointment first, or enter a later start date."));
    }
  }

  private static String places(Seat seat) {
    return Plural.choose(
        seat.places(), "its only place is taken", "all " + seat.places() + " places are taken");
  }

  private void requireLinkedPost(Body body, Seat seat) {
    boolean holds =
        seat.posts().stream()
            .anyMatch(
                nomination.appointments().postsOf(proposed().person(), proposed().from())
                    ::contains);
    if (!holds) {
      result.addViolation(
          refusal(
              body.ruleOf(seat),
              "seat",
              Sentence.capitalise(named(body, seat))
                  + " is reserved for the role of "
                  + Sentence.or(
                      seat.posts().stream().map(framework().register()::postName).toList())
                  + ", which this person does not have on the start date.",
              "Select a person who has that role."));
    }
  }

  /** Returns whether others fill all the seat's places on any day of the appointment. */
  private boolean full(Body body, Seat seat) {
    List<Appointment> others =
        overlapping()
            .filter(a -> a.holding().equals(new HoldsSeat(body.id(), seat.id())))
            .filter(a -> !a.person().equals(proposed().person()))
            .toList();
    return Stream.concat(Stream.of(proposed().from()), others.stream().map(Appointment::from))
        .filter(proposed()::isActiveOn)
        .anyMatch(
            day ->
                others.stream()
                        .filter(a -> a.isActiveThroughout(day))
                        .map(Appointment::person)
                        .distinct()
                        .count()
                    >= seat.places());
  }

  private void deputy(Body body, Seat seat) {
    if (!seat.deputyAllowed()) {
      result.addViolation(
          refusal(
              body.ruleOf(seat),
              "seat",
              Sentence.capitalise(named(body, seat)) + " cannot be filled by a deputy.",
              "Appoint a member."));
    }
    boolean member =
        overlapping()
            .filter(a -> a.person().equals(proposed().person()))
            .anyMatch(
                a ->
                    a.holding().equals(new HoldsSeat(body.id(), seat.id()))
                        || (a.holding() instanceof HoldsPost post
                            && seat.posts().contains(post.post())));
    if (member) {
      result.addViolation(
          Reason.integrity("person", "A member cannot be their own deputy.")
              .withRemedy("Select a different person."));
    }
  }

  private void eligible(Body body, Seat seat) {
    eligible().validate(body.eligibility(), body.rule(), named(body, seat));
    eligible().validate(seat.eligibility(), body.ruleOf(seat), named(body, seat));
  }

  private EligibilityValidator eligible() {
    return new EligibilityValidator(nomination, result);
  }

  private static String named(Body body, Seat seat) {
    return "the place “" + seat.name() + "” on " + body.name();
  }

  static Reason refusal(Optional<Rule> rule, String field, String message, String remedy) {
    return new Reason(Reason.Kind.RULE, message, Optional.of(remedy), rule, Optional.of(field));
  }
}
