package org.candour.deploy.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.candour.api.common.json.ApiVersion;
import org.candour.deploy.launch.CommandRun;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a page's {@code sh} blocks in one shell. Any other block is the output of the one before it,
 * with “…” for a part that varies.
 */
@DisplayName("The examples in the API's manual")
class ApiManualIT extends AbstractHttpTestCase {
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w*)\n(.*?)^```$");
  private static final String DEMO = "http://localhost:8080";
  private static final String END_OF_BLOCK = "end-of-block";

  @TempDir Path folder;

  private record Example(String commands, String output) {}

  @Test
  void the_tutorial_reaches_a_decision_and_can_be_repeated() throws Exception {
    List<Example> tutorial = new ArrayList<>(examplesIn("docs/tutorial.md"));
    // The tutorial sends its reader to the README's first example for a token.
    tutorial.add(0, examplesIn("README.md").get(0));
    run(tutorial);
    run(tutorial);
  }

  @Test
  void the_readme_prints_what_it_shows() throws Exception {
    run(examplesIn("README.md"));
  }

  private static List<Example> examplesIn(String page) throws IOException {
    String text = Files.readString(Path.of("../api", page));
    assertThat(text).contains(DEMO, ApiVersion.HEADER + ": " + ApiVersion.DATE);
    List<Example> examples = new ArrayList<>();
    Matcher block = BLOCK.matcher(text.replace(DEMO, "http://" + baseUrl().getAuthority()));
    while (block.find()) {
      if (block.group(1).equals("sh")) {
        examples.add(new Example(block.group(2), ""));
      } else {
        Example last = examples.remove(examples.size() - 1);
        examples.add(new Example(last.commands(), last.output() + block.group(2)));
      }
    }
    assertThat(examples).isNotEmpty();
    return examples;
  }

  private void run(List<Example> examples) throws IOException, InterruptedException {
    Path script =
        Files.writeString(
            folder.resolve("examples.sh"),
            examples.stream()
                .map(Example::commands)
                .collect(Collectors.joining("echo " + END_OF_BLOCK + "\n")));
    ProcessBuilder shell = new ProcessBuilder("bash", "-euo", "pipefail", script.toString());
    shell.environment().put("no_proxy", baseUrl().getHost());
    CommandRun run = CommandRun.of(shell);

    String[] outputs = run.output().split(END_OF_BLOCK + "\n", -1);
    for (int i = 0; i < outputs.length; i++) {
      assertThat(outputs[i])
          .as("%s", examples.get(i).commands())
          .matches(pattern(examples.get(i).output()));
    }
    run.expect(0);
    assertThat(outputs).hasSameSizeAs(examples);
  }

  private static String pattern(String output) {
    return Arrays.stream(output.split("…", -1))
        .map(Pattern::quote)
        .collect(Collectors.joining("\\S+"));
  }
}
