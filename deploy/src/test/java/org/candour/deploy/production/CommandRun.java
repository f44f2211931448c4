package org.candour.deploy.production;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.candour.deploy.launch.JavaCommand;

/** The result of running a command of {@code candour.jar}. */
record CommandRun(int exitCode, String output) {
  static CommandRun of(Path home, Map<String, String> settings, String... arguments)
      throws IOException, InterruptedException {
    ProcessBuilder command = new ProcessBuilder(JavaCommand.candour(home, List.of(arguments)));
    command.environment().putAll(settings);
    Process process = command.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new CommandRun(process.waitFor(), output);
  }
}
