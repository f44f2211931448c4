package org.candour.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.framework.Framework;
import org.candour.engine.summary.ReviewConcepts;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * The names of a partnership, its bodies and its reviews belong only in its framework. The test
 * reads them from the bundled frameworks, so a new framework is covered automatically.
 */
@DisplayName("No Java and no template names a partnership, a body or a review type")
class NothingNamedInCodeTest {
  private static final Pattern SOURCES = Pattern.compile(".*\\.(java|vm|html|js|css)");

  /** Ids of bodies that are also everyday technical terms. Their full names are still checked. */
  private static final Set<String> TECHNICAL_TERMS = Set.of("delivery", "assurance", "csp");

  /** The product's own concepts, which a bundled review type also has as its id or name. */
  private static final Set<String> CONCEPT =
      Set.of("review led by another area", "led elsewhere", "joint review", "case referral");

  private static final Pattern CASE_LABEL = Pattern.compile("case (?<!\\wcase )(?=[A-Z_]+\\b)");

  @Test
  void nowhere_in_the_main_sources_of_any_module() throws IOException {
    Set<String> names = names();
    assertTrue(names.size() > 20, names.toString());
    Map<String, List<String>> wordsByName =
        names.stream()
            .collect(Collectors.toMap(name -> name, name -> List.of(name.split(" ", -1))));
    List<String> found = new ArrayList<>();
    List<Path> files = sources();
    assertTrue(files.size() > 100, "too few sources: " + files.size());
    for (Path file : files) {
      // In a switch, the keyword and a constant do not form a name.
      String source = CASE_LABEL.matcher(Files.readString(file)).replaceAll("");
      String text = " " + normalise(file.getFileName() + "\n" + source) + " ";
      Set<String> words = new HashSet<>(List.of(text.split(" ", -1)));
      names.stream()
          // The shared vocabulary has these terms, which are spelt out in one place.
          .filter(
              name ->
                  !(file.endsWith("ReviewConcepts.java")
                      && Set.of(ReviewConcepts.ALWAYS_HELD, ReviewConcepts.EXERCISE_TYPE)
                          .contains(name)))
          .filter(name -> words.containsAll(wordsByName.get(name)))
          .filter(name -> text.contains(" " + name + " "))
          .forEach(name -> found.add(file + " names “" + name + "”"));
    }
    assertEquals(List.of(), found);
  }

  @Test
  void however_it_is_spelled() {
    assertEquals("review group", normalise("ReviewGroup").strip());
    assertEquals("review group", normalise("review-group").strip());
    assertEquals("review group", normalise("REVIEW_GROUP").strip());
    assertEquals("review group", normalise("“Review Group”").strip());
  }

  private static Set<String> names() {
    Set<String> names = new TreeSet<>();
    List<Framework> frameworks = new ArrayList<>(BundledFrameworks.all().values());
    frameworks.add(BundledFrameworks.framework(BundledFrameworks.example()));
    for (Framework framework : frameworks) {
      Stream.of(
              Stream.of(framework.partnership().value(), framework.name()),
              framework.bodies().values().stream()
                  .map(c -> c.body())
                  .flatMap(b -> Stream.concat(Stream.of(b.id(), b.name()), b.aliases().stream())),
              framework.reviews().values().stream().flatMap(r -> Stream.of(r.id(), r.name())))
          .flatMap(all -> all)
          .map(name -> normalise(name).strip())
          .filter(name -> !TECHNICAL_TERMS.contains(name) && !CONCEPT.contains(name))
          .forEach(names::add);
    }
    return names;
  }

  /** Normalises text to lower-case words separated by single spaces, however they were joined. */
  private static String normalise(String text) {
    char[] letters = (" " + text + " ").toCharArray();
    StringBuilder wording = new StringBuilder(letters.length);
    for (int i = 1; i < letters.length - 1; i++) {
      char previous = letters[i - 1];
      if (isAlphanumeric(letters[i])) {
        boolean hump =
            Character.isUpperCase(letters[i])
                && (!Character.isUpperCase(previous) || Character.isLowerCase(letters[i + 1]));
        if (hump || !isAlphanumeric(previous)) {
          wording.append(' ');
        }
        wording.append(Character.toLowerCase(letters[i]));
      }
    }
    return wording.toString();
  }

  private static boolean isAlphanumeric(char character) {
    return character < 128 && Character.isLetterOrDigit(character);
  }

  private static List<Path> sources() throws IOException {
    try (Stream<Path> modules = Files.list(root())) {
      return modules
          .map(module -> module.resolve("src/main"))
          .filter(Files::isDirectory)
          .flatMap(NothingNamedInCodeTest::files)
          .collect(Collectors.toList());
    }
  }

  private static Stream<Path> files(Path folder) {
    try (Stream<Path> walk = Files.walk(folder)) {
      return walk
          .filter(Files::isRegularFile)
          .filter(f -> SOURCES.matcher(f.toString()).matches())
          .toList()
          .stream();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Path root() {
    Path here = Path.of("").toAbsolutePath();
    while (!Files.isDirectory(here.resolve("platform-core"))) {
      here = java.util.Objects.requireNonNull(here.getParent(), "the root of the project");
    }
    return here;
  }
}
