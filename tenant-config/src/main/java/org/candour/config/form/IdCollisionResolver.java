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
import org.candour.config.UploadContext;
import org.candour.config.edit.YamlEdit;
import org.candour.config.edit.YamlEdits;

/**
 * Renames new items whose ids another user has concurrently given to items of a different kind.
 * Forms derive ids from names, so an organisation and a body added under the same name would
 * collide.
 *
 * @param policy the text with unique ids
 * @param given the new ids, by old id
 */
public record IdCollisionResolver(String policy, Map<String, String> given) {

  /**
   * Renames the new items in the user's text whose ids collide with the newest text.
   *
   * @param base the common ancestor of the two texts
   */
  public static IdCollisionResolver of(String base, String newest, String mine) {
    if (base.equals(newest) || base.equals(mine)) {
      return new IdCollisionResolver(mine, Map.of());
    }
    Optional<EditablePolicy> was = EditablePolicy.of(base);
    Optional<EditablePolicy> editablePolicy = EditablePolicy.of(newest);
    Optional<EditablePolicy> own = EditablePolicy.of(mine);
    if (was.isEmpty() || editablePolicy.isEmpty() || own.isEmpty()) {
      return new IdCollisionResolver(mine, Map.of());
    }
    Set<String> old = new HashSet<>(was.get().layout().paths());
    String changed = mine;
    Map<String, String> given = new HashMap<>();
    List<String> paths = new ArrayList<>(own.get().layout().paths());
    Collections.reverse(
        paths); // Rename children first, because their paths contain the parent's old id.
    for (String path : paths) {
      if (!old.contains(path) && isTaken(path, old, own.get(), editablePolicy.get())) {
        String id = id(path, old, own.get(), editablePolicy.get());
        String renamed = rename(changed, path, id);
        if (!renamed.equals(changed)) {
          given.put(EditablePolicy.lastSegment(path), id);
          changed = renamed;
        }
      }
    }
    return new IdCollisionResolver(changed, given);
  }

  /** Applies the renames to the policy's examples. */
  public String applyToExamples(String yaml) {
    String examples = yaml;
    for (Map.Entry<String, String> rename : given.entrySet()) {
      examples =
          Pattern.compile("(?<![\\w-])" + Pattern.quote(rename.getKey()) + "(?![\\w-])")
              .matcher(examples)
              .replaceAll(Matcher.quoteReplacement(rename.getValue()));
    }
    return examples;
  }

  /** Returns whether the id belongs to a different new item that only the other text has. */
  private static boolean isTaken(
      String path, Set<String> old, EditablePolicy editablePolicy, EditablePolicy policy) {
    String place = EditablePolicy.parentPath(path);
    String id = EditablePolicy.lastSegment(path);
    return policy.layout().paths().stream()
        .filter(other -> other.endsWith("." + id) && !old.contains(other))
        .filter(other -> !editablePolicy.layout().has(other))
        .anyMatch(other -> IdNamespaces.mustDiffer(place, EditablePolicy.parentPath(other)));
  }

  /**
   * Returns the id already assigned to this item if it is being resubmitted, otherwise the next
   * free one.
   */
  private static String id(
      String path, Set<String> old, EditablePolicy editablePolicy, EditablePolicy policy) {
    String place = EditablePolicy.parentPath(path);
    Object value = editablePolicy.layout().value(path).orElseThrow();
    Set<String> taken = new HashSet<>(IdNamespaces.taken(editablePolicy, place));
    taken.addAll(IdNamespaces.taken(policy, place));
    return policy.keys(place).entrySet().stream()
        .filter(sibling -> !old.contains(EditablePolicy.childPath(place, sibling.getKey())))
        .filter(sibling -> sibling.getValue().equals(value))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElseGet(() -> PolicyIdGenerator.of(EditablePolicy.lastSegment(path), taken));
  }

  /**
   * Renames an item and all references to it. Returns the text unchanged if that would add errors.
   */
  private static String rename(String yaml, String path, String id) {
    EditablePolicy policy = EditablePolicy.of(yaml).orElseThrow();
    String was = EditablePolicy.lastSegment(path);
    List<YamlEdit> naming =
        policy.layout().paths().stream()
            .filter(IdCollisionResolver::isReference)
            .flatMap(at -> rewriteReference(policy, at, was, id).stream())
            .toList();
    String renamed =
        EditablePolicy.of(YamlEdits.apply(yaml, naming))
            .orElseThrow()
            .layout()
            .withKeyRenamed(path, id);
    return errorCount(renamed) > errorCount(yaml) ? yaml : renamed;
  }

  /** Returns whether the schema allows a reference at this path. */
  private static boolean isReference(String at) {
    return SchemaNavigator.published()
        .at(at.replaceFirst("\\[\\d+]$", ""))
        .filter(schema -> schema.containsKey("x-names"))
        .isPresent();
  }

  /** Rewrites a reference, either bare ("hospital") or in a phrase ("chair of hospital"). */
  private static Optional<YamlEdit> rewriteReference(
      EditablePolicy policy, String at, String was, String id) {
    return policy
        .layout()
        .value(at)
        .filter(String.class::isInstance)
        .map(String.class::cast)
        .filter(reference -> reference.equals(was) || reference.endsWith(" " + was))
        .map(
            reference ->
                new YamlEdit.Put(
                    at, reference.substring(0, reference.length() - was.length()) + id));
  }

  private static int errorCount(String yaml) {
    return ParsedDraft.of(yaml, UploadContext.unknown()).frameworkErrors().size();
  }
}
