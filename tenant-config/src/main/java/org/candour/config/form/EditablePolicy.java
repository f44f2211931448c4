package org.candour.config.form;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.config.edit.YamlLayout;
import org.candour.config.schema.FrameworkSchema;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.criteria.GuessedMeanings;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.framework.Framework;

/** A policy being edited: its YAML text, its layout and the names of the items in it. */
public record EditablePolicy(String yaml, YamlLayout layout, ReferenceOptions lexicon) {
  /** Parses a policy; empty if the text is invalid, which can only be fixed by editing the YAML. */
  public static Optional<EditablePolicy> of(String yaml) {
    return YamlLayout.of(yaml)
        .map(
            yamlLayout ->
                new EditablePolicy(yaml, yamlLayout, new ReferenceOptions(yamlLayout, yaml)));
  }

  /** Returns the whole document, which is shared. Copy it before editing it. */
  public PolicyNode root() {
    return lexicon.root();
  }

  /** Returns as much of the framework as can be read. */
  public Optional<Framework> framework() {
    return lexicon.framework();
  }

  /** Returns a copy of the node at a path, which may be missing. */
  public PolicyNode at(PolicyPath path) {
    return layout.node(path);
  }

  public PolicyNode at(String path) {
    return layout.node(path);
  }

  public boolean has(PolicyPath path) {
    return layout.has(path.text());
  }

  /** Returns every path, in document order. */
  public List<PolicyPath> paths() {
    return layout.paths().stream().map(PolicyPath::of).toList();
  }

  /** Returns the id of the rule that a section defines or refers to. */
  public Optional<String> ruleAt(PolicyPath section) {
    return Optional.of(at(section.child("rule"))).filter(PolicyNode::isText).map(PolicyNode::text);
  }

  /** Returns the sections that define or refer to any rule. */
  public List<PolicyPath> ruledSections() {
    return layout.paths().stream()
        .filter(path -> path.endsWith(".rule"))
        .map(path -> PolicyPath.of(path).parent())
        .toList();
  }

  /** Returns the path at which a rule is defined in full. */
  public Optional<PolicyPath> ruleDefinitionPath(String rule) {
    return pathsWithRule(rule).stream().filter(path -> has(path.child("says"))).findFirst();
  }

  /** Returns the sections that define or refer to a rule. */
  public List<PolicyPath> pathsWithRule(String rule) {
    return layout.paths().stream()
        .filter(path -> (path.equals("rule") || path.endsWith(".rule")) && at(path).is(rule))
        .map(path -> PolicyPath.of(path).parent())
        .toList();
  }

  /**
   * Returns whether the node at a path is a removable member of a collection. A sole member may be
   * written without a list.
   */
  public boolean isCollectionMember(String at) {
    PolicyPath path = PolicyPath.of(at);
    boolean alone =
        at(path).isMapping() && isCollection(path) && !FrameworkSchema.isKeyedById(path);
    return alone || (has(path) && !path.parent().isRoot() && isCollection(path.parent()));
  }

  private static boolean isCollection(PolicyPath path) {
    return KeySchema.at(path).kind() == FormField.Kind.PARTS;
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
  public String breadcrumb(PolicyPath section) {
    List<String> names = new ArrayList<>();
    for (PolicyPath path : section.ancestry()) {
      SectionNames.title(at(path))
          .filter(name -> !names.contains(name))
          .ifPresent(name -> names.add(0, name));
    }
    return String.join(", ", names);
  }

  public String breadcrumb(String section) {
    return breadcrumb(PolicyPath.of(section));
  }

  /** Returns how a message refers to the node at a path: by its quoted name, or by its kind. */
  public String describe(String at) {
    PolicyPath path = PolicyPath.of(at);
    return SectionNames.name(at(path))
        .map(name -> "“" + name + "”")
        .or(() -> SectionNames.kindAt(path).map(kind -> kind.replaceFirst("^an? ", "this ")))
        .orElse("this");
  }

  /** Returns the partnership's source documents, by the names that rules cite. */
  public List<PolicyFormOption> documents() {
    return root().get("documents").children().stream().map(PolicyFormOption::of).toList();
  }

  /**
   * Returns the ids of the facts that say who the subject is. Of two with one meaning, it prefers
   * the one that reviews of this category ask for. The draft need not be valid.
   */
  List<String> factsIdentifyingSubject(String category) {
    List<String> preferred =
        at("reviews").children().stream()
            .filter(review -> review.get("concept").is(category))
            .flatMap(review -> review.get("referral").texts("facts").stream())
            .toList();
    Map<Meaning, String> chosen = new LinkedHashMap<>();
    for (PolicyNode fact : at("facts").children()) {
      Meaning meaning =
          Meaning.withKeyword(fact.text("means")).orElseGet(() -> GuessedMeanings.ofId(fact.key()));
      if (meaning.identifiesSubject()) {
        chosen.merge(
            meaning, fact.key(), (first, later) -> preferred.contains(later) ? later : first);
      }
    }
    return List.copyOf(chosen.values());
  }
}
