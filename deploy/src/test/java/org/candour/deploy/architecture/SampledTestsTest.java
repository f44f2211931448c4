package org.candour.deploy.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * After the short suite, {@code deploy/test whole} runs only the tests that are tagged {@code long}
 * or {@code sampled}. Without either tag, a test's exhaustive variants would never run.
 */
class SampledTestsTest {
  private static final List<String> MODULES =
      List.of("platform-core", "tenant-config", "web", "api", "deploy");

  /** The ways in which a test can depend on the suite that is running. */
  private static final Pattern SAMPLES =
      Pattern.compile(
          "\"candour\\.test\\.whole\"|TestScope\\.WHOLE|\\bSample(#|\\.|::)(size|of|partnerships|ends|last|everyTenth)\\b"
              + "|CasePageFixture(#|\\.|::)sample|EditablePolicyFixtures(#|\\.|::)frameworks|\\bPolicy\\.all\\(");

  /** The helpers that sample. Their callers are in {@link #SAMPLES}, or need a demo. */
  private static final Set<String> HELPERS =
      Set.of(
          "Sample",
          "TestScope",
          "CasePageFixture",
          "EditablePolicyFixtures",
          "CrawledDemo",
          "SeededDemo",
          "SharedService",
          "Policy");

  private static final Pattern CLASS_TAG = Pattern.compile("(?m)^@Tag\\(\"(sampled|long)\"\\)$");

  @Test
  void a_class_with_exhaustive_variants_is_tagged_so_that_they_run() throws IOException {
    List<String> untagged = new ArrayList<>();
    for (String module : MODULES) {
      try (Stream<Path> files = Files.walk(Path.of("..", module, "src/test/java"))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          String source = Files.readString(file);
          if (mentionsSampling(source) && !CLASS_TAG.matcher(source).find()) {
            untagged.add(file.getFileName().toString().replace(".java", ""));
          }
        }
      }
    }
    untagged.removeIf(getClass().getSimpleName()::equals);

    assertThat(untagged)
        .as("a test class that samples needs @Tag(\"sampled\"); a helper must be listed here")
        .hasSameElementsAs(HELPERS);
  }

  /** Most files are ruled out without the pattern, which is slow. */
  private static boolean mentionsSampling(String source) {
    return Stream.of("ample", "test.whole", "WHOLE", "frameworks", "Policy.all")
            .anyMatch(source::contains)
        && SAMPLES.matcher(source).find();
  }
}
