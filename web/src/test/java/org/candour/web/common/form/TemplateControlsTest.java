package org.candour.web.common.form;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Templates")
class TemplateControlsTest {
  private static final Path PAGES = Path.of("src/main/resources/pages");

  @Test
  void draw_every_control_with_its_macro() throws IOException {
    assertThat(containing("<(input|textarea|select)\\b")).containsExactly("form/controls.vm");
  }

  /** The other two send again what was posted, with its own token and key. */
  @Test
  void start_every_posted_form_with_its_macro() throws IOException {
    assertThat(containing("<form[^>]*method=\"post\""))
        .containsExactlyInAnyOrder("form/controls.vm", "common/layout.vm", "common/problem.vm");
  }

  @Test
  void leave_permissions_to_their_views() throws IOException {
    assertThat(containing("inBusinessUnit")).isEmpty();
  }

  /** The demo's landing page is the only one with a display heading. */
  @Test
  void size_their_headings_on_one_scale() throws IOException {
    String tooLarge = "(1[^>]*heading-xl|2[^>]*heading-x?l|[3-6][^>]*heading-(x?l|m))\\b";
    assertThat(containing("<h" + tooLarge)).isSubsetOf("auth/demo.vm");
  }

  /** Velocity prints the call of an unknown macro as text. */
  @Test
  void call_only_macros_that_exist() throws IOException {
    List<String> known =
        new ArrayList<>(
            List.of("if", "elseif", "else", "end", "foreach", "set", "macro", "parse", "define"));
    Pattern definition = Pattern.compile("#macro\\((\\w+)");
    for (String file : containing(definition.pattern())) {
      definition
          .matcher(Files.readString(PAGES.resolve(file)))
          .results()
          .forEach(macro -> known.add(macro.group(1)));
    }
    assertThat(containing("#@?(?!(" + String.join("|", known) + ")\\()\\w+\\(")).isEmpty();
  }

  private static List<String> containing(String regex) throws IOException {
    Pattern pattern = Pattern.compile(regex);
    List<String> found = new ArrayList<>();
    try (Stream<Path> files = Files.walk(PAGES)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (pattern.matcher(Files.readString(file)).find()) {
          found.add(PAGES.relativize(file).toString());
        }
      }
    }
    return found;
  }
}
