package org.candour.application.cases.family;

import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.candour.domain.criteria.Value;
import org.candour.domain.time.PartialDate;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.family.Sex;

/**
 * Gives each member of a tree a row and a column. Partners stay side by side as one block. Blocks
 * are repeatedly moved under their parents and over their children, and pushed apart where they
 * overlap.
 */
final class GenogramLayout {
  private static final int PASSES = 4;

  private final GenogramPeople people;
  private final FamilyTree tree;
  private final NavigableMap<Integer, List<List<String>>> rows = new TreeMap<>();
  private final Map<String, Double> columns = new HashMap<>();

  GenogramLayout(GenogramPeople people, FamilyTree tree) {
    this.people = people;
    this.tree = tree;
    for (String member :
        tree.members().stream().sorted(Comparator.comparing(this::birth)).toList()) {
      if (!columns.containsKey(member)) {
        List<String> block = blockOf(member);
        block.forEach(each -> columns.put(each, 0.0));
        rows.computeIfAbsent(tree.generation(member), key -> new ArrayList<>()).add(block);
      }
    }
    for (int pass = 0; pass < PASSES; pass++) {
      rows.values().forEach(row -> arrange(row, this::shiftsToParents));
      rows.descendingMap().values().forEach(row -> arrange(row, this::shiftsToChildren));
    }
    rows.values().stream().skip(1).forEach(row -> arrange(row, this::shiftsToParents));
    double left = Collections.min(columns.values());
    columns.replaceAll((member, column) -> column - left);
  }

  private LocalDate birth(String member) {
    return people
        .member(member)
        .flatMap(FamilyMember::born)
        .flatMap(Value::knownDay)
        .map(PartialDate::first)
        .orElse(LocalDate.MAX);
  }

  /** Orders a chain of partners from one end: by convention the earlier partner, or the man. */
  private List<String> blockOf(String member) {
    String end =
        Collections.min(
            chainFrom(member, new ArrayList<>()),
            Comparator.comparing((String each) -> partnersOf(each).size())
                .thenComparing(each -> !isParentOfSubject(each))
                .thenComparing(
                    each ->
                        !people
                            .member(each)
                            .flatMap(FamilyMember::sex)
                            .equals(Optional.of(Sex.MALE))));
    return chainFrom(end, new ArrayList<>());
  }

  private boolean isParentOfSubject(String member) {
    return tree.siblingGroups().stream()
        .anyMatch(
            group ->
                group.parents().contains(member)
                    && group.children().stream().anyMatch(people::isReviewed));
  }

  private List<String> chainFrom(String member, List<String> chain) {
    if (!chain.contains(member)) {
      chain.add(member);
      partnersOf(member).forEach(partner -> chainFrom(partner, chain));
    }
    return chain;
  }

  private List<String> partnersOf(String member) {
    return tree.members().stream()
        .filter(other -> tree.couples().stream().anyMatch(couple -> couple.joins(member, other)))
        .toList();
  }

  /** Every child aims for the same point, so that siblings keep their order of birth. */
  private DoubleStream shiftsToParents(List<String> block) {
    return block.stream()
        .flatMapToDouble(
            member ->
                tree.siblingGroups().stream()
                    .filter(group -> group.children().contains(member))
                    .mapToDouble(
                        group ->
                            (group.parents().isEmpty() ? centre(group.children()) : descent(group))
                                - column(member)));
  }

  private DoubleStream shiftsToChildren(List<String> block) {
    return tree.siblingGroups().stream()
        .filter(group -> group.parents().stream().anyMatch(block::contains))
        .mapToDouble(group -> centre(group.children()) - descent(group));
  }

  /** A run of touching blocks, placed at the mean of the positions that they aim for. */
  private record Run(List<String> members, double sumOfStarts, int blocks) {
    double start() {
      return sumOfStarts / blocks;
    }

    Run followedBy(Run next) {
      return new Run(
          Stream.concat(members.stream(), next.members.stream()).toList(),
          sumOfStarts + next.sumOfStarts - (double) members.size() * next.blocks,
          blocks + next.blocks);
    }
  }

  private void arrange(List<List<String>> row, Function<List<String>, DoubleStream> shifts) {
    Map<List<String>, Double> aims = new HashMap<>();
    row.forEach(block -> aims.put(block, centre(block) + shifts.apply(block).average().orElse(0)));
    // Rounded, so that floating-point error does not reorder siblings.
    row.sort(Comparator.comparingLong(block -> Math.round(100 * aims.getOrDefault(block, 0.0))));
    Deque<Run> runs = new ArrayDeque<>();
    for (List<String> block : row) {
      Run run = new Run(block, aims.getOrDefault(block, 0.0) - (block.size() - 1) / 2.0, 1);
      while (!runs.isEmpty()
          && runs.getLast().start() + runs.getLast().members().size() > run.start()) {
        run = runs.removeLast().followedBy(run);
      }
      runs.addLast(run);
    }
    for (Run run : runs) {
      for (int index = 0; index < run.members().size(); index++) {
        columns.put(run.members().get(index), run.start() + index);
      }
    }
  }

  private double centre(List<String> members) {
    return members.stream().mapToDouble(this::column).average().orElse(0);
  }

  /** Returns the column, from 0. Members of one row are at least one column apart. */
  double column(String member) {
    return columns.getOrDefault(member, 0.0);
  }

  /** Returns the row, from 0 for the oldest generation. */
  int row(String member) {
    return tree.generation(member) - rows.firstKey();
  }

  /** Returns the column of the line from parents to their children, which passes between labels. */
  double descent(FamilyTree.SiblingGroup group) {
    DoubleSummaryStatistics parents =
        group.parents().stream().mapToDouble(this::column).summaryStatistics();
    return group.parents().size() == 1 ? parents.getMax() : parents.getMax() - 0.5;
  }

  double columnCount() {
    return Collections.max(columns.values()) + 1;
  }

  int rowCount() {
    return rows.size();
  }
}
