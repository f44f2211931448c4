package org.candour.engine.family;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.rule.Sentence;

/** Works out to which subjects each person is related, whichever way round that was entered. */
public final class Relatives {
  /** A person, and what they are to one subject, such as "mother". */
  public record Relative(FamilyMember member, String relationship) {}

  private final Family family;
  private final List<FamilyMember> subjects;

  /** For each person, what others are recorded as being to them, by member id. */
  private final Map<String, Map<String, Relationship>> recorded = new HashMap<>();

  private final Map<String, Map<String, Relationship>> kinBySubject = new HashMap<>();

  /** The ties that follow from the record, but for which no one gave a word. */
  private final Set<Tie> unnamed = new HashSet<>();

  private final boolean namesEveryTie;

  private record Tie(String member, String to) {}

  public Relatives(Family family) {
    this(family, false);
  }

  /**
   * For the earlier layouts of papers, which call an unnamed tie "other relative" and must not
   * change.
   */
  public static Relatives namingEveryTie(Family family) {
    return new Relatives(family, true);
  }

  private Relatives(Family family, boolean namesEveryTie) {
    this.family = family;
    this.namesEveryTie = namesEveryTie;
    this.subjects = family.subjects();
    for (FamilyMember member : family.members()) {
      for (FamilyMember.Link link : family.linksOf(member)) {
        family.member(link.to()).ifPresent(other -> add(member, link.relationship(), other));
      }
    }
  }

  /** Subjects who only knew each other, such as two residents, are not each other's relatives. */
  private void add(FamilyMember member, Relationship relationship, FamilyMember other) {
    if (relationship != Relationship.UNRELATED
        || !family.isAnySubject(member)
        || !family.isAnySubject(other)) {
      recordedFor(other.id()).putIfAbsent(member.id(), relationship);
      Relationship inverse = relationship.inverse(other.sex());
      if (recordedFor(member.id()).putIfAbsent(other.id(), inverse) == null
          && inverse.kind() == Relationship.Kind.OTHER
          && inverse != relationship) {
        unnamed.add(new Tie(other.id(), member.id()));
      }
    }
  }

  private Map<String, Relationship> recordedFor(String member) {
    return recorded.computeIfAbsent(member, id -> new LinkedHashMap<>());
  }

  /** Returns a subject's relatives, who may be subjects too. */
  public List<Relative> of(FamilyMember subject) {
    return Stream.concat(subjects.stream(), family.householdFirst().stream())
        .flatMap(
            member ->
                relationship(member, subject)
                    .map(text -> isNamed(member, subject) ? text : "relationship not recorded")
                    .map(text -> new Relative(member, text))
                    .stream())
        .toList();
  }

  private boolean isNamed(FamilyMember member, FamilyMember subject) {
    return namesEveryTie
        || !kinOf(subject).containsKey(member.id())
        || !unnamed.contains(new Tie(member.id(), subject.id()));
  }

  /** Whether a person is this to a subject, as recorded or through a brother or sister. */
  public boolean is(FamilyMember member, Relationship relationship, FamilyMember subject) {
    return kinOf(subject).get(member.id()) == relationship;
  }

  /** Returns the people whom the record relates to no subject. */
  public List<FamilyMember> unplaced() {
    return family.nonSubjects().stream().filter(member -> subjectsOf(member).isEmpty()).toList();
  }

  /** Returns the other subjects to whom a person is related, in surname order. */
  public List<FamilyMember> subjectsOf(FamilyMember member) {
    return subjects.stream().filter(subject -> relationship(member, subject).isPresent()).toList();
  }

  /** Whether someone must say whose relative a person is before a letter can name anyone. */
  public boolean needsAsking(FamilyMember member) {
    return family.hasUnstatedLink(member)
        || (!family.isAnySubject(member) && subjectsOf(member).isEmpty());
  }

  /**
   * Returns text such as "son of Walter Finch". It names nobody if the person is the same to all of
   * them or the reader has no names.
   */
  public Optional<String> tiesOf(FamilyMember member) {
    Map<String, List<FamilyMember>> related = new LinkedHashMap<>();
    for (FamilyMember subject : subjects) {
      relationship(member, subject)
          .filter(text -> isNamed(member, subject))
          .ifPresent(text -> related.computeIfAbsent(text, same -> new ArrayList<>()).add(subject));
    }
    return Optional.of(
            related.entrySet().stream()
                .map(each -> each.getKey() + whose(each.getValue()))
                .collect(Collectors.joining("; ")))
        .filter(text -> !text.isEmpty());
  }

