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
import org.candour.config.schema.FrameworkSchema;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;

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
    Optional<EditablePolicy> latest = EditablePolicy.of(newest);
    Optional<EditablePolicy> own = EditablePolicy.of(mine);
    if (was.isEmpty() || latest.isEmpty() || own.isEmpty()) {
      return new IdCollisionResolver(mine, Map.of());
    }
    Set<PolicyPath> old = new HashSet<>(was.get().paths());
    String changed = mine;
    Map<String, String> given = new HashMap<>();
    List<PolicyPath> paths = new ArrayList<>(own.get().paths());
    Collections.reverse(
        paths); // Rename children first, because their paths contain the parent's old id.
    for (PolicyPath path : paths) {
      if (!old.contains(path) && isTaken(path, old, own.get(), latest.get())) {
        String id = id(path, old, own.get(), latest.get());
        String renamed = rename(changed, path, id);
        if (!renamed.equals(changed)) {
          given.put(path.key(), id);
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
      PolicyPath path, Set<PolicyPath> old, EditablePolicy own, EditablePolicy policy) {
    PolicyPath collection = path.parent();
    String id = path.key();
    return policy.paths().stream()
        .filter(other -> other.endsWith(id) && !old.contains(other))
        .filter(other -> !own.has(other))
        .anyMatch(other -> IdNamespaces.mustDiffer(collection, other.parent()));
  }

  /**
   * Returns the id already assigned to this item if it is being resubmitted, otherwise the next
   * free one.
   */
  private static String id(
      PolicyPath path, Set<PolicyPath> old, EditablePolicy own, EditablePolicy policy) {
    PolicyPath collection = path.parent();
    PolicyNode value = own.at(path);
    Set<String> taken = new HashSet<>(IdNamespaces.taken(own, collection));
    taken.addAll(IdNamespaces.taken(policy, collection));
    return policy.at(collection).children().stream()
        .filter(sibling -> !old.contains(sibling.path()) && sibling.equals(value))
        .map(PolicyNode::key)
        .findFirst()
        .orElseGet(() -> PolicyIdGenerator.of(path.key(), taken));
  }

  /**
   * Renames an item and all references to it. Returns the text unchanged if that would add errors.
   */
  private static String rename(String yaml, PolicyPath path, String id) {
    EditablePolicy policy = EditablePolicy.of(yaml).orElseThrow();
    String was = path.key();
    List<YamlEdit> naming =
        policy.paths().stream()
            .filter(IdCollisionResolver::isReference)
            .flatMap(at -> rewriteReference(policy, at, was, id).stream())
            .toList();
    String renamed =
        EditablePolicy.of(YamlEdits.apply(yaml, naming))
            .orElseThrow()
            .layout()
            .withKeyRenamed(path.text(), id);
    return errorCount(renamed) > errorCount(yaml) ? yaml : renamed;
  }

  /** Returns whether the schema allows a reference at this path. */
  private static boolean isReference(PolicyPath at) {
    return FrameworkSchema.at(at.withoutLastIndex()).has("x-names");
  }

  /** Rewrites a reference, either bare ("hospital") or in a phrase ("chair of hospital"). */
  private static Optional<YamlEdit> rewriteReference(
      EditablePolicy policy, PolicyPath at, String was, String id) {
    return Optional.of(policy.at(at).text())
        .filter(reference -> reference.equals(was) || reference.endsWith(" " + was))
        .map(
            reference ->
                new YamlEdit.Put(
                    at.text(), reference.substring(0, reference.length() - was.length()) + id));
  }

  private static int errorCount(String yaml) {
    return ParsedDraft.of(yaml, UploadContext.unknown()).frameworkErrors().size();
  }
}
