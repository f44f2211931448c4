package org.candour.config.edit;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;

/**
 * Removes examples, together with any that continue from them and would have no starting point.
 *
 * @param gone the ids of the examples removed entirely
 * @param rows the paths of the rows removed from other examples
 */
public record ExampleRemoval(String yaml, Set<String> gone, List<String> rows) {
  private static final String EXAMPLES = "examples";
  private static final Pattern PART = Pattern.compile("examples[.]([^.\\[]+).*");

  /** For each key that says what an example plays, the collection of the policy that it names. */
  private static final Map<String, String> COLLECTIONS =
      Map.of(
          "review",
          "reviews",
          "refer",
          "reviews",
          "occasion",
          "occasions",
          "fulfil",
          "duties",
          "duties",
          "duties");

  /**
   * Computes the removal.
   *
   * @param paths any paths inside the examples or rows to remove
   */
  public static Optional<ExampleRemoval> of(String yaml, Collection<String> paths) {
    return YamlLayout.of(yaml).map(layout -> of(yaml, layout, paths));
  }

  private static ExampleRemoval of(String yaml, YamlLayout layout, Collection<String> paths) {
    PolicyNode all = layout.node(EXAMPLES);
    Set<String> gone = new LinkedHashSet<>();
    Map<String, Set<String>> rows = new LinkedHashMap<>();
    for (String path : paths) {
      String id = id(path);
      if (!all.has(id)) {
        continue;
      }
      String example = EXAMPLES + "." + id;
      String row = path.replaceFirst("^(" + Pattern.quote(example) + "\\.rows\\[\\d+]).*$", "$1");
      if (row.matches(".*\\.rows\\[\\d+]")) {
        rows.computeIfAbsent(id, exampleId -> new LinkedHashSet<>()).add(row);
      } else {
        gone.add(id);
      }
    }
    rows.forEach(
        (id, removedRows) -> {
          if (all.get(id).items("rows").size() == removedRows.size()) {
            gone.add(id);
          }
        });
    rows.keySet().removeAll(gone);
    while (addDependants(all, gone)) {
      // Repeat until no remaining example continues from a removed one.
    }
    rows.keySet().removeAll(gone);
    return new ExampleRemoval(yaml, gone, rows.values().stream().flatMap(Set::stream).toList());
  }

  /**
   * Returns the removal of the examples and rows that play these types of review, duties or events.
   */
  public static Optional<ExampleRemoval> ofSections(String yaml, List<PolicyPath> sections) {
    if (sections.isEmpty()) {
      return Optional.empty();
    }
    return of(
        yaml,
        YamlLayout.rootOf(yaml)
            .get(EXAMPLES)
            .descendants()
            .filter(node -> sections.stream().anyMatch(section -> plays(node, section)))
            .map(node -> node.path().text())
            .toList());
  }

  private static boolean plays(PolicyNode node, PolicyPath section) {
    return (node.is(section.key()) || node.has(section.key()))
        && section.parent().key().equals(COLLECTIONS.get(node.key()));
  }

  public static String withoutReviews(String yaml, Set<String> reviews) {
    return ofSections(yaml, reviews.stream().map(PolicyPath.of("reviews")::child).toList())
        .map(ExampleRemoval::text)
        .orElse(yaml);
  }

  /** Returns the paths of the examples and rows removed. */
  public List<PolicyPath> paths() {
    return Stream.concat(
            gone.stream().map(PolicyPath.of(EXAMPLES)::child), rows.stream().map(PolicyPath::of))
        .toList();
  }

  /** Returns the id of the example that contains a path; empty if there is none. */
  private static String id(String path) {
    Matcher part = PART.matcher(path);
    return part.matches() ? part.group(1) : "";
  }

  private static boolean addDependants(PolicyNode all, Set<String> gone) {
    return gone.addAll(
        all.children().stream()
            .filter(example -> gone.contains(example.text("from")))
            .map(PolicyNode::key)
            .toList());
  }

  /** Returns the number of examples and rows removed. */
  public int count() {
    return gone.size() + rows.size();
  }

  /** Returns the text after the removal; empty if no example remains. */
  public String text() {
    YamlLayout layout = YamlLayout.of(yaml).orElseThrow();
    PolicyNode all = layout.node(EXAMPLES);
    if (all.isMapping() && gone.size() == all.keys().size()) {
      return "";
    }
    List<YamlEdit> edits = new ArrayList<>();
    List<String> places = layout.paths();
    rows.stream()
        .sorted((row, other) -> places.indexOf(other) - places.indexOf(row))
        .forEach(row -> edits.add(new YamlEdit.Remove(row)));
    gone.forEach(id -> edits.add(new YamlEdit.Remove(EXAMPLES + "." + id)));
    return BatchEditor.apply(layout, edits);
  }
}
