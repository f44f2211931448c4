package org.candour.engine.family;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A family's relationships, resolved to ties between parents, children, siblings and couples. */
public final class Kinship {
  /**
   * A tie between two members. A {@code CHILD} relationship is stored the other way round, as
   * {@code PARENT}.
   *
   * @param from the parent, if the kind is {@code PARENT}
   */
  public record Tie(Relationship.Kind kind, String from, String to) {}

  private final Family family;
  private final Set<Tie> ties = new LinkedHashSet<>();
  private final Map<String, String> unresolved = new HashMap<>();

  /**
   * Resolves relationships in rounds, because one may go through a parent that another gives. Each
   * round uses only the parents of earlier rounds, so the order of entry does not matter.
   */
  public Kinship(Family family) {
    this.family = family;
    List<Tie> known;
    do {
      known = ties();
      unresolved.clear();
      for (FamilyMember member : family.members()) {
        List<FamilyMember.Link> links = family.linksOf(member);
        if (links.size() < member.links().size()) {
          unresolved.put(member.id(), "The record does not say whose relative they are.");
        }
        for (FamilyMember.Link link : links) {
          resolve(member, link, known);
        }
      }
    } while (ties.size() > known.size());
  }

  private void resolve(FamilyMember member, FamilyMember.Link link, List<Tie> known) {
    Relationship.Kind kind = link.relationship().kind();
    Optional<Sex> through = link.relationship().throughParent();
    if (family.member(link.to()).isEmpty()) {
      unresolved.put(member.id(), "The person they were related to has been removed.");
      return;
    }
    if (kind == Relationship.Kind.OTHER) {
      unresolved.putIfAbsent(
          member.id(), "Only parents, children, siblings and partners are drawn.");
      return;
    }
    List<String> others =
        through.map(sex -> parentsOf(link.to(), sex, known)).orElse(List.of(link.to()));
    if (others.size() != 1) {
      String parent = through.equals(Optional.of(Sex.FEMALE)) ? "mother" : "father";
      unresolved.put(
          member.id(), (others.isEmpty() ? "No " : "More than one ") + parent + " is recorded.");
    } else if (kind == Relationship.Kind.CHILD) {
      ties.add(new Tie(Relationship.Kind.PARENT, others.get(0), member.id()));
    } else {
      ties.add(new Tie(kind, member.id(), others.get(0)));
    }
  }

  public List<Tie> ties() {
    return List.copyOf(ties);
  }

  /** Explains why one of a member's relationships gives no tie, if that is so. */
  public Optional<String> unresolved(String member) {
    return Optional.ofNullable(unresolved.get(member));
  }

  /** Returns the parents who are recorded for a member, not those shared through a sibling. */
  public List<String> parentsOf(String child) {
    return ties.stream()
        .filter(tie -> tie.kind() == Relationship.Kind.PARENT && tie.to().equals(child))
        .map(Tie::from)
        .toList();
  }

  private List<String> parentsOf(String child, Sex sex, List<Tie> known) {
    return parentsOf(child).stream()
        .filter(parent -> known.contains(new Tie(Relationship.Kind.PARENT, parent, child)))
        .filter(parent -> family.member(parent).flatMap(FamilyMember::sex).equals(Optional.of(sex)))
        .toList();
  }

  /** Whether following parents from a member leads back to them. */
  public boolean isOwnAncestor(String member) {
    Set<String> ancestors = new HashSet<>();
    Deque<String> waiting = new ArrayDeque<>(parentsOf(member));
    while (!waiting.isEmpty()) {
      String next = waiting.remove();
      if (ancestors.add(next)) {
        waiting.addAll(parentsOf(next));
      }
    }
    return ancestors.contains(member);
  }
}
