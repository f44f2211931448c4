package org.candour.config.register;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.config.BundledFrameworks;
import org.candour.config.example.BundledExamples;
import org.candour.config.example.Example;
import org.candour.config.mutation.RuleRegister;
import org.candour.config.register.RuleEvidence.State;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.tenancy.PartnershipId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Checks {@code register/evidence.csv}, which gives each rule's state on the coverage page.
 *
 * <p>{@code enforced} and {@code recorded} name the examples that list the rule, or tests as {@code
 * Class#method}, separated by spaces. An enforced rule needs an example or a {@code Breach.NAME}
 * among them, because only those can be run against a loosened framework. {@code guidance} names
 * the steps that show it, as {@code review/step}. {@code remains} gives a reason, and {@code
 * background} needs nothing. {@code register/concepts.csv} maps the documents' concepts to keys.
 */
@DisplayName("The evidence for each rule of the source documents")
class RuleEvidenceTest {
  private static final Pattern TEST_METHOD =
      Pattern.compile("@(?:Parameterized)?Test\\b.*?\\bvoid\\s+(\\w+)\\(", Pattern.DOTALL);

  private final List<RuleEvidence> evidence = RuleEvidence.all();
  private final Map<String, RuleRegister.Row> rules =
      RuleRegister.rows().stream()
          .collect(Collectors.toMap(RuleRegister.Row::id, Function.identity()));

  @Test
  void has_one_line_for_each_rule() {
    assertThat(evidence)
        .extracting(RuleEvidence::rule)
        .containsExactlyElementsOf(RuleRegister.rows().stream().map(RuleRegister.Row::id).toList());
  }

  @Test
  void counts_only_informative_rules_as_background() {
    assertThat(evidence)
        .filteredOn(line -> line.state() == State.BACKGROUND)
        .filteredOn(line -> rules.get(line.rule()).kind() != RuleRegister.Kind.INFORM)
        .isEmpty();
  }

  @Test
  void names_a_step_that_shows_each_rule_that_is_guidance() {
    Set<String> withGuidance = new HashSet<>();
    for (PartnershipId id : BundledFrameworks.partnerships()) {
      for (ReviewType type :
          BundledFrameworks.framework(id, BundledFrameworks.newestVersion(id)).pathways()) {
        type.steps().stream()
            .filter(step -> !step.labels().guidance().isEmpty() && !step.isReplaced())
            .forEach(step -> withGuidance.add(id.value() + " " + type.id() + "/" + step.id()));
      }
    }

    assertThat(evidence)
        .filteredOn(line -> line.state() == State.GUIDANCE)
        .filteredOn(
            line ->
                !Stream.of(line.detail().split(" ", -1))
                    .allMatch(
                        step ->
                            withGuidance.contains(
                                rules.get(line.rule()).partnership() + " " + step)))
        .isEmpty();
  }

  @Test
  void gives_a_reason_for_each_rule_that_remains() {
    assertThat(evidence)
        .filteredOn(line -> line.state() == State.REMAINS && !line.detail().endsWith("."))
        .isEmpty();
  }

  @Test
  void is_counted_on_the_coverage_page() throws IOException {
    String current = CoveragePage.of(evidence, rules);
    Files.writeString(Path.of("target/coverage.md"), current);

    assertThat(Files.readString(Path.of("docs/coverage.md")).lines())
        .withFailMessage("Copy tenant-config/target/coverage.md to tenant-config/docs.")
        .containsExactlyElementsOf(current.lines().toList());
  }

  @Test
  void names_only_examples_that_list_the_rule() {
    Set<String> listed = new HashSet<>();
    for (PartnershipId partnership : BundledFrameworks.partnerships()) {
      for (Example example : BundledExamples.of(partnership).suite().all()) {
        String id = example.id().replaceFirst("\\[\\d+]$", "");
        example.rules().forEach(rule -> listed.add(rule + " " + id));
      }
    }

    assertThat(
            evidence.stream()
                .flatMap(line -> line.examples().stream().map(id -> line.rule() + " " + id)))
        .filteredOn(named -> !listed.contains(named))
        .isEmpty();
  }

  @Test
  void names_only_test_methods_that_exist() throws IOException {
    List<String> named = evidence.stream().flatMap(line -> line.methods().stream()).toList();
    Set<String> classes =
        named.stream()
            .map(name -> name.substring(0, name.indexOf('#')))
            .collect(Collectors.toSet());
    Set<String> existing = new HashSet<>();
    for (Path source : testSources()) {
      String name = source.getFileName().toString().replace(".java", "");
      if (classes.contains(name)) {
        TEST_METHOD
            .matcher(Files.readString(source))
            .results()
            .forEach(method -> existing.add(name + "#" + method.group(1)));
      }
    }

    assertThat(named).filteredOn(name -> !existing.contains(name)).isEmpty();
  }

  /** Reads the sources, because the tests of other modules are not on this class path. */
  private static List<Path> testSources() throws IOException {
    List<Path> sources = new ArrayList<>();
    try (Stream<Path> modules = Files.list(Path.of(".."))) {
      for (Path module : modules.toList()) {
        Path tests = module.resolve("src/test/java");
        if (Files.isDirectory(tests)) {
          try (Stream<Path> files = Files.walk(tests)) {
            sources.addAll(files.toList());
          }
        }
      }
    }
    return sources;
  }
}
