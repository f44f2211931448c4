package org.candour.config.edit;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of a node-by-node three-way merge of two users' changes to one document.
 *
 * @param text the newest text with the user's non-conflicting changes applied; conflicting nodes
 *     keep the other user's version
 * @param clashes the merge conflicts, for the user to resolve
 */
public record ThreeWayMerge(String text, List<Conflict> clashes) {

  /**
   * A merge conflict: a node that both users changed.
   *
   * @param path the node's path
   * @param theirs the value in the newest text; empty if the other user removed it
   * @param mine this user's value; empty if this user removed it
   * @param edits the edits that turn {@code theirs} into {@code mine}
   */
  public record Conflict(
      String path, Optional<Object> theirs, Optional<Object> mine, List<YamlEdit> edits) {
    public Conflict {
      edits = List.copyOf(edits);
    }

    /** Resolves this conflict in the merged text in favour of this user's version. */
    public String applyMineTo(String text) {
      return path.isEmpty() ? (String) mine.orElseThrow() : YamlEdits.apply(text, edits);
    }
  }

  public ThreeWayMerge {
    clashes = List.copyOf(clashes);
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
    List<YamlEdit> yamlEdits = YamlEdits.between(base, newest);
    List<YamlEdit> own = new ArrayList<>(YamlEdits.between(base, yamlLayout));
    own.removeAll(yamlEdits);
    List<YamlEdit> nonConflicting = new ArrayList<>();
    Map<String, Conflict> clashes = new LinkedHashMap<>();
    for (YamlEdit edit : own) {
      Optional<String> conflictPath =
          yamlEdits.stream()
              .flatMap(other -> overlap(edit.affectedPath(), other.affectedPath()))
              .findFirst();
      if (conflictPath.isEmpty()) {
        nonConflicting.add(edit);
      } else {
        clashes.computeIfAbsent(conflictPath.get(), at -> clash(at, newest, yamlLayout));
      }
    }
    for (String asks : insertedQuestions(base, yamlLayout, nonConflicting)) {
      if (yamlEdits.stream()
          .allMatch(other -> overlap(asks, other.affectedPath()).findAny().isEmpty())) {
        nonConflicting.removeIf(edit -> within(edit.affectedPath(), asks));
        nonConflicting.add(new YamlEdit.Put(asks, yamlLayout.value(asks).orElseThrow()));
      }
    }
    return new ThreeWayMerge(
        BatchEditor.apply(newest, nonConflicting), List.copyOf(clashes.values()));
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
        .filter(
            path ->
                base.value(path).orElse("") instanceof Map<?, ?> before
                    && mine.value(path).orElse("") instanceof Map<?, ?> now
                    && now.keySet().stream()
                        .dropWhile(before::containsKey)
                        .anyMatch(before::containsKey))
        .toList();
  }

  private static Conflict clash(String at, YamlLayout newest, YamlLayout yamlLayout) {
    Optional<Object> theirs = newest.value(at);
    Optional<Object> own = yamlLayout.value(at);
    if (own.isEmpty()) {
      return new Conflict(at, theirs, own, List.of(new YamlEdit.Remove(at)));
    }
    if (theirs.isPresent()) {
      return new Conflict(at, theirs, own, YamlEdits.between(at, theirs.get(), own.get()));
    }
    YamlSpan part = yamlLayout.at(at);
    String above = yamlLayout.parent(part).map(YamlSpan::path).orElse("");
    return new Conflict(
        at,
        theirs,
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
    return !bothAdd
        && (path.equals(other) || path.startsWith(other + ".") || path.startsWith(other + "["));
  }
}
