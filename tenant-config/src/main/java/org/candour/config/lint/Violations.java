package org.candour.config.lint;

import java.util.List;
import java.util.stream.Stream;
import org.candour.config.error.ErrorCollector;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.tree.PolicyPath;
import org.candour.config.yaml.YamlTree;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;

/** Records the problems that the semantic checks find in one section of a document. */
record Violations(YamlTree tree, ErrorCollector errors, PolicyPath section) {
  /** Narrows to a path below this section. */
  Violations in(String path) {
    return new Violations(tree, errors, section.child(path));
  }

  Violations in(ReviewType review, Step step) {
    return new Violations(tree, errors, PolicyPath.ofStep(review, step.id()));
  }

  /** Locates a problem at the section itself. */
  void add(Kind kind, String... arguments) {
    atFirst(List.of(), kind, arguments);
  }

  /** Locates a problem at a key, or at the section if the key is not written. */
  void at(String key, Kind kind, String... arguments) {
    atFirst(List.of(key), kind, arguments);
  }

  /** Locates a problem at the first of these keys that is written, or else at the section. */
  void atFirst(List<String> keys, Kind kind, String... arguments) {
    report(Stream.concat(keys.stream().map(section::child), Stream.of(section)), kind, arguments);
  }

  /** Locates a problem at a key that can be written in several places. */
  void atOneOf(List<String> keys, Kind kind, String... arguments) {
    report(keys.stream().map(section::child), kind, arguments);
  }

  /**
   * Locates a problem in a step's time limit. The first limit may be written in the step itself.
   */
  void inLimit(int number, List<String> keys, Kind kind, String... arguments) {
    List<String> places = List.of("", "limits[" + number + "].", "limits[" + (number - 1) + "].");
    atOneOf(
        keys.stream().flatMap(key -> places.stream().map(place -> place + key)).toList(),
        kind,
        arguments);
  }

  /** Reports a key that cannot be used together with something else. */
  void conflict(String key, String with) {
    at(key, Kind.NOT_TOGETHER, key, with);
  }

  /** Reports a reference to something that does not exist. */
  void dangling(String key, String noun, String id) {
    in(key).add(Kind.DANGLING, noun, id);
  }

  private void report(Stream<PolicyPath> paths, Kind kind, String... arguments) {
    errors.add(tree.location(paths.map(PolicyPath::text).toArray(String[]::new)), kind, arguments);
  }
}
