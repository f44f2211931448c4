package org.candour.engine.cases;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.candour.domain.framework.FactUse;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.PartialDate;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.family.Deaths;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.family.SubjectFields;

/**
 * Builds the entries that record a subject's death, or withdraw it: their family details, then any
 * facts that must agree. The entries are dated when the death became known.
 *
 * @param framework the version that the case follows
 */
public record DeathEntries(Framework framework, Assessment assessment, List<JournalEntry> journal) {
  public static final String MEMBER = "member";
  public static final String KIND = "kind";

  /** Returns the answers to choose between, if the policy has several that mean a death. */
  public List<Option> kinds() {
    return asked(Meaning.SUBJECT_DIED)
        .filter(fact -> fact.yesAnswers().size() > 1)
        .flatMap(
            fact ->
                fact.options().stream()
                    .filter(option -> fact.yesAnswers().contains(new Value.Choice(option.id()))))
        .distinct()
        .toList();
  }

  /** Explains why a death cannot be recorded; empty if it can. */
  public Optional<Reason> refusal(
      String member, Optional<Value> date, Optional<String> kind, EventTime known) {
    Optional<FamilyMember> subject = subject(member);
    if (subject.isEmpty()) {
      return Optional.of(
          Reason.input(MEMBER, "Select a subject of the review.")
              .withRemedy("For a relative, change their family details."));
    }
    List<String> kinds = kinds().stream().map(Option::id).toList();
    if (!kind.map(kinds::contains).orElse(kinds.isEmpty())) {
      return Optional.of(
          Reason.input(
              KIND,
              kinds.isEmpty()
                  ? "The policy does not ask what kind of death it was."
                  : "Select one of the policy’s kinds of death."));
    }
    Optional<PartialDate> died = date.or(subject.get()::diedOn).flatMap(Value::knownDay);
    PartialDate knownOn = PartialDate.of(known.day());
    if (died.filter(knownOn::isBefore).isPresent()) {
      return Optional.of(
          Reason.input(
              FamilyFields.DIED_ON,
              "The date of death cannot be after the day on which it became known."));
    }
    return subject
        .get()
        .born()
        .flatMap(Value::knownDay)
        .filter(died.orElse(knownOn)::isBefore)
        .map(
            born ->
                Reason.input(FamilyFields.DIED_ON, "The death cannot be before the date of birth.")
                    .withRemedy(
                        "If their date of birth is wrong, or is a due date, change it first."));
  }

  /** Returns the entries for a death. Without a date, any that is already recorded stays. */
  public List<JournalEvent> record(String member, Optional<Value> date, Optional<String> kind) {
    Value day =
        date.or(() -> subject(member).flatMap(FamilyMember::diedOn)).orElseGet(Value.NotKnown::new);
    Map<String, Value> facts = new HashMap<>();
    for (Field fact : asked(Meaning.SUBJECT_DIED).toList()) {
      List<Value> answers = fact.yesAnswers();
      Optional<Value> answer =
          answers.size() == 1
              ? Optional.of(answers.get(0))
              : kind.<Value>map(Value.Choice::new).filter(answers::contains);
      answer.ifPresent(yes -> facts.put(fact.id(), yes));
    }
    asked(Meaning.SUBJECT_DEATH)
        .forEach(
            fact ->
                facts.put(fact.id(), fact.validate(day).isEmpty() ? day : new Value.NotKnown()));
    return entries(
        new FamilyEvent.FamilyMemberChanged(
            member, Map.of(FamilyFields.STATUS, Deaths.DIED, FamilyFields.DIED_ON, day)),
        facts);
  }

  /** Explains why there is no death to withdraw; empty if there is one. */
  public Optional<Reason> withdrawalRefusal(String member) {
    return subject(member).filter(FamilyMember::hasDied).isPresent()
        ? Optional.empty()
        : Optional.of(Reason.input(MEMBER, "Select a subject whose death is recorded."));
  }

