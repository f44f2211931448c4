package org.candour.application.cases.family;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.candour.engine.family.Kinship;
import org.candour.engine.family.Relationship;

/**
 * One family in a genogram: everyone connected to a subject, each in one generation. A tie that
 * contradicts the generations already found is set aside, so that any loop of relationships still
 * gives a tree.
 */
final class FamilyTree {
  /**
   * Two people joined by a line.
   *
   * @param kind {@code PARENT} if all that is known is that they have a child together
   */
  record Couple(String first, String second, Relationship.Kind kind) {
    boolean joins(String person, String other) {
      return (first.equals(person) && second.equals(other))
          || (first.equals(other) && second.equals(person));
    }
  }

  /** Children who descend from the same line: that of a couple, of one parent or of neither. */
  record SiblingGroup(List<String> parents, List<String> children) {}

  private final Map<String, Integer> generations = new LinkedHashMap<>();
  private final List<Kinship.Tie> ties;
  private final List<Kinship.Tie> setAside = new ArrayList<>();
  private final List<Couple> couples = new ArrayList<>();
  private final List<SiblingGroup> groups = new ArrayList<>();

  FamilyTree(String subject, List<Kinship.Tie> all) {
    findGenerations(subject, all);
    List<Kinship.Tie> connected = all.stream().filter(tie -> includes(tie.from())).toList();
    ties = connected.stream().filter(this::fits).toList();
    connected.stream().filter(tie -> !fits(tie)).forEach(setAside::add);
    for (Kinship.Tie tie : ties) {
      if (tie.kind() != Relationship.Kind.PARENT && tie.kind() != Relationship.Kind.SIBLING) {
        addCouple(tie.from(), tie.to(), tie.kind());
      }
    }
    findSiblingGroups();
  }

  private void findGenerations(String subject, List<Kinship.Tie> all) {
    generations.put(subject, 0);
    Deque<String> waiting = new ArrayDeque<>(List.of(subject));
    while (!waiting.isEmpty()) {
      String member = waiting.remove();
      for (Kinship.Tie tie : all) {
        if (tie.from().equals(member) && !includes(tie.to())) {
          generations.put(tie.to(), generation(member) + step(tie));
          waiting.add(tie.to());
        } else if (tie.to().equals(member) && !includes(tie.from())) {
          generations.put(tie.from(), generation(member) - step(tie));
          waiting.add(tie.from());
        }
      }
    }
  }

  private static int step(Kinship.Tie tie) {
    return tie.kind() == Relationship.Kind.PARENT ? 1 : 0;
  }

  private boolean fits(Kinship.Tie tie) {
    return !tie.from().equals(tie.to())
        && generation(tie.to()) - generation(tie.from()) == step(tie);
  }

  private void addCouple(String person, String other, Relationship.Kind kind) {
    if (couples.stream().noneMatch(couple -> couple.joins(person, other))) {
      couples.add(new Couple(person, other, kind));
    }
  }

  private void findSiblingGroups() {
    Map<List<String>, List<String>> byParents = new LinkedHashMap<>();
    Set<String> grouped = new HashSet<>();
    for (String member : members()) {
      List<String> siblings = siblingsOf(member);
      List<String> parents = parentsOf(member);
      if (parents.isEmpty()) {
        parents =
            siblings.stream()
                .map(this::parentsOf)
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse(List.of());
      }
      if (parents.isEmpty() && siblings.size() > 1 && grouped.addAll(siblings)) {
        groups.add(new SiblingGroup(List.of(), siblings));
      }
      // A third parent, such as an adoptive one, gets a line of their own.
      for (int first = 0; first < parents.size(); first += 2) {
        List<String> pair =
            parents.subList(first, Math.min(first + 2, parents.size())).stream()
                .sorted(Comparator.comparing(members()::indexOf))
                .toList();
        byParents.computeIfAbsent(pair, key -> new ArrayList<>()).add(member);
      }
    }
    byParents.forEach(
        (parents, children) -> {
          groups.add(new SiblingGroup(parents, children));
          if (parents.size() == 2) {
            addCouple(parents.get(0), parents.get(1), Relationship.Kind.PARENT);
          }
        });
  }

  private List<String> parentsOf(String child) {
    return ties.stream()
        .filter(tie -> tie.kind() == Relationship.Kind.PARENT && tie.to().equals(child))
        .map(Kinship.Tie::from)
        .toList();
  }

  /** Returns a member, their siblings and their siblings' siblings, the nearest first. */
  private List<String> siblingsOf(String member) {
    List<String> found = new ArrayList<>(List.of(member));
    for (int index = 0; index < found.size(); index++) {
      for (Kinship.Tie tie : ties) {
        List<String> ends = List.of(tie.from(), tie.to());
        if (tie.kind() == Relationship.Kind.SIBLING && ends.contains(found.get(index))) {
          found.addAll(ends.stream().filter(end -> !found.contains(end)).toList());
        }
      }
    }
    return found;
  }

  /** Returns the members, those nearest to the subject first. */
  List<String> members() {
    return List.copyOf(generations.keySet());
  }

  boolean includes(String member) {
    return generations.containsKey(member);
  }

  /** Returns 0 for the subject's generation, and -1 for their parents'. */
  int generation(String member) {
    return generations.getOrDefault(member, 0);
  }

  List<Couple> couples() {
    return couples;
  }

  List<SiblingGroup> siblingGroups() {
    return groups;
  }

  /** Returns the ties between members that cannot be drawn. */
  List<Kinship.Tie> setAside() {
    return setAside;
  }
}
