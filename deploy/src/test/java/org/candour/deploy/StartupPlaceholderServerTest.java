package org.candour.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.candour.deploy.launch.RunningService;
import org.candour.deploy.settings.StartupException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("While the service starts")
class StartupPlaceholderServerTest {
  private static HttpResponse<String> ask(ListenAddress where, String path)
      throws IOException, InterruptedException {
    return HttpClient.newHttpClient()
        .send(
            HttpRequest.newBuilder(where.url(path)).build(), HttpResponse.BodyHandlers.ofString());
  }

  @Test
  void clients_are_told_to_retry_and_it_is_not_ready_until_the_port_is_released() throws Exception {
    ListenAddress where = new ListenAddress("127.0.0.1", RunningService.freePort());
    StartupPlaceholderServer page = StartupPlaceholderServer.start(where);
    try (page) {
      HttpResponse<String> answer = ask(where, "/");
      assertEquals(503, answer.statusCode());
      assertEquals("60", answer.headers().firstValue("Retry-After").orElse(""));
      assertTrue(answer.body().contains("The service is starting"), answer.body());
      assertTrue(answer.body().contains("Try again in a minute"), answer.body());
      assertEquals(503, ask(where, "/health/ready").statusCode());
      assertEquals(200, ask(where, "/health/live").statusCode());
      assertThrows(StartupException.class, () -> StartupPlaceholderServer.start(where));
    }
    assertThrows(IOException.class, () -> ask(where, "/"));
  }
}
