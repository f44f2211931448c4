package org.candour.engine.family;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Meanings;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.Option;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;

/**
 * The subjects of a case with their families and households. Entries store a first subject and list
 * the others among the relatives, so read people through {@link #subjects} and {@link
 * #nonSubjects}.
 *
 * @param relatives everyone but the subject, in the order they were added
 * @param furtherSubjects the facts of the relatives who are also subjects, by member id
 * @param firstErased whether the first subject has been erased, so that only the others are
 *     subjects
 */
public record Family(
    FamilyMember subject,
    List<FamilyMember> relatives,
    Map<String, Map<String, Value>> furtherSubjects,
    boolean firstErased) {
  /** The member id of the subject. */
  public static final String SUBJECT = Facts.FIRST_SUBJECT;

  /** The most subjects in one case, including the first. */
  public static final int MAX_SUBJECTS = 26;

  /** The most relatives in one case. */
  public static final int MAX_RELATIVES = 60;

  public Family {
    relatives = List.copyOf(relatives);
    furtherSubjects = Map.copyOf(furtherSubjects);
  }

  /** Creates a family whose first subject has not been erased. */
  public Family(
      FamilyMember subject,
      List<FamilyMember> relatives,
      Map<String, Map<String, Value>> furtherSubjects) {
    this(subject, relatives, furtherSubjects, false);
  }

  /** Creates a family with one subject. */
  public Family(FamilyMember subject, List<FamilyMember> relatives) {
    this(subject, relatives, Map.of());
  }

  /** Returns the id of the nth relative added to a case, counting from 1. */
  public static String relativeId(long number) {
    return "relative-" + number;
  }

  /** Returns a family of which nothing is known. */
  public static Family unknown() {
    return new Family(new FamilyMember(SUBJECT, Map.of()), List.of());
  }

  /** Returns the family as recorded by an instant. A wholly erased relative is left out. */
  public static Family of(List<JournalEntry> journal, Instant knownAt) {
    return replay(journal, knownAt, false);
  }

  /** Returns everyone who was ever recorded, for describing past entries. */
  public static Family includingRemoved(List<JournalEntry> journal) {
    return replay(journal, Instant.MAX, true);
  }

  private static Family replay(List<JournalEntry> journal, Instant knownAt, boolean keepRemoved) {
    Family family = unknown();
    for (JournalEntry entry : journal) {
      if (entry.event() instanceof FamilyEvent event
          && entry.effective()
          && !entry.metadata().recorded().isAfter(knownAt)
          && !(keepRemoved && event instanceof FamilyEvent.RelativeRemoved)) {
        family = family.after(event);
      }
    }
    return new Family(
        family.subject,
        family.relatives.stream().filter(relative -> !relative.details().isEmpty()).toList(),
        family.furtherSubjects);
  }

  /** Returns the family with one event applied. */
  public Family after(FamilyEvent event) {
    if (event.member().equals(SUBJECT)) {
      return new Family(subject.with(event.answers()), relatives, furtherSubjects);
    }
    Map<String, Map<String, Value>> subjects = new HashMap<>(furtherSubjects);
    List<FamilyMember> changed = new ArrayList<>(relatives);
    if (event instanceof FamilyEvent.RelativeAdded) {
      changed.add(new FamilyMember(event.member(), event.answers()));
    } else if (event instanceof FamilyEvent.SubjectRecorded) {
      subjects.merge(
          event.member(), event.answers(), (old, more) -> new Facts(old).with(more).values());
    } else if (event instanceof FamilyEvent.SubjectWithdrawn) {
      subjects.remove(event.member());
    } else if (event instanceof FamilyEvent.RelativeRemoved) {
      subjects.remove(event.member());
      changed.removeIf(each -> each.id().equals(event.member()));
    } else {
      changed.replaceAll(
          each -> each.id().equals(event.member()) ? each.with(event.answers()) : each);
    }
    return new Family(subject, changed, subjects);
  }

  /** Returns the first subject's other names as a fact, so that all that reads names finds them. */
  public static Map<String, Value> aliasesIn(JournalEvent event, Meanings meanings) {
    Value names = event.answers().get(FamilyFields.OTHER_NAMES);
    return names != null
            && event instanceof FamilyEvent change
            && change.member().equals(SUBJECT)
            && meanings.of(FamilyFields.OTHER_NAMES) == Meaning.SUBJECT_OTHER_NAMES
        ? Map.of(FamilyFields.OTHER_NAMES, names)
        : Map.of();
  }

  /**
   * Returns the entries that name the only subject in each relationship that names nobody. They
   * come before a second subject, who would otherwise put those in doubt.
   */
  public List<FamilyEvent> statingLinks() {
    return relatives.stream()
        .filter(member -> !hasSeveralSubjects() && !member.unstatedLinks().isEmpty())
        .<FamilyEvent>map(
            member -> new FamilyEvent.FamilyMemberChanged(member.id(), member.unstatedLinks()))
        .toList();
  }

  /** Returns a copy whose subjects also have the details that the case's facts hold. */
  public Family withFacts(Facts facts, Framework framework) {
    Map<String, Value> known = new HashMap<>();
    for (Field detail : FamilyFields.ofSubject()) {
      FamilyFields.factFor(detail.id(), framework)
          .ifPresent(
              fact ->
                  detailFrom(fact, facts.of(fact.id()), detail)
                      .ifPresent(value -> known.put(detail.id(), value)));
    }
    List<String> names = CaseSubject.namesOfFirst(facts);
    if (!names.isEmpty()) {
      known.put(FamilyFields.NAME, new Value.Text(names.get(0)));
      known.put(
          FamilyFields.OTHER_NAMES,
          new Value.Text(String.join("; ", names.subList(1, names.size()))));
    } else if (facts.valuesOf(Meaning.SUBJECT_NAME).anyMatch(Value.Erased.class::isInstance)
        && subject.name().isEmpty()) {
      known.put(FamilyFields.NAME, new Value.Erased());
    }
    if (subject.isUnborn() && (saysBorn(facts) || saysDied(facts))) {
      known.put(FamilyFields.STATUS, new Value.NotKnown());
    }
    if (!subject.with(known).isUnborn()) {
      known.put(
          FamilyFields.BORN, facts.dateOf(Meaning.SUBJECT_BIRTH).orElseGet(Value.NotKnown::new));
    }
    facts.dateOf(Meaning.SUBJECT_DEATH).ifPresent(day -> known.put(FamilyFields.DIED_ON, day));
    if (Deaths.saysAlive(facts) && subject.hasDied()) {
      known.putAll(Deaths.WITHDRAWAL);
    }
    if (saysDied(facts)) {
      known.put(FamilyFields.STATUS, new Value.Choice(FamilyFields.DIED));
    }
    List<FamilyMember> all = new ArrayList<>(relatives);
    facts
        .others()
        .forEach(
            (id, own) -> {
              if (member(id).isEmpty()) {
                // A reader who may not see the family still knows who each subject is.
                Map<String, Value> identity = new HashMap<>(own);
                identity
                    .keySet()
                    .retainAll(
                        Set.of(FamilyFields.NAME, FamilyFields.OTHER_NAMES, FamilyFields.BORN));
                all.add(new FamilyMember(id, identity));
              }
            });
    return new Family(subject.with(known), all, facts.others(), CaseSubject.isFirstErased(facts))
        .withDeathsOfSubjects(facts.meanings());
  }

  /** Returns a copy in which each further subject whose facts say so has died. */
  public Family withDeathsOfSubjects(Meanings meanings) {
    if (furtherSubjects.isEmpty()) {
      return this;
    }
    return new Family(
        subject,
        relatives.stream().map(relative -> withDeath(relative, meanings)).toList(),
        furtherSubjects,
        firstErased);
  }

  private FamilyMember withDeath(FamilyMember relative, Meanings meanings) {
    Facts own =
        new Facts(furtherSubjects.getOrDefault(relative.id(), Map.of()))
            .meaning(meanings.forFurtherSubject());
    if (!saysDied(own)) {
      return relative;
    }
    return relative.with(
        Map.of(
            FamilyFields.STATUS,
            new Value.Choice(FamilyFields.DIED),
            FamilyFields.DIED_ON,
            relative.diedOn().orElse(dateOfDeath(own))));
  }

  /** Whether one subject's facts give a date of birth, or did until it was erased. */
  public static boolean saysBorn(Facts facts) {
    return facts
        .valuesOf(Meaning.SUBJECT_BIRTH)
        .anyMatch(date -> !(date instanceof Value.NotKnown));
  }

  /** Whether one subject's facts say that they have died. */
  public static boolean saysDied(Facts facts) {
    return facts.isYes(Meaning.SUBJECT_DIED);
  }

  private static Value dateOfDeath(Facts facts) {
    return facts.dateOf(Meaning.SUBJECT_DEATH).orElseGet(Value.NotKnown::new);
  }

  /** Returns every subject who has not been erased, in surname order. */
  public List<FamilyMember> subjects() {
    return members().stream()
        .skip(firstErased ? 1 : 0)
        .filter(this::isAnySubject)
        .sorted(Comparator.comparing(FamilyMember::identity, CaseSubject.BY_SURNAME))
        .toList();
  }

  /** Returns everyone who is not a subject, in the order they were added. */
  public List<FamilyMember> nonSubjects() {
    return relatives.stream().filter(member -> !isAnySubject(member)).toList();
  }

  /**
   * Whether the case has several subjects, counting one whose name has been erased from its facts.
   */
  public boolean hasSeveralSubjects() {
    return !furtherSubjects.isEmpty();
  }

  /** Whether a person can be removed, or stop being a subject. The case's own facts cannot. */
  public boolean canRemove(FamilyMember member) {
    return !member.isSubject();
  }

  /**
   * Whether the record leaves open whose relative someone is, because it names nobody and there is
   * a choice.
   */
  public boolean hasUnstatedLink(FamilyMember member) {
    return furtherSubjects.size() > (isAnySubject(member) ? 1 : 0)
        && !member.unstatedLinks().isEmpty();
  }

  /**
   * Returns the relationships that may be shown. If the subjects are all siblings, it does not
   * matter whom one names.
   */
  public List<FamilyMember.Link> linksOf(FamilyMember member) {
    return hasUnstatedLink(member) && !subjectsAreSiblings()
        ? member.statedLinks()
        : member.links();
  }

  private boolean subjectsAreSiblings() {
    return relatives.stream()
        .filter(this::isAnySubject)
        .allMatch(
            member ->
                toSubject(member)
                    .filter(found -> found.kind() == Relationship.Kind.SIBLING)
                    .isPresent());
  }

  /**
   * Returns a subject's name, with their date of birth or else a number if another has the same
   * name.
   */
  public String distinctName(FamilyMember person) {
    String name = person.displayName();
    List<FamilyMember> namesakes =
        members().stream()
            .filter(other -> isAnySubject(other) && other.displayName().equals(name))
            .toList();
    if (person.name().isEmpty() || namesakes.size() < 2 || !namesakes.contains(person)) {
      return name;
    }
    return name
        + person
            .born()
            .filter(
                born ->
                    namesakes.stream().filter(other -> other.born().equals(person.born())).count()
                        == 1)
            .flatMap(born -> person.birth())
            .map(birth -> " (" + birth + ")")
            .orElse(" (" + (namesakes.indexOf(person) + 1) + ")");
  }

  /** Returns text such as "Ann Reed, born 2 May 2019; Baby Reed, due 4 June 2026". */
  public String describeSubjects() {
    return subjects().stream()
        .filter(member -> !member.identity().names().isEmpty())
        .map(
            member ->
                String.join(", ", member.identity().names())
                    + member.birth().map(", "::concat).orElse(""))
        .collect(Collectors.joining("; "));
  }

  /**
   * Returns facts without the due dates of further subjects. The rules read them as dates of birth,
   * and so would anyone who is given the facts without the family.
   */
  public Facts withoutDueDates(Facts facts) {
    Map<String, Map<String, Value>> others = new LinkedHashMap<>(facts.others());
    others.replaceAll(
        (id, own) ->
            member(id).filter(FamilyMember::isUnborn).isPresent()
                ? facts
                    .ofFurtherSubject(own)
                    .replacing(Meaning.SUBJECT_BIRTH, new Value.NotKnown())
                    .values()
                : own);
    return new Facts(facts.values(), others, facts.meanings());
  }

  /** Whether a member is the first subject or a further one. */
  public boolean isAnySubject(FamilyMember member) {
    return member.isSubject() || furtherSubjects.containsKey(member.id());
  }

  /**
   * A framework has its own options, so an answer that is not valid for the detail becomes text.
   */
  private static Optional<Value> detailFrom(Field fact, Value value, Field detail) {
    if (value instanceof Value.NotKnown || value instanceof Value.Erased) {
      return Optional.empty();
    }
    return Optional.of(
        detail.validate(value).isEmpty() ? value : new Value.Text(fact.displayText(value)));
  }

  /** Returns only what an agency needs in order to search its records. */
  public Family identifyingDetails() {
    return new Family(
        only(
            subject,
            subject.isUnborn()
                ? Set.of(
                    FamilyFields.ADDRESS, FamilyFields.SEX, FamilyFields.STATUS, FamilyFields.BORN)
                : Set.of(FamilyFields.ADDRESS, FamilyFields.SEX)),
        relatives.stream().map(relative -> only(relative, FamilyFields.IDENTIFYING)).toList());
  }

  private static FamilyMember only(FamilyMember member, Set<String> kept) {
    Map<String, Value> details = new HashMap<>(member.details());
    details.keySet().retainAll(kept);
    return new FamilyMember(member.id(), details, member.nameErased());
  }

  /** Returns the subject, then the relatives. */
  public List<FamilyMember> members() {
    return Stream.concat(Stream.of(subject), relatives.stream()).toList();
  }

  public Optional<FamilyMember> member(String id) {
    return members().stream().filter(member -> member.id().equals(id)).findFirst();
  }

  /** Returns everyone who is not a subject, with those in the household first. */
  public List<FamilyMember> householdFirst() {
    return nonSubjects().stream()
        .sorted(Comparator.comparing(relative -> !relative.inHousehold()))
        .toList();
  }

  /** Returns the details that can be recorded about a member, or about a new relative. */
  public List<Field> fieldsOf(String member) {
    return member.equals(SUBJECT)
        ? FamilyFields.ofSubject()
        : FamilyFields.ofRelative(othersThan(member));
  }

  /** Returns the people to whom a member can be related, the subjects first. */
  public List<Option> othersThan(String member) {
    return Stream.concat(subjects().stream(), nonSubjects().stream())
        .filter(other -> !other.id().equals(member))
        .map(other -> new Option(other.id(), nameWithRelationship(other)))
        .toList();
  }

  /** Returns text such as "Leanne Hartwell (mother)", which tells namesakes apart. */
  public String nameWithRelationship(FamilyMember member) {
    return nameWithRelationship(member, Relatives::new);
  }

  /** The same, with a choice of how the ties to several subjects are worded. */
  public String nameWithRelationship(FamilyMember member, Function<Family, Relatives> ties) {
    if (isAnySubject(member)) {
      return member.name().isPresent() || !member.isSubject()
          ? distinctName(member)
          : "The subject of the review";
    }
    String relationship = relationshipOf(member, ties);
    boolean startsWithName =
        members().stream()
            .flatMap(other -> other.name().stream())
            .anyMatch(name -> relationship.startsWith(name + "’s "));
    return member.displayName()
        + " ("
        + (startsWithName ? relationship : uncapitalised(relationship))
        + ")";
  }

  /**
   * Describes a member, such as "Mother’s partner", or "Son of Walter Finch" if it matters whose.
   */
  public String relationshipOf(FamilyMember member) {
    return relationshipOf(member, Relatives::new);
  }

  /** The same, with a choice of how the ties to several subjects are worded. */
  public String relationshipOf(FamilyMember member, Function<Family, Relatives> ties) {
    if (isAnySubject(member)) {
      return "Subject of review";
    }
    return hasSeveralSubjects() ? ties.apply(this).describe(member) : relationshipToFirst(member);
  }

  /** Describes a member from the first subject's point of view. */
  public String relationshipToFirst(FamilyMember member) {
    if (member.isSubject()) {
      return "Subject of review";
    }
    return toSubject(member)
        .map(Relationship::label)
        .or(() -> member.links().stream().flatMap(link -> describe(link).stream()).findFirst())
        .orElse(isAnySubject(member) ? "Subject of review" : "Relationship not known");
  }

  /** Describes each recorded relationship, such as "Leanne Hartwell’s former partner". */
  public List<String> relationshipsOf(FamilyMember member) {
    return linksOf(member).stream()
        .flatMap(link -> member(link.to()).map(other -> describe(link, other)).stream())
        .toList();
  }

  private Optional<String> describe(FamilyMember.Link link) {
    return member(link.to())
        .map(
            other ->
                toSubject(other)
                    .filter(
                        first -> isOneWord(first) && link.relationship().throughParent().isEmpty())
                    .filter(first -> link.relationship().kind() != Relationship.Kind.OTHER)
                    .map(
                        first -> first.label() + "’s " + uncapitalised(link.relationship().label()))
                    .orElseGet(() -> describe(link, other)));
  }

  private static String describe(FamilyMember.Link link, FamilyMember other) {
    String name = other.name().orElse(other.isSubject() ? "the subject" : "an unnamed relative");
    return link.relationship() == Relationship.UNRELATED
        ? "Known to " + name
        : name.substring(0, 1).toUpperCase(Locale.UK)
            + name.substring(1)
            + "’s "
            + uncapitalised(link.relationship().label());
  }

  private static boolean isOneWord(Relationship relationship) {
    return !relationship.label().contains(" ");
  }

  private static Optional<Relationship> toSubject(FamilyMember member) {
    return member.links().stream()
        .filter(link -> link.to().equals(SUBJECT))
        .map(FamilyMember.Link::relationship)
        .findFirst();
  }

  private static String uncapitalised(String text) {
    return text.substring(0, 1).toLowerCase(Locale.UK) + text.substring(1);
  }
}
