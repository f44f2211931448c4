package org.candour.deploy.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The manual")
class ManualTest {
  private static final Path TOP = Path.of("..").toAbsolutePath().normalize();

  /**
   * Matches a commit hash: seven or forty hex digits, including a numeral. The name of a signature
   * algorithm does not count.
   */
  private static final Pattern COMMIT =
      Pattern.compile(
          "(?<![0-9A-Za-z+=])(?!ed25519)(?=[a-f]*[0-9])([0-9a-f]{7}|[0-9a-f]{40})"
              + "(?![0-9A-Za-z+=])");

  private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)\\)");
  private static final Pattern CODE = Pattern.compile("(?s)```.*?```|`[^`\n]*`");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");

  @Test
  void names_no_commit() throws IOException {
    assertEquals(
        List.of(), problems(page -> COMMIT.matcher(text(page)).results().map(MatchResult::group)));
  }

  @Test
  void has_no_dead_link() throws IOException {
    assertEquals(List.of(), problems(page -> links(page).filter(link -> !resolves(page, link))));
  }

  /** Returns the links from a page to other project files. */
  private static Stream<String> links(Path page) {
    return LINK.matcher(CODE.matcher(text(page)).replaceAll(""))
        .results()
        .map(link -> link.group(1))
        .filter(link -> !link.matches("https?://.*"));
  }

  private static Path target(Path page, String link) {
    String file = link.split("#", 2)[0];
    return file.isEmpty() ? page : page.resolveSibling(file).normalize();
  }

  @Test
  void links_to_each_of_its_pages() throws IOException {
    Set<Path> ledTo = new HashSet<>(Set.of(TOP.resolve("README.md").normalize()));
    problems(
        page -> {
          links(page)
              .map(link -> target(page, link))
              .filter(to -> !to.equals(page))
              .forEach(ledTo::add);
          return Stream.empty();
        });
    assertEquals(
        List.of(),
        problems(page -> Stream.of("no page leads here").filter(problem -> !ledTo.contains(page))));
  }

  private static boolean resolves(Path page, String link) {
    String[] parts = link.split("#", 2);
    Path to = target(page, link);
    return Files.exists(to) && (parts.length == 1 || headings(to).anyMatch(parts[1]::equals));
  }

  /** Returns the anchors of a page's headings. */
  private static Stream<String> headings(Path page) {
    return HEADING
        .matcher(text(page).replaceAll("(?s)```.*?```", ""))
        .results()
        .map(heading -> heading.group(1).toLowerCase(Locale.ROOT))
        .map(heading -> heading.replaceAll("[^\\p{L}\\p{N}_ -]", "").replace(' ', '-'));
  }

  /** Returns the problems on all pages, each with its page. */
  private static List<String> problems(Function<Path, Stream<String>> wrong) throws IOException {
    return pagesIn(TOP).stream()
        .flatMap(page -> wrong.apply(page).map(what -> TOP.relativize(page) + ": " + what))
        .sorted()
        .toList();
  }

  /** Never enters build output, where other tests create and delete files meanwhile. */
  private static List<Path> pagesIn(Path directory) throws IOException {
    List<Path> pages = new ArrayList<>();
    try (Stream<Path> entries = Files.list(directory)) {
      for (Path entry : entries.filter(path -> isSourcePage(TOP.relativize(path))).toList()) {
        if (Files.isDirectory(entry)) {
          pages.addAll(pagesIn(entry));
        } else if (entry.toString().endsWith(".md")) {
          pages.add(entry);
        }
      }
    }
    return pages;
  }

  /** Checks that a page is neither build output nor hidden, except in {@code .github}. */
  private static boolean isSourcePage(Path page) {
    return Stream.of(page.toString().split("/"))
        .noneMatch(
            part -> part.equals("target") || (part.startsWith(".") && !part.equals(".github")));
  }

  private static String text(Path page) {
    try {
      return Files.readString(page);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
