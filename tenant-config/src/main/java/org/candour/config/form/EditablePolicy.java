package org.candour.config.form;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.candour.config.edit.YamlLayout;

/** A policy being edited: its YAML text, its layout and the names of the items in it. */
public record EditablePolicy(String yaml, YamlLayout layout, ReferenceOptions lexicon) {
  /** Parses a policy; empty if the text is invalid, which can only be fixed by editing the YAML. */
  public static Optional<EditablePolicy> of(String yaml) {
    return YamlLayout.of(yaml)
        .map(
            yamlLayout ->
                new EditablePolicy(
                    yaml,
                    yamlLayout,
                    new ReferenceOptions((Map<?, ?>) yamlLayout.value("").orElseThrow())));
  }

  /** Returns the entries of the section at a path; empty if it is absent or not a map. */
  public Map<String, Object> keys(String at) {
    Map<String, Object> keys = new LinkedHashMap<>();
    if (layout.value(at).orElse("") instanceof Map<?, ?> section) {
      section.forEach((key, value) -> keys.put((String) key, value));
    }
    return keys;
  }

  /** Returns the path at which a rule is defined in full. */
  public Optional<String> ruleDefinitionPath(String rule) {
    return pathsWithRule(rule, "").stream()
        .filter(path -> layout.has(EditablePolicy.childPath(path, "says")))
        .findFirst();
  }

  /** Returns the paths of the sections under {@code below} that define or refer to a rule. */
  List<String> pathsWithRule(String rule, String below) {
    return layout.paths().stream()
        .filter(path -> path.equals("rule") || path.endsWith(".rule"))
        .filter(
            path -> below.isEmpty() || path.startsWith(below + ".") || path.startsWith(below + "["))
        .filter(path -> layout.value(path).equals(Optional.of(rule)))
        .map(EditablePolicy::parentPath)
        .toList();
  }

  /**
   * Returns whether the node at a path is a removable member of a collection. A sole member may be
   * written without a list.
   */
  public boolean isCollectionMember(String at) {
    boolean alone =
        layout.value(at).filter(Map.class::isInstance).isPresent()
            && lists(at, schema -> !schema.containsKey("additionalProperties"));
    return alone
        || (layout.has(at) && !parentPath(at).isEmpty() && lists(parentPath(at), schema -> true));
  }

  /** Returns the path of the last child of {@code at} that the older text does not have. */
  public Optional<String> lastAddedPath(String at, EditablePolicy older) {
    return layout.paths().stream()
        .filter(path -> !path.isEmpty() && parentPath(path).equals(at) && !older.layout.has(path))
        .reduce((previous, next) -> next);
  }

  private static boolean lists(String at, Predicate<Map<?, ?>> which) {
    return SchemaNavigator.published()
        .at(at)
        .filter(which)
        .filter(
            schema ->
                KeySchema.of(SchemaNavigator.published(), schema).kind() == FormField.Kind.PARTS)
        .isPresent();
  }

  /** Returns every rule id. */
  public List<String> rules() {
    return layout.paths().stream()
        .filter(path -> path.endsWith(".rule"))
        .flatMap(path -> layout.value(path).stream())
        .map(Object::toString)
        .distinct()
        .toList();
  }

  /** Returns a section's breadcrumb, such as "Review of a fall, Meeting". */
  public String breadcrumb(String at) {
    List<String> names = new ArrayList<>();
    for (String path = at; !path.isEmpty(); path = parentPath(path)) {
      layout
          .value(path)
          .flatMap(ReferenceOptions::title)
          .filter(name -> !names.contains(name))
          .ifPresent(name -> names.add(0, name));
    }
    return String.join(", ", names);
  }

  /** Returns how a message refers to the node at a path: by its quoted name, or by its kind. */
  public String describe(String at) {
    if (InlineTimeLimit.isAt(at)) {
      return "this "
          + PolicySectionActions.nameWithArticle(FormFieldFactory.LIMIT).replaceFirst("^an? ", "");
    }
    return layout
        .value(at)
        .flatMap(ReferenceOptions::name)
        .map(name -> "“" + name + "”")
        .orElse(
            PolicySectionActions.definitionName(at)
                .map(
                    part ->
                        "this "
                            + PolicySectionActions.nameWithArticle(part).replaceFirst("^an? ", ""))
                .orElse("this"));
  }

  /** Returns the partnership's source documents, by the names that rules cite. */
  public List<PolicyFormOption> documents() {
    return ReferenceOptions.keys(lexicon.root(), "documents").entrySet().stream()
        .map(e -> new PolicyFormOption((String) e.getKey(), ReferenceOptions.name(e), ""))
        .toList();
  }

  public static String parentPath(String path) {
    int cut = Math.max(path.lastIndexOf('.'), path.endsWith("]") ? path.lastIndexOf('[') : -1);
    return cut < 0 ? "" : path.substring(0, cut);
  }

  public static String lastSegment(String path) {
    return path.substring(parentPath(path).length()).replaceFirst("^\\.", "");
  }

  static String childPath(String path, String key) {
    return path.isEmpty() ? key : path + "." + key;
  }
}
