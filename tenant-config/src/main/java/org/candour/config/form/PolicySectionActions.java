package org.candour.config.form;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.config.form.FormField.Kind;
import org.candour.config.schema.FrameworkSchema;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.rule.Sentence;

/**
 * Describes a policy section and the actions available on it as a whole.
 *
 * @param itemName its kind, such as "a seat"; empty if it has no form
 * @param removable whether it is a removable member of a collection
 * @param adds the items that can be added to it
 */
public record PolicySectionActions(String itemName, boolean removable, List<Add> adds) {
  /** An item that can be added, such as "a question". */
  public record Add(String itemName, String at) {}

  public PolicySectionActions {
    adds = List.copyOf(adds);
  }

  /** Describes the section at a path, whether or not it exists yet. */
  public static PolicySectionActions of(EditablePolicy policy, String at) {
    PolicyPath path = PolicyPath.of(at);
    KeySchema schema = KeySchema.at(path);
    Optional<String> part = path.isRoot() ? Optional.empty() : schema.part();
    if (part.isEmpty()) {
      return new PolicySectionActions("", false, List.of());
    }
    List<Add> adds = new ArrayList<>();
    if (schema.kind() == Kind.PARTS) {
      adds.add(new Add(nameWithArticle(part.get()), at));
      return new PolicySectionActions("", false, adds);
    }
    for (FormField field : FormFieldFactory.of(part.get()).all()) {
      if (field.kind() == Kind.PARTS && field.primary()) {
        PolicyPath below = path.child(field.key());
        KeySchema.at(below)
            .part()
            .ifPresent(member -> adds.add(new Add(nameWithArticle(member), below.text())));
      }
    }
    return new PolicySectionActions(
        nameWithArticle(part.get()), policy.isCollectionMember(at), adds);
  }

  /**
   * Returns the schema definition name of the section at a path, or of the members of the
   * collection there.
   */
  public static Optional<String> definitionName(String at) {
    return KeySchema.at(PolicyPath.of(at)).part();
  }

  /** Returns the display name of a schema definition, such as "a seat". */
  public static String nameWithArticle(String part) {
    if (part.equals(FormFieldFactory.LIMIT)) {
      return nameWithArticle("limit"); // A limit written inline in a step.
    }
    String title =
        FrameworkSchema.definition(part).findText("title").orElse(SectionNames.humanise(part));
    return Sentence.uncapitalise(title);
  }

  public boolean hasForm() {
    return !itemName.isEmpty();
  }
}
