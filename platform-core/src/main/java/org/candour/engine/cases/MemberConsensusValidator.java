package org.candour.engine.cases;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.domain.body.Attendee;
import org.candour.domain.framework.Constitution;
import org.candour.domain.journal.DecisionEvent.MemberAgreed;
import org.candour.domain.journal.Sitting;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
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
import org.candour.engine.participants.AccessRecord;
import org.candour.engine.participants.MemberResponses;
import org.candour.engine.participants.MemberSeating;
import org.candour.engine.validation.ValidationResult;

/**
 * Validates that a body's members have individually agreed to something outside a meeting. They are
 * treated as if everyone who agreed were present and had voted in favour, with no chair.
 *
 * @param members the members who agreed
 * @param rule the rule that assigns the matter to the body
 * @param responses every response, if the policy asks for them. Those who chose otherwise then
 *     count as present and voting against
 */
record MemberConsensusValidator(
    CaseContext context,
    Owner.OfBody body,
    Optional<String> business,
    Set<PersonId> members,
    Rule rule,
    Optional<MemberResponses> responses) {
  /** Creates a validator that counts only those who agreed. */
  MemberConsensusValidator(
      CaseContext context,
      Owner.OfBody body,
      Optional<String> business,
      Set<PersonId> members,
      Rule rule) {
    this(context, body, business, members, rule, Optional.empty());
  }

  /** Validates the outcome of a step for which the policy asks every member to respond. */
  static void validateOutcome(
      MemberResponses responses,
      Step step,
      String outcome,
      CaseContext context,
      ValidationResult result) {
    Owner.OfBody body = (Owner.OfBody) step.owner();
    Optional<String> business =
        step instanceof Step.Decision decision
            ? decision.businessIn(context.assessment().facts())
            : Optional.empty();
    context.checkJointAct(
        body,
        step,
        result,
        () ->
            new MemberConsensusValidator(
                context,
                body,
                business,
                responses.inFavourOf(outcome),
                step.rule(),
                Optional.of(responses)));
  }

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
        && !responses
            .map(all -> all.awaited().isEmpty())
            .orElseGet(() -> allFilledSeatsAgreed(sitting))) {
      result.addViolation(
          of(
              Optional.empty(),
              notEnough()
                  + " The number of members needed is not set in the policy, so all must "
                  + (responses.isPresent() ? "respond." : "agree.")));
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
    boolean unopposed =
        !members.isEmpty()
            && sitting.present().stream()
                .filter(member -> member.terms().votes())
                .allMatch(member -> members.contains(member.person()));
    boolean carried =
        votes.state() == VoteVerdict.State.CARRIED
            || (votes.state() == VoteVerdict.State.NOT_SET && unopposed);
    if (!carried) {
      result.addViolation(of(constitution.votingRule(), notEnough() + " " + votes.message()));
    } else {
      List<String> against = seats(sitting, false);
      result.note(
          Optional.of(rule),
          "Agreed individually, without a meeting, by: "
              + Sentence.and(seats(sitting, true))
              + (against.isEmpty() ? "" : ". Not agreed by: " + Sentence.and(against)));
    }
  }

  private List<String> seats(Sitting sitting, boolean inFavour) {
    return sitting.present().stream()
        .filter(member -> members.contains(member.person()) == inFavour)
        .map(Attendee::shownAs)
        .distinct()
        .toList();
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

  /** Builds a notional sitting of the members who count, in the seats they hold for this case. */
  private Sitting notionalSitting(Constitution constitution) {
    MemberSeating seating =
        new MemberSeating(
            context.framework().register(),
            constitution.body(),
            context.authority(),
            context.assessment().facts());
    Set<PersonId> counted =
        new HashSet<>(responses.map(all -> all.latest().keySet()).orElse(members));
    counted.removeAll(AccessRecord.of(context.caseFile().journal()).conflicts().keySet());
    List<Attendee> present = seating.of(counted);
    List<Vote> votes =
        present.stream()
            .map(
                attendee ->
                    new Vote(
                        attendee.person(),
                        attendee.seat().orElse(""),
                        members.contains(attendee.person()) ? Ballot.AYE : Ballot.NO))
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
        seating.filled(),
        Set.of());
  }

  /**
   * Returns the members whose latest agreement matches this one.
   *
   * @param since only agreements after this sequence number count
   */
  static Set<PersonId> to(MemberAgreed event, long since, CaseContext context, CaseFile caseFile) {
    return latestAgreements(event, since, context, caseFile).entrySet().stream()
        .filter(agreement -> isSame(agreement.getValue(), event))
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  /**
   * Returns each member's latest agreement on the matter, so that a member who changed their mind
   * counts once.
   */
  static Map<PersonId, MemberAgreed> latestAgreements(
      MemberAgreed asked, long since, CaseContext context, CaseFile caseFile) {
    Map<PersonId, MemberAgreed> last = new HashMap<>();
    caseFile
        .journal()
        .asOf(context.assessment().knownAt())
        .active()
        .filter(known -> known.sequence() > since)
        .forEach(
            known -> {
              if (known.event() instanceof MemberAgreed agreed && isAbout(agreed, asked)) {
                last.put(known.entry().metadata().by().person(), agreed);
              }
            });
    return last;
  }

  private static boolean isAbout(MemberAgreed agreed, MemberAgreed other) {
    return agreed.review().equals(other.review())
        && agreed.step().equals(other.step())
        && agreed.act() == other.act()
        && (agreed.act() != MemberAgreed.Act.EXTEND || agreed.to().equals(other.to()));
  }

  static boolean isSame(MemberAgreed agreed, MemberAgreed other) {
    return agreed.withAnswers(other.answers()).equals(other);
  }
}
