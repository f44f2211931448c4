package org.candour.engine.participants;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.domain.body.Attendee;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.DecisionEvent.MemberAgreed;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.StepEvent;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.SkipReason;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.CaseJournalIndex;
import org.candour.engine.assessment.ReviewJournalIndex;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * The responses that count towards a step that a body takes without a meeting: each member's latest
 * since the step was last taken or reopened, unless they have left or have a conflict of interest.
 *
 * @param latest the responses by member, oldest first
 * @param excluded the people to whom the case is closed
 */
public record MemberResponses(
    Map<PersonId, MemberAgreed> latest, MemberSeating seating, Set<PersonId> excluded) {
  /**
   * Returns the responses for an event's step; empty unless the policy asks its members for them.
   */
  public static Optional<MemberResponses> of(
      CaseFile caseFile, Assessment assessment, StepEvent event) {
    return assessment
        .review(event.review())
        .flatMap(
            review ->
                review
                    .step(event.step())
                    .flatMap(status -> of(caseFile, assessment, review, status)));
  }

  /** Returns the responses for a step; empty unless the policy asks its members for them. */
  public static Optional<MemberResponses> of(
      CaseFile caseFile, Assessment assessment, ReviewStatus review, StepStatus status) {
    if (!status.asksMembers() || !(status.step().owner() instanceof Owner.OfBody owner)) {
      return Optional.empty();
    }
    Framework framework = caseFile.frameworks().version(review.version()).orElseThrow();
    MemberSeating seating =
        new MemberSeating(
            framework.register(),
            framework.body(owner.body()).orElseThrow(),
            caseFile.authorityAt(assessment.about()),
            assessment.facts());
    Journal journal = caseFile.journal().asOf(assessment.knownAt());
    long since = lastOutcome(journal, review.review(), status.step());
    List<KnownEntry> entries =
        new CaseJournalIndex(assessment.knownAt(), caseFile)
            .review(review.review())
            .map(index -> index.reopened(review.type()).of(status.step().id()))
            .orElse(List.of());
    Map<PersonId, MemberAgreed> latest = new LinkedHashMap<>();
    for (KnownEntry known : entries) {
      if (known.sequence() > since
          && known.event() instanceof MemberAgreed agreed
          && isResponse(agreed)) {
        PersonId member = known.entry().metadata().by().person();
        latest.remove(member);
        latest.put(member, agreed);
      }
    }
    Set<PersonId> excluded = AccessRecord.of(journal).excluded().keySet();
    latest.keySet().removeAll(excluded);
    latest.keySet().retainAll(seating.of(latest.keySet()).stream().map(Attendee::person).toList());
    return Optional.of(new MemberResponses(latest, seating, excluded));
  }

  /** Whether an agreement is to the step's own outcome, rather than an extension or settlement. */
  public static boolean isResponse(MemberAgreed agreed) {
    return agreed.act() == MemberAgreed.Act.DECIDE || agreed.act() == MemberAgreed.Act.ENDORSE;
  }

  /**
   * Returns the sequence number of the last outcome of a step, or of the decision that it answers,
   * even if that was withdrawn. Earlier responses are spent.
   */
  public static long lastOutcome(List<JournalEntry> journal, String review, Step step) {
    List<String> steps =
        step instanceof Step.Endorsement endorsement
            ? List.of(step.id(), endorsement.of())
            : List.of(step.id());
    return journal.stream()
        .filter(
            entry ->
                entry.effective()
                    && entry.event() instanceof StepEvent event
                    && event.review().equals(review)
                    && steps.contains(event.step())
                    && ReviewJournalIndex.outcomeOf(event).isPresent())
        .mapToLong(JournalEntry::sequence)
        .max()
        .orElse(0);
  }

  /**
   * Returns the acts of the body that a member's agreement may complete, its own first. A response
   * against an option can complete that option's quorum.
   */
  public static List<JournalEvent> completedBy(
      MemberAgreed agreed, PersonId member, CaseFile caseFile, Assessment assessment) {
    Map<String, MemberAgreed> byOutcome = new LinkedHashMap<>(Map.of(agreed.to(), agreed));
    List<MemberAgreed> others =
        of(caseFile, assessment, agreed).filter(responses -> isResponse(agreed)).stream()
            .flatMap(responses -> responses.latest().entrySet().stream())
            .filter(response -> !response.getKey().equals(member))
            .map(Map.Entry::getValue)
            .toList();
    others.stream()
        .filter(other -> !other.to().equals(agreed.to()))
        .forEach(other -> byOutcome.put(other.to(), other));
    return byOutcome.values().stream()
        .flatMap(
            choice ->
                choice
                    .agreedEvent()
                    .map(act -> act.withAnswers(answersOf(choice, others)))
                    .stream())
        .toList();
  }

  /** A reason for skipping work counts whichever of the members in favour gave it. */
  private static Map<String, Value> answersOf(MemberAgreed choice, List<MemberAgreed> others) {
    Map<String, Value> answers = new HashMap<>();
    others.stream()
        .filter(other -> other.to().equals(choice.to()))
        .flatMap(other -> other.answers().entrySet().stream())
        .filter(answer -> SkipReason.stepOf(answer.getKey()).isPresent())
        .filter(answer -> answer.getValue() instanceof Value.Text)
        .forEach(answer -> answers.put(answer.getKey(), answer.getValue()));
    answers.putAll(choice.answers());
    return answers;
  }

  public Set<PersonId> inFavourOf(String outcome) {
    return latest.entrySet().stream()
        .filter(response -> response.getValue().to().equals(outcome))
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  /** Returns the members who count or vote, and for whose seat a response is still to come. */
  public List<PersonId> awaited() {
    Authority authority = seating.authority();
    List<PersonId> others =
        authority
            .people()
            .filter(person -> !excluded.contains(person) && !latest.containsKey(person))
            .toList();
    Map<String, Integer> unanswered = new HashMap<>(seating.filled());
    seating
        .of(latest.keySet())
        .forEach(member -> unanswered.merge(member.seat().orElseThrow(), -1, Integer::sum));
    return seating.of(others).stream()
        .filter(
            member ->
                member.terms().countsOrVotes()
                    && unanswered.getOrDefault(member.seat().orElseThrow(), 0) > 0)
        .map(Attendee::person)
        .distinct()
        .toList();
  }
}
