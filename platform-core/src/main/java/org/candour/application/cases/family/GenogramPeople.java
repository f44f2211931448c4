package org.candour.application.cases.family;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.criteria.SearchNormaliser;
import org.candour.domain.criteria.Value;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.family.Kinship;
import org.candour.engine.family.Relationship;
import org.candour.engine.family.Relatives;

/**
 * The people of a genogram, grouped into families. They are ordered by their details, so that the
 * picture is the same in whatever order they were entered.
 */
final class GenogramPeople {
  private final Map<String, FamilyMember> members = new LinkedHashMap<>();
  private final Set<String> subjects;
  private final Set<String> erased = new HashSet<>();

  private final Family family;
  private final Relatives relatives;

  GenogramPeople(Family family) {
    this.family = family;
    this.relatives = new Relatives(family);
    subjects = family.subjects().stream().map(FamilyMember::id).collect(Collectors.toSet());
    Map<String, String> keys = new HashMap<>();
    family
        .members()
        .forEach(member -> keys.put(member.id(), sortKey(member) + linksKey(member, family)));
    for (FamilyMember member :
        family.members().stream()
            .sorted(Comparator.comparing(each -> keys.getOrDefault(each.id(), "")))
            .toList()) {
      if (family.isAnySubject(member) && !isReviewed(member.id())) {
        erased.add(member.id());
        members.put(member.id(), new FamilyMember(member.id(), Map.of()));
      } else {
        members.put(member.id(), member);
      }
    }
  }

  private static String sortKey(FamilyMember member) {
    List<String> words = new ArrayList<>(SearchNormaliser.terms(member.displayName()));
    Collections.rotate(words, 1);
    return String.join(" ", words) + "\n" + List.of(member.born(), member.diedOn(), member.sex());
  }

  /** Tells namesakes apart by their relatives. */
  private static String linksKey(FamilyMember member, Family family) {
    return family.members().stream()
        .flatMap(
            other ->
                Stream.concat(linksBetween(member, other), linksBetween(other, member))
                    .map(link -> link.relationship().id() + sortKey(other)))
        .sorted()
        .collect(Collectors.joining());
  }

  private static Stream<FamilyMember.Link> linksBetween(FamilyMember from, FamilyMember to) {
    return from.links().stream().filter(link -> link.to().equals(to.id()));
  }

  /** Returns one tree for each set of subjects who are related. */
  List<FamilyTree> trees(Kinship kinship) {
    List<String> ids = List.copyOf(members.keySet());
    Comparator<String> order = Comparator.comparing(ids::indexOf);
    List<Kinship.Tie> ties =
        new ArrayList<>(
            kinship.ties().stream().map(tie -> oriented(tie, order)).distinct().toList());
    ties.sort(
        Comparator.comparing(Kinship.Tie::from, order)
            .thenComparing(Kinship.Tie::to, order)
            .thenComparing(Kinship.Tie::kind));
    // An erased subject keeps a blank place only if other people are related through them.
    for (String id : erased) {
      List<Kinship.Tie> own =
          ties.stream().filter(tie -> tie.from().equals(id) || tie.to().equals(id)).toList();
      if (own.size() == 1) {
        ties.removeAll(own);
      }
    }
    List<FamilyTree> trees = new ArrayList<>();
    for (String id : ids) {
      if (isReviewed(id) && trees.stream().noneMatch(tree -> tree.includes(id))) {
        trees.add(new FamilyTree(id, ties));
      }
    }
    return trees;
  }

  private static Kinship.Tie oriented(Kinship.Tie tie, Comparator<String> order) {
    return tie.kind() == Relationship.Kind.PARENT || order.compare(tie.from(), tie.to()) < 0
        ? tie
        : new Kinship.Tie(tie.kind(), tie.to(), tie.from());
  }

  Optional<FamilyMember> member(String id) {
    return Optional.ofNullable(members.get(id));
  }

