package org.candour.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.candour.deploy.launch.StandardOutput;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The command line")
class CandourTest {
  @ParameterizedTest
  @ValueSource(strings = {"--version", "version"})
  void prints_the_release_and_its_commit(String argument) {
    assertThat(outputOf(argument)).matches("Candour \\d\\S+ \\(commit \\w+\\)\\R");
  }

  @ParameterizedTest
  @ValueSource(strings = {"backup", "restore", "verify", "import", "migrate"})
  void prints_help_instead_of_running_a_command(String command) {
    // checked first, because running a command would exit the JVM
    assertThat(UnknownCommand.asksForHelp(List.of(command, "--help"))).isTrue();
    assertThat(outputOf(command, "--help"))
        .startsWith("Usage: ")
        .contains(command)
        .isEqualTo(outputOf("--help"));
  }

  private static String outputOf(String... arguments) {
    return StandardOutput.of(() -> Candour.main(arguments));
  }
}