  String describe(FamilyMember member) {
    return tiesOf(member)
        .map(Sentence::capitalise)
        .or(
            () ->
                member.links().stream()
                    .findFirst()
                    .map(link -> link.relationship().label() + ", not recorded whose"))
        .orElse("Relationship not known");
  }

  private String whose(List<FamilyMember> related) {
    return related.equals(subjects)
            || related.stream().anyMatch(subject -> subject.name().isEmpty())
        ? ""
        : " of " + Sentence.and(related.stream().map(family::distinctName).toList());
  }

  private Optional<String> relationship(FamilyMember member, FamilyMember subject) {
    if (member.id().equals(subject.id())) {
      return Optional.empty();
    }
    return relationship(member, subject, new HashSet<>())
        .or(
            () ->
                Optional.of("relative")
                    .filter(text -> !family.hasSeveralSubjects() && member.links().isEmpty()));
  }

  /**
   * Someone with no tie of their own to a subject, such as a son's wife, follows the person they
   * are tied to.
   */
  private Optional<String> relationship(
      FamilyMember member, FamilyMember subject, Set<String> visited) {
    Relationship own = kinOf(subject).get(member.id());
    if (own != null) {
      return Optional.of(word(own));
    }
    if (!visited.add(member.id())
        || family.isAnySubject(member)
        || subjects.stream().anyMatch(other -> kinOf(other).containsKey(member.id()))) {
      return Optional.empty();
    }
    return family.linksOf(member).stream()
        .flatMap(
            link ->
                family
                    .member(link.to())
                    .filter(other -> !family.isAnySubject(other))
                    .flatMap(other -> relationship(other, subject, visited))
                    .map(text -> text + "’s " + word(link.relationship()))
                    .stream())
        .findFirst();
  }

  private static String word(Relationship relationship) {
    return Sentence.uncapitalise(relationship.label());
  }

  /**
   * Returns those recorded for a subject, and those who follow from the families of the other
   * subjects.
   */
  private Map<String, Relationship> kinOf(FamilyMember subject) {
    return kinBySubject.computeIfAbsent(subject.id(), this::findKin);
  }

  private Map<String, Relationship> findKin(String subject) {
    Map<String, Relationship> kin = new LinkedHashMap<>(recordedFor(subject));
    Deque<String> waiting = new ArrayDeque<>(kin.keySet());
    while (!waiting.isEmpty()) {
      String next = waiting.remove();
      Relationship near = Objects.requireNonNull(kin.get(next));
      recordedFor(next)
          .forEach(
              (id, far) -> {
                if (id.equals(subject) || kin.containsKey(id)) {
                  return;
                }
                if (isShared(near, far, kin.values())) {
                  kin.put(id, far);
                  if (unnamed.contains(new Tie(id, next))) {
                    unnamed.add(new Tie(id, subject));
                  }
                  waiting.add(id);
                } else if ((isSubject(next) || isSubject(id)) && areRelatedThrough(near, far)) {
                  kin.put(id, Relationship.OTHER_RELATIVE);
                  unnamed.add(new Tie(id, subject));
                }
              });
    }
    return kin;
  }

  private boolean isSubject(String id) {
    return family.member(id).filter(family::isAnySubject).isPresent();
  }

  /**
   * Whether a sibling's relative is the same to the subject. A parent of the subject's own comes
   * first.
   */
  private static boolean isShared(
      Relationship near, Relationship far, Collection<Relationship> known) {
    boolean parent = far.kind() == Relationship.Kind.PARENT;
    if (parent && far != Relationship.PARENT && known.contains(far)) {
      return false;
    }
    if (near.kind() == Relationship.Kind.SIBLING) {
      return parent
          || far.kind() == Relationship.Kind.SIBLING
          || far.throughParent().isPresent()
          || far == Relationship.OTHER_RELATIVE;
    }
    Optional<Sex> side = far.throughParent().or(() -> far.sex().filter(sex -> parent));
    return near.kind() == Relationship.Kind.CHILD
        && side.isPresent()
        && near.throughParent().equals(side);
  }

  /** Whether the two ties make a blood relation, such as a parent's parent or a sibling's child. */
  private static boolean areRelatedThrough(Relationship near, Relationship far) {
    boolean child = far.kind() == Relationship.Kind.CHILD;
    return switch (near.kind()) {
      case PARENT ->
          child
              || far.kind() == Relationship.Kind.PARENT
              || far.kind() == Relationship.Kind.SIBLING;
      case SIBLING, CHILD -> child && far.throughParent().isEmpty();
      default -> false;
    };
  }
}
