package org.candour.deploy.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** Runs SQL scripts with the command-line client. */
final class MariaDbClient {
  private MariaDbClient() {}

  static ProcessBuilder command(String... options) {
    Path program = TestMariaDb.PROGRAMS.client();
    ProcessBuilder command = new ProcessBuilder(program.toString(), "--no-defaults", "--skip-ssl");
    command.command().addAll(List.of(options));
    return command.redirectErrorStream(true);
  }

  static void run(ProcessBuilder command, InputStream sql)
      throws IOException, InterruptedException {
    Process client = command.start();
    try (OutputStream input = client.getOutputStream()) {
      sql.transferTo(input);
    } catch (IOException e) {
      throw new IOException(outputOf(client), e);
    }
    String output = outputOf(client);
    assertThat(client.waitFor()).as(output).isZero();
  }

  private static String outputOf(Process client) throws IOException {
    return new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }
}
