package org.candour.engine.cases;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.domain.body.Attendee;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.body.SeatResolver;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.framework.Constitution;
import org.candour.domain.journal.DecisionEvent.Agreed;
import org.candour.domain.journal.Sitting;
import org.candour.domain.pathway.Owner;
import org.candour.domain.quorum.QuorumVerdict;
import org.candour.domain.quorum.vote.Ballot;
import org.candour.domain.quorum.vote.Poll;
import org.candour.domain.quorum.vote.Vote;
import org.candour.domain.quorum.vote.VoteVerdict;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Rule;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.decisions.QuorumRules;
import org.candour.engine.validation.ValidationResult;

/**
 * Validates that a body's members have individually agreed to something outside a meeting. They are
 * treated as if everyone who agreed were present and had voted in favour, with no chair.
 *
 * @param members the members who agreed
 * @param rule the rule that assigns the matter to the body
 */
record MemberConsensusValidator(
    CaseContext context,
    Owner.OfBody body,
    Optional<String> business,
    Set<PersonId> members,
    Rule rule) {
  void validate(ValidationResult result) {
    Constitution whole = context.framework().bodies().get(body.body());
    if (whole == null) {
      return;
    }
    Constitution constitution = whole.on(business);
    Sitting sitting = notionalSitting(constitution);
    QuorumRules.QuorumResult quorum =
        new QuorumRules(constitution).evaluate(sitting, context.assessment().facts());
    if (quorum.verdict().state() == QuorumVerdict.State.NOT_QUORATE) {
      result.addViolation(
          of(constitution.quorumRule(), notEnough() + " " + quorum.verdict().message()));
    } else if (quorum.verdict().state() == QuorumVerdict.State.NOT_SET
        && !allFilledSeatsAgreed(sitting)) {
      result.addViolation(
          of(
              Optional.empty(),
              notEnough()
                  + " The number of members needed is not set in the policy, so all must agree."));
    } else {
      checkVotes(constitution, sitting, result);
    }
  }

  private void checkVotes(Constitution constitution, Sitting sitting, ValidationResult result) {
    VoteVerdict votes =
        constitution
            .voting()
            .evaluate(
                new Poll(
                    constitution.body().seatsFor(context.assessment().facts()),
                    sitting.present(),
                    sitting.votes(),
                    Optional.empty(),
                    business,
                    context.assessment().facts()));
    if (votes.state() == VoteVerdict.State.NOT_CARRIED) {
      result.addViolation(of(constitution.votingRule(), notEnough() + " " + votes.message()));
    } else {
      List<String> seats = sitting.present().stream().map(Attendee::shownAs).distinct().toList();
      result.note(
          Optional.of(rule), "Agreed individually, without a meeting, by: " + Sentence.and(seats));
    }
  }

  private String notEnough() {
    return "This needs the agreement of "
        + body.displayText()
        + ", and not enough members have agreed.";
  }

  /** Always refuses, whatever the rule's enforcement level: one member cannot act for a body. */
  private Reason of(Optional<Rule> foundRule, String message) {
    return Reason.of(foundRule.orElse(rule).at(Enforcement.REFUSE), "attendance", message)
        .withRemedy(
            "Ask each member to agree, or hold a meeting. If the group has already agreed,"
                + " the business unit can record it as a past event.");
  }

  /** Returns whether every filled seat has agreed. */
  private static boolean allFilledSeatsAgreed(Sitting sitting) {
    Set<Optional<String>> seats =
        sitting.present().stream().map(Attendee::seat).collect(Collectors.toSet());
    return !seats.isEmpty()
        && sitting.filled().entrySet().stream()
            .filter(seat -> seat.getValue() > 0)
            .allMatch(seat -> seats.contains(Optional.of(seat.getKey())));
  }

  /** Builds a notional sitting of the members who agreed, in the seats they hold for this case. */
  private Sitting notionalSitting(Constitution constitution) {
    LocalDate day = context.authority().day();
    Appointments appointments = context.authority().appointments();
    SeatResolver seating =
        new SeatResolver(context.framework().register(), constitution.body(), appointments);
    List<Attendee> present = new ArrayList<>();
    for (PersonId person : members) {
      seating
          .of(person, "This person", day, context.assessment().facts())
          .offers()
          .forEach(
              offer ->
                  present.add(
                      offer.toAttendee(
                          appointments.postsOf(person, day),
                          MeetingMode.IN_ROOM,
                          offer.seat().name(),
                          context.framework().register())));
    }
    List<Vote> votes =
        present.stream()
            .map(attendee -> new Vote(attendee.person(), attendee.seat().orElse(""), Ballot.AYE))
            .toList();
    return new Sitting(
        body.body(),
        "",
        "",
        0,
        "",
        Optional.empty(),
        present,
        votes,
        0,
        seating.filled(day, context.assessment().facts()),
        Set.of());
  }

  /**
   * Returns the members whose latest agreement matches this one.
   *
   * @param since only agreements after this sequence number count
   */
  static Set<PersonId> to(Agreed event, long since, CaseContext context, CaseFile caseFile) {
    return latestAgreements(event, since, context, caseFile).entrySet().stream()
        .filter(agreement -> isSame(agreement.getValue(), event))
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  /**
   * Returns each member's latest agreement on the matter, so that a member who changed their mind
   * counts once.
   */
  static Map<PersonId, Agreed> latestAgreements(
      Agreed asked, long since, CaseContext context, CaseFile caseFile) {
    Map<PersonId, Agreed> last = new HashMap<>();
    caseFile
        .journal()
        .asOf(context.assessment().knownAt())
        .active()
        .filter(known -> known.sequence() > since)
        .forEach(
            known -> {
              if (known.event() instanceof Agreed agreed && isAbout(agreed, asked)) {
                last.put(known.entry().metadata().by().person(), agreed);
              }
            });
    return last;
  }

  private static boolean isAbout(Agreed agreed, Agreed other) {
    return agreed.review().equals(other.review())
        && agreed.step().equals(other.step())
        && agreed.act() == other.act()
        && (agreed.act() != Agreed.Act.EXTEND || agreed.to().equals(other.to()));
  }

  static boolean isSame(Agreed agreed, Agreed other) {
    return agreed.withAnswers(other.answers()).equals(other);
  }
}
