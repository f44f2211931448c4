package org.candour.application.cases.referral;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.cases.family.SubjectStorage;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.framework.FactUse;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.family.SubjectFields;
import org.candour.engine.protections.PersonWarnings;

/**
 * Merges a referral's account of a person, and of their incident, into the case's. Blank details
 * are filled, and another name becomes an alias. Where both have an answer, the case's stays unless
 * the user replaces it.
 *
 * @param framework the version that the case follows
 * @param warned whether the case, or the user, hides anyone's address
 */
public record PersonMerge(
    Framework framework,
    Assessment assessment,
    FamilyMember held,
    SentReferral sent,
    FamilyMember referred,
    boolean warned) {

  /** Names the choice to make a relative a subject, as the referral does. */
  public static final String AS_SUBJECT = "as-subject";

  /** A death is recorded on its own page, which asks when it became known. */
  private static final Set<Meaning> FACTS =
      Set.of(
          Meaning.SUBJECT_BIRTH,
          Meaning.SUBJECT_ADDRESS,
          Meaning.SUBJECT_POSTCODE,
          Meaning.SUBJECT_NHS_NUMBER,
          Meaning.SUBJECT_SEX,
          Meaning.SUBJECT_ETHNICITY,
          Meaning.SUBJECT_DISABILITY,
          Meaning.SUBJECT_HARMED,
          Meaning.SUBJECT_DETAIL,
          Meaning.INCIDENT_DATE,
          Meaning.UNKNOWN);

  private static final Set<String> DETAILS =
      Set.of(
          FamilyFields.BORN,
          FamilyFields.HOUSEHOLD,
          FamilyFields.ADDRESS,
          FamilyFields.SEX,
          FamilyFields.ETHNICITY,
          FamilyFields.DISABILITY,
          FamilyFields.NOTE);

  /** A question that the case and the referral answer differently. */
  public record Conflict(String id, String label, String held, String referred) {}

  private record Difference(Field field, boolean isFact, Value held, Value referred) {
    String id() {
      return (isFact ? "fact-" : "") + field.id();
    }

    boolean isBlank() {
      return held instanceof Value.NotKnown;
    }
  }

  public List<Conflict> conflicts() {
    List<Conflict> conflicts = new ArrayList<>();
    for (Difference each : differences()) {
      if (!each.isBlank()) {
        Field field = each.field();
        conflicts.add(
            new Conflict(
                each.id(),
                field.label(),
                field.displayText(each.held()),
                field.displayText(each.referred())));
      }
    }
    if (heldFacts().isEmpty() && sent.family().isAnySubject(referred)) {
      conflicts.add(new Conflict(AS_SUBJECT, "A subject of the review", "No", "Yes"));
    }
    return conflicts;
  }

  /** Returns the entries, given the conflicts in which the referral's answer is to be used. */
  List<JournalEvent> events(Collection<String> replacing) {
    Map<String, Value> details = new HashMap<>();
    Map<String, Value> facts = new HashMap<>();
    for (Difference each : differences()) {
      if (each.isBlank() || replacing.contains(each.id())) {
        (each.isFact() ? facts : details).put(each.field().id(), each.referred());
      }
    }
    addNames(details, facts);
    if (referred.isUnborn() && details.containsKey(FamilyFields.BORN)) {
      details.put(FamilyFields.STATUS, referred.details().get(FamilyFields.STATUS));
    }
    if (referred.doNotContact()) {
      details.put(FamilyFields.DO_NOT_CONTACT, new Value.YesNo(true));
    }
    PersonWarnings warnings = PersonWarnings.NONE.after(referred.details());
    warnings
        .answer()
        .filter(hide -> warnings.any())
        .ifPresent(hide -> details.put(FamilyFields.HIDE_ADDRESS, new Value.YesNo(hide)));
    return Stream.of(
            new FamilyEvent.FamilyMemberChanged(held.id(), details),
            SubjectStorage.eventFor(held, facts))
        .filter(event -> !event.answers().isEmpty())
        .toList();
  }

  private boolean isNamedInFacts() {
    return SubjectStorage.isNamedInCaseDetails(held);
  }

  private Optional<Facts> heldFacts() {
    return Optional.ofNullable(assessment.facts().statedBySubject().get(held.id()));
  }

  private List<ReviewType> types() {
    return assessment.types();
  }

  private List<Difference> differences() {
    List<Difference> all = new ArrayList<>();
    for (Field detail :
        isNamedInFacts()
            ? FamilyFields.ofSubject(framework, types(), assessment.facts())
            : FamilyFields.ofRelative(List.of())) {
      if (DETAILS.contains(detail.id()) && !FamilyFields.BEFORE_BIRTH.contains(detail)) {
        all.add(
            new Difference(
                detail,
                false,
                new Facts(held.details()).of(detail.id()),
                referredDetail(detail.id())));
      }
    }
    SubjectFields fields = new SubjectFields(framework);
    List<Field> own = fields.askedBy(types());
    Facts given = sent.facts().statedBySubject().getOrDefault(referred.id(), Facts.none());
    for (Field fact : framework.facts().values()) {
      if (fact.kind() == FieldKind.NARRATIVE) {
        continue;
      }
      if (isOfIncident(fact) && (isNamedInFacts() || fields.all().contains(fact))) {
        heldFacts()
            .ifPresent(
                facts ->
                    all.add(new Difference(fact, true, facts.of(fact.id()), givenForThem(fact))));
      } else if (FACTS.contains(fact.meaning())
          && (own.contains(fact) || (isNamedInFacts() && !fields.all().contains(fact)))) {
        Value value =
            FamilyFields.detailFor(fact.meaning())
                .map(this::referredDetail)
                .filter(detail -> fact.validate(detail).isEmpty())
                .orElse(given.of(fact.id()));
        heldFacts()
            .ifPresent(facts -> all.add(new Difference(fact, true, facts.of(fact.id()), value)));
      }
    }
    return all.stream().filter(this::isMergeable).toList();
  }

  /**
   * The date of a notice is not taken from a referral, because it would complete or move a duty.
   */
  private boolean isOfIncident(Field fact) {
    return (fact.meaning() == Meaning.OTHER || fact.meaning() == Meaning.OTHER_AREA)
        && framework.reviews().values().stream()
            .flatMap(type -> type.steps().stream())
            .noneMatch(
                step ->
                    step instanceof Step.Obligation duty
                        && duty.doneOn().equals(Optional.of(fact.id())));
  }

  /** Leaves out what they share with the person referred, so that it is asked once. */
  private Value givenForThem(Field fact) {
    return sent.people().stream()
        .filter(person -> person.id().equals(referred.id()))
        .flatMap(person -> person.facts().stream())
        .findFirst()
        .map(facts -> new Facts(facts).of(fact.id()))
        .orElseGet(Value.NotKnown::new);
  }

  /** A due date says nothing once a date of birth is recorded. */
  private Value referredDetail(String id) {
    boolean outdated =
        id.equals(FamilyFields.BORN)
            && referred.isUnborn()
            && (isNamedInFacts() || held.born().isPresent());
    return outdated ? new Value.NotKnown() : new Facts(referred.details()).of(id);
  }

  private boolean isMergeable(Difference each) {
    Field field = each.field();
    boolean isAddress =
        each.isFact() ? field.meaning().locatesSubject() : field.id().equals(FamilyFields.ADDRESS);
    return !(each.referred() instanceof Value.NotKnown || each.held() instanceof Value.Erased)
        && field.validate(each.referred()).isEmpty()
        && !field.displayText(each.held()).equalsIgnoreCase(field.displayText(each.referred()))
        && !(isAddress && mayLiveWithSomeoneAtRisk(sent, referred, warned));
  }

  /** The case may not link them to that person, and would then give agencies the address. */
  static boolean mayLiveWithSomeoneAtRisk(
      SentReferral sent, FamilyMember referred, boolean warned) {
    Family family = sent.family();
    return (referred.inHousehold() || family.isAnySubject(referred))
        && (warned
            || family.members().stream()
                .anyMatch(member -> PersonWarnings.NONE.after(member.details()).hidesAddress()));
  }

  private void addNames(Map<String, Value> details, Map<String, Value> facts) {
    List<String> names = new ArrayList<>(held.identity().names());
    int known = names.size();
    for (String name : referred.identity().names()) {
      if (names.stream().noneMatch(name::equalsIgnoreCase)) {
        names.add(name);
      }
    }
    if (known == 0 && !names.isEmpty()) {
      putName(Meaning.SUBJECT_NAME, FamilyFields.NAME, names.get(0), details, facts);
    }
    if (names.size() > Math.max(known, 1)) {
      List<String> aliases =
          names.subList(held.name().isPresent() || known == 0 ? 1 : 0, names.size());
      putName(
          Meaning.SUBJECT_OTHER_NAMES,
          FamilyFields.OTHER_NAMES,
          String.join("; ", aliases),
          details,
          facts);
    }
  }

  /** A policy may have one fact for a child's name and another for an adult's. */
  private void putName(
      Meaning meaning,
      String detail,
      String name,
      Map<String, Value> details,
      Map<String, Value> facts) {
    types().stream()
        .flatMap(type -> type.referral().facts().stream())
        .filter(id -> framework.meanings().of(id) == meaning)
        .findFirst()
        .or(
            () ->
                framework
                    .factMeaning(meaning)
                    .map(Field::id)
                    .filter(
                        id ->
                            !meaning.isBuiltIn()
                                || FactUse.usedBy(types(), framework).contains(id)))
        .filter(id -> isNamedInFacts())
        .ifPresentOrElse(
            id -> facts.put(id, new Value.Text(name)),
            () -> details.put(detail, new Value.Text(name)));
  }
}
