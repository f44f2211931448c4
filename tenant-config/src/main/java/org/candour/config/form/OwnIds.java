package org.candour.config.form;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.config.Posted;
import org.candour.config.edit.Edit;
import org.candour.config.edit.Edits;

/**
 * Renames new items whose ids another user has concurrently given to items of a different kind.
 * Forms derive ids from names, so an organisation and a body added under the same name would
 * collide.
 *
 * @param policy the text with unique ids
 * @param given the new ids, by old id
 */
public record OwnIds(String policy, Map<String, String> given) {

  /**
   * Renames the new items in the user's text whose ids collide with the newest text.
   *
   * @param base the common ancestor of the two texts
   */
  public static OwnIds of(String base, String newest, String mine) {
    if (base.equals(newest) || base.equals(mine)) {
      return new OwnIds(mine, Map.of());
    }
    Optional<Manuscript> was = Manuscript.of(base);
    Optional<Manuscript> theirs = Manuscript.of(newest);
    Optional<Manuscript> own = Manuscript.of(mine);
    if (was.isEmpty() || theirs.isEmpty() || own.isEmpty()) {
      return new OwnIds(mine, Map.of());
    }
    Set<String> old = new HashSet<>(was.get().layout().paths());
    String changed = mine;
    Map<String, String> given = new HashMap<>();
    List<String> paths = new ArrayList<>(own.get().layout().paths());
    Collections.reverse(
        paths); // Rename children first, because their paths contain the parent's old id.
    for (String path : paths) {
      if (!old.contains(path) && isTaken(path, old, own.get(), theirs.get())) {
        String id = id(path, old, own.get(), theirs.get());
        String renamed = named(changed, path, id);
        if (!renamed.equals(changed)) {
          given.put(Manuscript.last(path), id);
          changed = renamed;
        }
      }
    }
    return new OwnIds(changed, given);
  }

  /** Applies the renames to the policy's examples. */
  public String examples(String yaml) {
    String examples = yaml;
    for (Map.Entry<String, String> one : given.entrySet()) {
      examples =
          Pattern.compile("(?<![\\w-])" + Pattern.quote(one.getKey()) + "(?![\\w-])")
              .matcher(examples)
              .replaceAll(Matcher.quoteReplacement(one.getValue()));
    }
    return examples;
  }

  /** Returns whether the id belongs to a different new item that only the other text has. */
  private static boolean isTaken(String path, Set<String> old, Manuscript mine, Manuscript theirs) {
    String place = Manuscript.above(path);
    String id = Manuscript.last(path);
    return theirs.layout().paths().stream()
        .filter(other -> other.endsWith("." + id) && !old.contains(other))
        .filter(other -> !mine.layout().has(other))
        .anyMatch(other -> SharedIds.apart(place, Manuscript.above(other)));
  }

  /**
   * Returns the id already assigned to this item if it is being resubmitted, otherwise the next
   * free one.
   */
  private static String id(String path, Set<String> old, Manuscript mine, Manuscript theirs) {
    String place = Manuscript.above(path);
    Object value = mine.layout().value(path).orElseThrow();
    Set<String> taken = new HashSet<>(SharedIds.taken(mine, place));
    taken.addAll(SharedIds.taken(theirs, place));
    return theirs.keys(place).entrySet().stream()
        .filter(one -> !old.contains(Manuscript.below(place, one.getKey())))
        .filter(one -> one.getValue().equals(value))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElseGet(() -> NewIds.of(Manuscript.last(path), taken));
  }

  /**
   * Renames an item and all references to it. Returns the text unchanged if that would add errors.
   */
  private static String named(String yaml, String path, String id) {
    Manuscript text = Manuscript.of(yaml).orElseThrow();
    String was = Manuscript.last(path);
    List<Edit> naming =
        text.layout().paths().stream()
            .filter(OwnIds::names)
            .flatMap(at -> put(text, at, was, id).stream())
            .toList();
    String renamed = Manuscript.of(Edits.on(yaml, naming)).orElseThrow().layout().keyed(path, id);
    return defects(renamed) > defects(yaml) ? yaml : renamed;
  }

  /** Returns whether the schema allows a reference at this path. */
  private static boolean names(String at) {
    return Grammar.published()
        .at(at.replaceFirst("\\[\\d+]$", ""))
        .filter(schema -> schema.containsKey("x-names"))
        .isPresent();
  }

  /** Rewrites a reference, either bare ("hospital") or in a phrase ("chair of hospital"). */
  private static Optional<Edit> put(Manuscript text, String at, String was, String id) {
    return text.layout()
        .value(at)
        .filter(String.class::isInstance)
        .map(String.class::cast)
        .filter(said -> said.equals(was) || said.endsWith(" " + was))
        .map(said -> new Edit.Put(at, said.substring(0, said.length() - was.length()) + id));
  }

  private static int defects(String yaml) {
    return ReadDraft.of(yaml, Posted.unknown()).defects().size();
  }
}
