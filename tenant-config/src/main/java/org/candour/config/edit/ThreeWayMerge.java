package org.candour.config.edit;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;

/**
 * The result of a node-by-node three-way merge of two users' changes to one document.
 *
 * @param text the newest text with the user's non-conflicting changes applied; conflicting nodes
 *     keep the other user's version
 * @param conflicts the merge conflicts, for the user to resolve
 */
public record ThreeWayMerge(String text, List<Conflict> conflicts) {

  /**
   * A merge conflict: a node that both users changed.
   *
   * @param path the node's path
   * @param newestValue the value in the newest text; empty if the other user removed it
   * @param mine this user's value; empty if this user removed it
   * @param edits the edits that turn {@code newestValue} into {@code mine}
   */
  public record Conflict(
      String path, Optional<Object> newestValue, Optional<Object> mine, List<YamlEdit> edits) {
    public Conflict {
      edits = List.copyOf(edits);
    }

    /** Resolves this conflict in the merged text in favour of this user's version. */
    public String applyMineTo(String text) {
      return path.isEmpty() ? (String) mine.orElseThrow() : YamlEdits.apply(text, edits);
    }
  }

  public ThreeWayMerge {
    conflicts = List.copyOf(conflicts);
  }

  /** Merges the user's text with the newest text, both derived from {@code base}. */
  public static ThreeWayMerge of(String base, String newest, String mine) {
    if (newest.equals(base) || newest.equals(mine)) {
      return new ThreeWayMerge(mine, List.of());
    }
    if (mine.equals(base)) {
      return new ThreeWayMerge(newest, List.of());
    }
    Optional<YamlLayout> was = YamlLayout.of(base);
    Optional<YamlLayout> yamlLayout = YamlLayout.of(newest);
    Optional<YamlLayout> own = YamlLayout.of(mine);
    if (was.isEmpty() || yamlLayout.isEmpty() || own.isEmpty()) {
      // An unparseable text has no nodes, so the whole document conflicts.
      Conflict whole = new Conflict("", Optional.of(newest), Optional.of(mine), List.of());
      return new ThreeWayMerge(newest, List.of(whole));
    }
    return mergeNodes(was.get(), yamlLayout.get(), own.get());
  }

  private static ThreeWayMerge mergeNodes(
      YamlLayout base, YamlLayout newest, YamlLayout yamlLayout) {
    List<YamlEdit> newerEdits = YamlEdits.between(base, newest);
    List<YamlEdit> own = new ArrayList<>(YamlEdits.between(base, yamlLayout));
    own.removeAll(newerEdits);
    List<YamlEdit> nonConflicting = new ArrayList<>();
    Map<String, Conflict> conflicts = new LinkedHashMap<>();
    for (YamlEdit edit : own) {
      Optional<String> conflictPath =
          newerEdits.stream()
              .flatMap(other -> overlap(edit.affectedPath(), other.affectedPath()))
              .findFirst();
      if (conflictPath.isEmpty()) {
        nonConflicting.add(edit);
      } else {
        conflicts.computeIfAbsent(conflictPath.get(), at -> conflict(at, newest, yamlLayout));
      }
    }
    for (String questions : insertedQuestions(base, yamlLayout, nonConflicting)) {
      if (newerEdits.stream()
          .allMatch(other -> overlap(questions, other.affectedPath()).findAny().isEmpty())) {
        nonConflicting.removeIf(edit -> within(edit.affectedPath(), questions));
        nonConflicting.add(new YamlEdit.Put(questions, yamlLayout.value(questions).orElseThrow()));
      }
    }
    return new ThreeWayMerge(
        BatchEditor.apply(newest, nonConflicting), List.copyOf(conflicts.values()));
  }

  /**
   * Returns the forms in which a question was added above an existing one. An addition appends, so
   * only replacing all the questions keeps their order.
   */
  private static List<String> insertedQuestions(
      YamlLayout base, YamlLayout mine, List<YamlEdit> edits) {
    return edits.stream()
        .flatMap(edit -> edit instanceof YamlEdit.Add add ? Stream.of(add.path()) : Stream.empty())
        .filter(path -> path.endsWith(".asks"))
        .distinct()
        .filter(path -> hasInsertion(base.node(path), mine.node(path)))
        .toList();
  }

  private static Conflict conflict(String at, YamlLayout newest, YamlLayout yamlLayout) {
    Optional<Object> newestValue = newest.value(at);
    Optional<Object> own = yamlLayout.value(at);
    if (own.isEmpty()) {
      return new Conflict(at, newestValue, own, List.of(new YamlEdit.Remove(at)));
    }
    if (newestValue.isPresent()) {
      return new Conflict(
          at, newestValue, own, YamlEdits.between(at, newestValue.get(), own.get()));
    }
    YamlSpan part = yamlLayout.at(at);
    String above = yamlLayout.parent(part).map(YamlSpan::path).orElse("");
    return new Conflict(
        at,
        newestValue,
        own,
        List.of(new YamlEdit.Add(above, part.key().map(YamlSpan.Key::name), own.get())));
  }

  /** Returns the outer of two paths if they are equal or one contains the other. */
  private static Stream<String> overlap(String path, String other) {
    if (within(path, other)) {
      return Stream.of(other);
    }
    return within(other, path) ? Stream.of(path) : Stream.empty();
  }

  private static boolean within(String path, String other) {
    boolean bothAdd = path.endsWith("[+]") && path.equals(other);
    return !bothAdd && PolicyPath.of(path).isWithin(other);
  }

  private static boolean hasInsertion(PolicyNode before, PolicyNode after) {
    return after.keys().stream().dropWhile(before::has).anyMatch(before::has);
  }
}
