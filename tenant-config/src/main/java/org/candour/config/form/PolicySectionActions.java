package org.candour.config.form;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.candour.config.form.FormField.Kind;

/**
 * Describes a policy section and the actions available on it as a whole.
 *
 * @param what its kind, such as "a seat"; empty if it has no form
 * @param removable whether it is a removable member of a collection
 * @param adds the items that can be added to it
 */
public record PolicySectionActions(String what, boolean removable, List<Add> adds) {
  /** An item that can be added, such as "a question". */
  public record Add(String what, String at) {}

  public PolicySectionActions {
    adds = List.copyOf(adds);
  }

  /** Describes the section at a path, whether or not it exists yet. */
  public static PolicySectionActions of(EditablePolicy policy, String at) {
    Optional<Map<?, ?>> schema =
        at.isEmpty() ? Optional.empty() : SchemaNavigator.published().at(at);
    Optional<KeySchema> takes =
        schema.map(definition -> KeySchema.of(SchemaNavigator.published(), definition));
    Optional<String> part = takes.flatMap(KeySchema::part);
    if (part.isEmpty()) {
      return new PolicySectionActions("", false, List.of());
    }
    List<Add> adds = new ArrayList<>();
    if (takes.get().kind() == Kind.PARTS) {
      adds.add(new Add(nameWithArticle(part.get()), at));
      return new PolicySectionActions("", false, adds);
    }
    for (FormField field : FormFieldFactory.of(part.get()).all()) {
      if (field.kind() == Kind.PARTS && field.first()) {
        String below = EditablePolicy.childPath(at, field.key());
        SchemaNavigator.published()
            .at(below)
            .flatMap(definition -> KeySchema.of(SchemaNavigator.published(), definition).part())
            .ifPresent(definitionName -> adds.add(new Add(nameWithArticle(definitionName), below)));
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
    return SchemaNavigator.published()
        .at(at)
        .flatMap(schema -> KeySchema.of(SchemaNavigator.published(), schema).part());
  }

  /** Returns the display name of a schema definition, such as "a seat". */
  public static String nameWithArticle(String part) {
    if (part.equals(FormFieldFactory.LIMIT)) {
      return nameWithArticle("limit"); // A limit written inline in a step.
    }
    String title =
        SchemaNavigator.text(SchemaNavigator.published().definition(part), "title")
            .orElse(ReferenceOptions.humanise(part));
    return title.substring(0, 1).toLowerCase(Locale.UK) + title.substring(1);
  }

  public boolean hasForm() {
    return !what.isEmpty();
  }
}
