package org.candour.engine.meetings;

import java.time.Instant;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.body.Attendee;
import org.candour.domain.body.ChairTurn;
import org.candour.domain.body.SeatResolver;
import org.candour.domain.criteria.Facts;
import org.candour.domain.framework.Constitution;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.BusinessEvent;
import org.candour.domain.journal.Sitting;
import org.candour.domain.quorum.vote.Ballot;
import org.candour.domain.quorum.vote.CastingVote;
import org.candour.domain.quorum.vote.Poll;
import org.candour.domain.quorum.vote.Vote;
import org.candour.domain.quorum.vote.VoteVerdict;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.decisions.ChairRules;
import org.candour.engine.decisions.QuorumRules;
import org.candour.engine.validation.KnownEntry;

/**
 * Who takes part in an item of ordinary business at an instant, and whether they can decide it.
 * There is no case, so only seats without a condition are taken.
 *
 * @param rules the body's rules for the item's kind of business
 */
public record BusinessSitting(
    Constitution rules, Optional<String> business, Sitting sitting, ChairRules chair) {

  /** Reads the attendance at an instant. The meeting must exist. */
  public static BusinessSitting of(
      BodyFile bodyFile, MeetingStatus meeting, BusinessItem item, Instant at) {
    Optional<KnownEntry> closed =
        item.entries().stream()
            .filter(known -> known.isActive() && known.event() instanceof BusinessEvent.ItemClosed)
            .findFirst();
    return of(bodyFile, meeting, item, at, closed);
  }

  /** The same, ignoring any conflict of interest that was declared after an entry. */
  static BusinessSitting of(
      BodyFile bodyFile,
      MeetingStatus meeting,
      BusinessItem item,
      Instant at,
      Optional<KnownEntry> taken) {
    Set<PersonId> aside = new HashSet<>(item.interests());
    item.caseId()
        .map(id -> bodyFile.conflicted(meeting.meeting(), id, taken))
        .ifPresent(aside::addAll);
    return of(bodyFile, meeting, item.id(), item.details().business(), aside, at);
  }

  /** Reads the attendance at an instant under the body's general rules, for no particular item. */
  public static BusinessSitting general(BodyFile bodyFile, MeetingStatus meeting, Instant at) {
    return of(bodyFile, meeting, "", Optional.empty(), Set.of(), at);
  }

  private static BusinessSitting of(
      BodyFile bodyFile,
      MeetingStatus meeting,
      String item,
      Optional<String> business,
      Set<PersonId> aside,
      Instant at) {
    LocalDate day = meeting.startsAt().day();
    Framework framework = bodyFile.frameworks().on(day).orElseThrow();
    Constitution rules = rules(bodyFile, meeting).on(business);
    Presence presence = Presence.of(meeting.meeting(), bodyFile.journal(), at);
    MeetingSeats seats =
        new MeetingSeats(framework.register(), rules.body(), bodyFile.appointments(), day);
    Map<Boolean, List<Attendee>> withdrawn =
        presence.present().stream()
            .flatMap(arrived -> seats.forCase(arrived, Facts.none()).stream())
            .collect(Collectors.partitioningBy(attendee -> aside.contains(attendee.person())));
    List<Attendee> out = withdrawn.getOrDefault(true, List.of());
    Sitting sitting =
        new Sitting(
            bodyFile.body(),
            meeting.meeting(),
            item,
            bodyFile.journal().size(),
            "",
            presence.chair(),
            withdrawn.getOrDefault(false, List.of()),
            List.of(),
            (int) out.stream().map(Attendee::person).distinct().count(),
            new SeatResolver(framework.register(), rules.body(), bodyFile.appointments())
                .filled(day, Facts.none()),
            out.stream().flatMap(ChairTurn::of).collect(Collectors.toSet()));
    return new BusinessSitting(
        rules,
        business,
        sitting,
        ChairRules.of(rules, sitting, Facts.none(), day, framework.register()));
  }

  /** Returns the body's general rules on the day of a meeting. */
  public static Constitution rules(BodyFile bodyFile, MeetingStatus meeting) {
    return bodyFile
        .frameworks()
        .on(meeting.startsAt().day())
        .map(framework -> framework.bodies().get(bodyFile.body()))
        .orElseThrow();
  }

  public QuorumRules.QuorumResult quorum() {
    return new QuorumRules(rules).evaluate(sitting, Facts.none());
  }

  /** Returns why no vote can be taken: the meeting is not quorate or not properly chaired. */
  public List<Reason> obstacles() {
    QuorumRules.QuorumResult quorum = quorum();
    return Stream.concat(
            quorum.verdict().allows() ? Stream.empty() : Stream.of(quorum.reason()),
            chair.against(sitting).stream())
        .toList();
  }

  public VoteVerdict count(List<Vote> votes) {
    return count(rules, business, sitting.voting(votes));
  }

  /** Counts the votes of a sitting under a body's rules for a kind of business. */
  public static VoteVerdict count(Constitution rules, Optional<String> business, Sitting sitting) {
    return rules
        .on(business)
        .voting()
        .evaluate(
            new Poll(
                rules.body().seatsFor(Facts.none()),
                sitting.present(),
                sitting.votes(),
                sitting.chair(),
                business,
                Facts.none()));
  }

  /** Returns whether the policy has a voting rule. Without one the chair declares the result. */
  public boolean hasVotingRule() {
    return count(List.of()).state() != VoteVerdict.State.NOT_SET;
  }

  /** Returns those who may vote, each once, in a seat that gives them a vote. */
  public List<Attendee> voters() {
    Map<PersonId, Attendee> voters = new LinkedHashMap<>();
    for (Attendee attendee : sitting.present()) {
      attendee
          .seat()
          .map(seat -> new Vote(attendee.person(), seat, Ballot.AYE))
          .filter(vote -> count(List.of(vote)).refused().isEmpty())
          .ifPresent(vote -> voters.putIfAbsent(attendee.person(), attendee));
    }
    return List.copyOf(voters.values());
  }

  /** Returns the chair, if they have a second vote on a tie. */
  public Optional<PersonId> castingVoter() {
    return rules.voting() instanceof CastingVote casting
            && casting.givesSecondVote(business, Facts.none())
        ? sitting.chairing().stream().map(Attendee::person).findFirst()
        : Optional.empty();
  }
}