  /** Whether the member is a subject of the review. */
  boolean isReviewed(String id) {
    return subjects.contains(id);
  }

  /** Returns everyone who is not a subject, erased or otherwise. */
  List<FamilyMember> others() {
    return members.values().stream()
        .filter(member -> !isReviewed(member.id()) && !erased.contains(member.id()))
        .toList();
  }

  List<FamilyMember> in(FamilyTree tree) {
    return members.values().stream().filter(member -> tree.includes(member.id())).toList();
  }

  List<FamilyMember> subjectsIn(FamilyTree tree) {
    return in(tree).stream().filter(member -> isReviewed(member.id())).toList();
  }

  /**
   * Returns those who are recorded as living together. If a family's subjects live apart there are
   * several households, which one shade cannot show.
   */
  List<FamilyMember> household(FamilyTree tree) {
    List<FamilyMember> own = subjectsIn(tree);
    boolean alone = own.size() == 1 && erased.stream().noneMatch(tree::includes);
    if (!alone && own.stream().anyMatch(subject -> answeredHousehold(subject, false))) {
      return List.of();
    }
    List<FamilyMember> residents =
        in(tree).stream().filter(member -> answeredHousehold(member, true)).toList();
    Set<String> hosts =
        residents.stream()
            .flatMap(member -> member.links().stream())
            .map(FamilyMember.Link::to)
            .collect(Collectors.toSet());
    List<FamilyMember> household =
        in(tree).stream()
            .filter(
                member ->
                    residents.contains(member)
                        || (own.contains(member) && (alone || hosts.contains(member.id()))))
            .toList();
    return household.size() > 1 ? household : List.of();
  }

  private static boolean answeredHousehold(FamilyMember member, boolean yes) {
    return new Value.YesNo(yes).equals(member.details().get(FamilyFields.HOUSEHOLD));
  }

  String name(FamilyMember member) {
    return erased.contains(member.id()) ? "Details erased" : family.distinctName(member);
  }

  /**
   * Returns text such as "Mother", or "Mila’s mother" unless it is so for each subject in the tree.
   */
  String role(FamilyMember member, FamilyTree tree) {
    if (isReviewed(member.id())) {
      return "Subject of review";
    }
    return toEverySubject(member, tree)
        .map(Relationship::label)
        .or(
            () ->
                Stream.concat(subjectsIn(tree).stream(), in(tree).stream())
                    .filter(other -> !erased.contains(other.id()))
                    .flatMap(
                        other ->
                            linksBetween(member, other)
                                .map(link -> describe(link.relationship(), other, tree)))
                    .findFirst())
        .orElse("Relative");
  }

  /** Returns text such as "Ana Novak (mother)". */
  String nameWithRole(FamilyMember member, FamilyTree tree) {
    String role = role(member, tree);
    boolean namesAnother =
        in(tree).stream()
            .flatMap(other -> other.firstName().stream())
            .anyMatch(name -> role.startsWith(name + "’s ") || role.endsWith(" " + name));
    return name(member) + " (" + (namesAnother ? role : role.toLowerCase(Locale.UK)) + ")";
  }

  private Optional<Relationship> toEverySubject(FamilyMember member, FamilyTree tree) {
    return member.links().stream()
        .map(FamilyMember.Link::relationship)
        .filter(
            relationship ->
                subjectsIn(tree).stream()
                    .allMatch(subject -> relatives.is(member, relationship, subject)))
        .findFirst();
  }

  private String describe(Relationship relationship, FamilyMember other, FamilyTree tree) {
    String name = other.firstName().orElse(isReviewed(other.id()) ? "Subject" : "Relative");
    if (relationship == Relationship.UNRELATED) {
      return "Known to " + name;
    }
    String whose =
        toEverySubject(other, tree)
            .map(Relationship::label)
            .filter(label -> !label.contains(" "))
            .orElse(name);
    return whose + "’s " + relationship.label().toLowerCase(Locale.UK);
  }
}
