package org.candour.deploy.audittrail;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.candour.deploy.launch.DemoSignInClient;
import org.candour.deploy.launch.JavaCommand;
import org.candour.deploy.launch.RunningService;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Runs the command as an operator would, with the packaged distribution and the data directory of a
 * stopped service.
 */
@DisplayName("The command that verifies the audit trail")
class VerifyCommandIT {
  private final Path home = Path.of("target/it", "verify-home-" + UUID.randomUUID());
  private final Path exported = home.resolveSibling(home.getFileName() + ".zip");

  /** The command's exit code and output. */
  private record CommandResult(int code, String output) {
    CommandResult expect(int expected, String words) {
      assertEquals(expected, code, output);
      assertTrue(output.contains(words), output);
      assertFalse(output.contains("\tat "), output);
      return this;
    }
  }

  @Test
  void reads_a_data_directory_once_its_service_has_stopped_and_an_exported_case_at_any_time()
      throws Exception {
    try (RunningService service = RunningService.start(home, RunningService.freePort(), Map.of())) {
      export(service);
      verify().expect(2, "The audit trail was not verified. ");
    }
    verify().expect(0, "Partnership mk-together: intact.");
    verify("kent").expect(0, "Partnership kent");
    verify("no-such-partnership").expect(2, "no-such-partnership");
    verify(exported.toString()).expect(0, "The key is the one in the file.");
    verify("--keys", home.resolve("heads/mk-together.keys").toString(), exported.toString())
        .expect(0, "");
    verify("no-such-file.zip").expect(2, "no-such-file.zip");
    byte[] content = Files.readAllBytes(exported);
    Files.write(exported, java.util.Arrays.copyOf(content, content.length / 2));
    assertFalse(verify(exported.toString()).code() == 0, "half of a file");
  }

  private void export(RunningService service) throws IOException, InterruptedException {
    HttpClient http = HttpClient.newHttpClient();
    String token =
        DemoSignInClient.of(http, service.baseUrl())
            .token(new DemoSignInClient.Person("mk-together", "grace-adeyemi"));
    HttpResponse<byte[]> answer =
        http.send(
            HttpRequest.newBuilder(
                    service
                        .baseUrl()
                        .resolve("/api/partnerships/mk-together/cases/MK-2026-0001/export"))
                .header("Authorization", "Bearer " + token)
                .build(),
            HttpResponse.BodyHandlers.ofByteArray());
    assertEquals(200, answer.statusCode());
    Files.write(exported, answer.body());
  }

  private CommandResult verify(String... arguments) throws IOException, InterruptedException {
    List<String> command = JavaCommand.candour(home, List.of("verify"));
    command.addAll(List.of(arguments));
    Path output = home.resolveSibling(home.getFileName() + ".txt");
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    assertTrue(process.waitFor(3, TimeUnit.MINUTES), "it hangs");
    return new CommandResult(process.exitValue(), Files.readString(output));
  }
}