  public List<JournalEvent> withdraw(String member) {
    FamilyEvent details = new FamilyEvent.FamilyMemberChanged(member, Deaths.WITHDRAWAL);
    Facts left = factsAfter(details);
    Map<String, Value> facts = new HashMap<>();
    for (Field fact : framework.facts().values()) {
      if (fact.meaning() == Meaning.SUBJECT_DEATH) {
        facts.put(fact.id(), new Value.NotKnown());
      } else if (fact.meaning() == Meaning.SUBJECT_DIED
          && fact.yesAnswers().contains(left.of(fact.id()))) {
        facts.put(fact.id(), answerIfAlive(fact));
      }
    }
    return entries(details, facts);
  }

  /** Where several answers describe a living person, none is assumed. */
  private static Value answerIfAlive(Field fact) {
    if (fact.kind() == FieldKind.YES_NO) {
      return new Value.YesNo(false);
    }
    List<Value> others =
        fact.options().stream()
            .<Value>map(option -> new Value.Choice(option.id()))
            .filter(answer -> !fact.yesAnswers().contains(answer))
            .toList();
    return others.size() == 1 ? others.get(0) : new Value.NotKnown();
  }

  /** Leaves out the facts that already follow from the details. */
  private List<JournalEvent> entries(FamilyEvent details, Map<String, Value> facts) {
    Facts implied = factsAfter(details);
    Map<String, Value> changed = new HashMap<>(facts);
    changed.entrySet().removeIf(fact -> fact.getValue().equals(implied.of(fact.getKey())));
    if (changed.isEmpty()) {
      return List.of(details);
    }
    return List.of(
        details,
        details.member().equals(Facts.FIRST_SUBJECT)
            ? new ReviewEvent.FactsRecorded(changed)
            : new FamilyEvent.SubjectRecorded(details.member(), changed));
  }

  private Facts factsAfter(FamilyEvent details) {
    return new SubjectFields(framework)
        .withSubjects(assessment.facts(), Family.of(journal, Instant.MAX).after(details))
        .bySubject()
        .getOrDefault(details.member(), Facts.none());
  }

  private Optional<FamilyMember> subject(String member) {
    return Family.of(journal, Instant.MAX)
        .withFacts(assessment.facts(), framework)
        .subjects()
        .stream()
        .filter(subject -> subject.id().equals(member) && assessment.matter().isEmpty())
        .findFirst();
  }

  /** A policy may ask one question about a child and another about an adult. */
  private Stream<Field> asked(Meaning meaning) {
    List<Field> all =
        framework.facts().values().stream().filter(fact -> fact.meaning() == meaning).toList();
    List<Field> ofReviews =
        new SubjectFields(framework)
            .askedBy(assessment.reviews().stream().map(ReviewStatus::type).toList());
    if (all.stream().anyMatch(ofReviews::contains)) {
      return all.stream().filter(ofReviews::contains);
    }
    Set<String> foreign =
        meaning.isBuiltIn() ? FactUse.foreignTo(assessment.types(), framework) : Set.of();
    return all.stream()
        .filter(
            fact ->
                (all.size() == 1 && !foreign.contains(fact.id()))
                    || !(assessment.facts().of(fact.id()) instanceof Value.NotKnown));
  }

  /** Whether the rest of a proposal leaves the case's facts in agreement with these details. */
  static boolean agreesWithFacts(FamilyEvent details, CaseContext context) {
    Facts facts = context.assessment().facts();
    for (JournalEvent event : context.proposal().events()) {
      if (event instanceof ReviewEvent.FactsRecorded) {
        facts = facts.with(event.answers());
      }
    }
    return Deaths.isRecordedBy(details)
        ? !Deaths.saysAlive(facts)
        : Deaths.isWithdrawnBy(details) && !facts.isYes(Meaning.SUBJECT_DIED);
  }
}
