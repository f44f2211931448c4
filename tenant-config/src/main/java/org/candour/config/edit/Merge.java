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
public record Merge(String text, List<Clash> clashes) {

  /**
   * A merge conflict: a node that both users changed.
   *
   * @param path the node's path
   * @param theirs the value in the newest text; empty if the other user removed it
   * @param mine this user's value; empty if this user removed it
   * @param edits the edits that turn {@code theirs} into {@code mine}
   */
  public record Clash(
      String path, Optional<Object> theirs, Optional<Object> mine, List<Edit> edits) {
    public Clash {
      edits = List.copyOf(edits);
    }

    /** Resolves this conflict in the merged text in favour of this user's version. */
    public String mineOn(String text) {
      return path.isEmpty() ? (String) mine.orElseThrow() : Edits.on(text, edits);
    }
  }

  public Merge {
    clashes = List.copyOf(clashes);
  }

  /** Merges the user's text with the newest text, both derived from {@code base}. */
  public static Merge of(String base, String newest, String mine) {
    if (newest.equals(base) || newest.equals(mine)) {
      return new Merge(mine, List.of());
    }
    if (mine.equals(base)) {
      return new Merge(newest, List.of());
    }
    Optional<Layout> was = Layout.of(base);
    Optional<Layout> theirs = Layout.of(newest);
    Optional<Layout> own = Layout.of(mine);
    if (was.isEmpty() || theirs.isEmpty() || own.isEmpty()) {
      // An unparseable text has no nodes, so the whole document conflicts.
      Clash whole = new Clash("", Optional.of(newest), Optional.of(mine), List.of());
      return new Merge(newest, List.of(whole));
    }
    return parts(was.get(), theirs.get(), own.get());
  }

  private static Merge parts(Layout base, Layout newest, Layout mine) {
    List<Edit> theirs = Edits.between(base, newest);
    List<Edit> own = new ArrayList<>(Edits.between(base, mine));
    own.removeAll(theirs);
    List<Edit> free = new ArrayList<>();
    Map<String, Clash> clashes = new LinkedHashMap<>();
    for (Edit edit : own) {
      Optional<String> met =
          theirs.stream().flatMap(other -> meeting(edit.where(), other.where())).findFirst();
      if (met.isEmpty()) {
        free.add(edit);
      } else {
        clashes.computeIfAbsent(met.get(), at -> clash(at, newest, mine));
      }
    }
    return new Merge(Edits.on(newest.yaml(), free), List.copyOf(clashes.values()));
  }

  private static Clash clash(String at, Layout newest, Layout mine) {
    Optional<Object> theirs = newest.value(at);
    Optional<Object> own = mine.value(at);
    if (own.isEmpty()) {
      return new Clash(at, theirs, own, List.of(new Edit.Remove(at)));
    }
    if (theirs.isPresent()) {
      return new Clash(at, theirs, own, Edits.between(at, theirs.get(), own.get()));
    }
    Span part = mine.at(at);
    String above = mine.above(part).map(Span::path).orElse("");
    return new Clash(
        at, theirs, own, List.of(new Edit.Add(above, part.key().map(Span.Key::name), own.get())));
  }

  /** Returns the outer of two paths if they are equal or one contains the other. */
  private static Stream<String> meeting(String one, String other) {
    if (within(one, other)) {
      return Stream.of(other);
    }
    return within(other, one) ? Stream.of(one) : Stream.empty();
  }

  private static boolean within(String one, String other) {
    boolean bothAdd = one.endsWith("[+]") && one.equals(other);
    return !bothAdd
        && (one.equals(other) || one.startsWith(other + ".") || one.startsWith(other + "["));
  }
}
