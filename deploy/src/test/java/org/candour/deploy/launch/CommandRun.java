package org.candour.deploy.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The result of running a command of {@code candour.jar}. */
public record CommandRun(int exitCode, String output) {
  public static CommandRun of(Path home, Map<String, String> settings, String... arguments)
      throws IOException, InterruptedException {
    ProcessBuilder command = new ProcessBuilder(JavaCommand.candour(home, List.of(arguments)));
    command.environment().putAll(settings);
    return of(command);
  }

  /** Runs it to its end. The output omits the JVM's notices about options in the environment. */
  public static CommandRun of(ProcessBuilder command) throws IOException, InterruptedException {
    Path file = Files.createTempFile("candour-command", ".txt");
    Process process = command.redirectErrorStream(true).redirectOutput(file.toFile()).start();
    try {
      boolean ended = process.waitFor(10, TimeUnit.MINUTES);
      String output =
          Files.readString(file).replaceAll("(?m)^(NOTE: )?Picked up \\w+_OPTIONS: .*\\R", "");
      assertThat(ended).as("the command ended: %s", output).isTrue();
      return new CommandRun(process.exitValue(), output);
    } finally {
      process.destroyForcibly();
      Files.delete(file);
    }
  }

  /** Runs it with this text as its input. */
  public static CommandRun of(ProcessBuilder command, String input)
      throws IOException, InterruptedException {
    Path file = Files.writeString(Files.createTempFile("candour-input", ".txt"), input);
    try {
      return of(command.redirectInput(file.toFile()));
    } finally {
      Files.delete(file);
    }
  }

  /** Fails unless it exited with this code and printed these phrases, without a stack trace. */
  public void expect(int expectedCode, String... phrases) {
    assertThat(exitCode).as(output).isEqualTo(expectedCode);
    assertThat(output).doesNotContain("\tat ");
    for (String phrase : phrases) {
      assertThat(output).contains(phrase);
    }
  }
}
